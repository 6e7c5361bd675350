/** Facts about etcd's key-value store and the etcdctl console. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Replay } from "../replay.ts";
import type { StoreReplay } from "../store-replay.ts";
import type { Evaluators } from "./evaluators.ts";

export type StoreFact =
  /** The last command has this text; its output has these lines, in this order. */
  | { readonly is: "typed"; readonly text: string }
  | { readonly is: "printed"; readonly lines: readonly string[] }
  /** The last command has written to this stream. */
  | { readonly is: "output"; readonly stream: "stdout" | "stderr" }
  /** Any command so far has printed this line. */
  | { readonly is: "ever-printed"; readonly text: string }
  /** The key's value (null if it does not exist), the revision of its last change, and its lease (null if none). */
  | {
      readonly is: "key";
      readonly key: string;
      readonly value: string | null;
      readonly revision?: number;
      readonly lease?: string | null;
    }
  /** The key exists, and has these three numbers. */
  | {
      readonly is: "key-numbers";
      readonly key: string;
      readonly create: number;
      readonly mod: number;
      readonly version: number;
    }
  | { readonly is: "compacted"; readonly revision: number }
  /** Exactly these revisions have been delivered to watchers. */
  | { readonly is: "watched"; readonly revisions: readonly number[] }
  /** The run's first request has reached this stage, on server `who` or on exactly `count` servers. */
  | {
      readonly is: "reached";
      readonly stage: StoreReplay["way"][number]["stage"];
      readonly who?: ProcessId;
      readonly count?: number;
    }
  /** A lease has expired, at any time so far. */
  | { readonly is: "lease-expired" }
  /** The cause of the latest change to a lease's expiry, and the seconds that were left after it. */
  | { readonly is: "lease-set"; readonly by: StoreReplay["leases"][number]["by"]; readonly seconds: number };

export const STORE_EVALUATORS: Evaluators<StoreFact> = {
  typed: ({ text }, replay, at) => lastCommand(replay, at)[0]?.text.includes(text) === true,
  printed: ({ lines }, replay, at) =>
    lastCommand(replay, at)
      .filter(({ stream }) => stream.startsWith("std"))
      .map(({ text }) => text)
      .join("\n")
      .includes(lines.join("\n")),
  output: ({ stream }, replay, at) => lastCommand(replay, at).some((line) => line.stream === stream),
  "ever-printed": ({ text }, replay, at) =>
    storeAt(replay, "lines", at).some((line) => line.stream.startsWith("std") && line.text === text),
  key({ key, value, revision, lease }, replay, at) {
    const last = lastChange(replay, at, key);
    const current = last?.type === "put" ? (last.full ?? last).value : null;
    if (lease !== undefined && lease !== (last?.lease ?? null)) return false;
    return value === current && (revision === undefined || revision === last?.revision);
  },
  "key-numbers"({ key, create, mod, version }, replay, at) {
    const last = lastChange(replay, at, key);
    return last?.type === "put" && last.createRevision === create && last.revision === mod && last.version === version;
  },
  compacted: ({ revision }, replay, at) => storeAt(replay, "compactions", at).at(-1)?.revision === revision,
  watched: ({ revisions }, replay, at) =>
    storeAt(replay, "delivered", at)
      .map(({ revision }) => revision)
      .join() === revisions.join(),
  reached({ stage, who, count }, replay, at) {
    const { length } = storeAt(replay, "way", at).filter(
      (step) => step.stage === stage && step.process === (who ?? step.process),
    );
    return count === undefined ? length > 0 : length === count;
  },
  "lease-expired": (_, replay, at) => storeAt(replay, "leases", at).some(({ state }) => state === "expired"),
  "lease-set"({ by, seconds }, replay, at) {
    const last = storeAt(replay, "leases", at).at(-1);
    return last?.by === by && last.left !== null && Math.round(last.left / SECOND) === seconds;
  },
};

/** The items of one `StoreReplay` list, up to time `at`. */
export function storeAt<Name extends keyof StoreReplay>(
  { store }: Replay,
  name: Name,
  at: Micros,
): StoreReplay[Name][number][] {
  const list: readonly StoreReplay[Name][number][] = store?.[name] ?? [];
  return list.filter((item) => item.at <= at);
}

function lastChange(replay: Replay, at: Micros, key: string): StoreReplay["changes"][number] | undefined {
  return storeAt(replay, "changes", at).findLast((change) => (change.full ?? change).key === key);
}

function lastCommand(replay: Replay, at: Micros): StoreReplay["lines"] {
  const lines = storeAt(replay, "lines", at);
  return lines.slice(lines.findLastIndex(({ stream }) => stream === "typed"));
}
