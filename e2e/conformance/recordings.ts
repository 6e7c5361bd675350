/**
 * Finds the recordings of real servers, `e2e/conformance/recordings/SYSTEM/RELEASE/NAME.jsonl`. Their format is in
 * `docs/internals/recordings.md`.
 *
 * The same programs are recorded for several releases, so a diff of two folders shows what changed.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

export type RecordedSystem =
  "etcd" | "etcd-faults" | "etcdctl" | "kubernetes" | "postgres" | "redis" | "redisson" | "zookeeper";

/**
 * The releases whose recordings the tests must match. Other recorded releases can be replayed with `npm run conformance
 * SYSTEM FOLDER`.
 */
const REQUIRED_RELEASES: Readonly<Record<RecordedSystem, readonly string[]>> = {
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

export function requiredFolders(system: RecordedSystem): readonly string[] {
  return REQUIRED_RELEASES[system].map((release) => join(RECORDINGS, system, release));
}

/** The recordings of the required releases, as rows for a parameterised test. */
export function requiredRecordings(system: RecordedSystem): readonly (readonly [name: string, text: string])[] {
  return requiredFolders(system).flatMap((folder) =>
    readdirSync(folder).map((name) => {
      const path = join(folder, name);
      return [relative(RECORDINGS, path), readFileSync(path, "utf8")] as const;
    }),
  );
}
