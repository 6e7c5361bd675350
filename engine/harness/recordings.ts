/**
 * What real servers answered: `engine/harness/recordings/SYSTEM/RELEASE/NAME.jsonl`, in the form that `engine/harness/recordings/README.md` tells.
 *
 * The same programs are recorded of several releases, so that two folders side by side show what changed.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

export type RecordedSystem =
  | "etcd"
  | "etcd-faults"
  | "etcdctl"
  | "kubernetes"
  | "postgres"
  | "redis"
  | "redisson"
  | "zookeeper";

/**
 * The releases that hold: the tests fail when anything there comes out otherwise. What else is recorded can be looked at with
 * `npm run conformance SYSTEM FOLDER`.
 */
const HOLD: Readonly<Record<RecordedSystem, readonly string[]>> = {
  etcd: ["3.7.4", "3.4.23"],
  "etcd-faults": ["3.7.4", "3.4.23"],
  etcdctl: ["3.7.4", "3.4.23"],
  kubernetes: ["1.34.3"],
  postgres: ["18.6"],
  redis: ["8.8.0", "7.0.15"],
  redisson: ["4.8.0"],
  zookeeper: ["3.9.6", "3.8.0"],
};

export const RECORDINGS = join(import.meta.dirname, "recordings");

/** The folders of a system's releases that hold. */
export function foldersThatHold(system: RecordedSystem): readonly string[] {
  return HOLD[system].map((release) => join(RECORDINGS, system, release));
}

/** For a test's table: the name that it shows, and the text. */
export function recordingsThatHold(system: RecordedSystem): readonly (readonly [name: string, text: string])[] {
  return foldersThatHold(system).flatMap((folder) =>
    readdirSync(folder).map((name) => {
      const path = join(folder, name);
      return [relative(RECORDINGS, path), readFileSync(path, "utf8")] as const;
    }),
  );
}
