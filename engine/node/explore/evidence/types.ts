/** What the cluster knows of a run of the user's command. Times are seconds since the first connection. */
import type { LockEvent } from "../../../../bin/etcd.mjs";
import type { CallList, TracedCall } from "./calls.ts";
import type { WorkerKinds } from "./workers.ts";

export type Fact = { readonly time: number; readonly worker: string } & (
  | ({ readonly is: "lock"; readonly keys?: readonly string[]; readonly after?: string | undefined } & Omit<
      LockEvent,
      "time" | "seconds" | "client"
    >)
  /** A lease expired that had no key of a recognised lock. */
  | { readonly is: "expired"; readonly keys: readonly string[]; readonly revision: number }
  | { readonly is: "wrote-next"; readonly key: string; readonly after: string }
  /** The worker changed a key after the lease of `expired` had expired. `after` had written the key before. */
  | { readonly is: "late-write"; readonly key: string; readonly expired: string; readonly after: string | undefined }
  /** The worker queued for a lock behind a key that is no claim on it. */
  | { readonly is: "behind"; readonly lock: string; readonly key: string }
  /** Some worker of this process deleted the key of `holder` without a comparison, after `loser` had lost that lock. */
  | { readonly is: "blind-delete"; readonly key: string; readonly holder: string; readonly loser: string }
  /** The worker tried to release a lock, although its last attempt to acquire it had been refused. */
  | { readonly is: "false-release"; readonly key: string; readonly refusedAt: number }
  | {
      readonly is: "missed-event";
      readonly watched: string;
      readonly start: number;
      readonly key: string;
      readonly revision: number;
      readonly isDelete: boolean;
      /** How many events it missed, of which this is the last. */
      readonly count: number;
    }
);

/** A leased key that exists at the end. */
export interface OwnedKey {
  readonly key: string;
  readonly owner: string;
  readonly created: number;
  readonly ttl: number;
  /** For how many seconds its owner has had it. */
  readonly age: number;
  /** Whether its lease was renewed within its last TTL. */
  readonly isRenewed: boolean;
  /** Whether another worker was refused the key. */
  readonly isWanted: boolean;
  /** The time of the owner's last call, apart from renewals. */
  readonly lastCallAt: number;
}

export interface Wait {
  readonly worker: string;
  readonly key: string;
  readonly how: "watch" | "call" | "poll";
}

export interface Evidence {
  readonly calls: CallList;
  /** The first calls, without renewals after the first few. */
  readonly log: readonly TracedCall[];
  readonly facts: readonly Fact[];
  /** Each time that a worker acquired a lock or, if none is recognised, put a key on its lease. */
  readonly takes: readonly (Pick<TracedCall, "time" | "worker" | "client"> & {
    readonly lock: string;
    readonly ttl: number;
    /** Null if it was not released. */
    releasedAt: number | null;
  })[];
  /** The recognised locks. */
  readonly locks: readonly string[];
  readonly keys: readonly OwnedKey[];
  /** Who still waits at the end. */
  readonly waits: readonly Wait[];
  readonly workers: WorkerKinds;
  /** False if the run was too long to be read to its end. `keys` and `waits` are then empty. */
  readonly isWhole: boolean;
}
