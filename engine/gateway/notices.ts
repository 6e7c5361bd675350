/** The events that a headless run reports. `bin/etcd.d.mts` publishes and documents the same shapes. */
import type { HoldEnding } from "../trace/lab-view.ts";

interface Timed {
  /** Seconds since the first connection, which is the clock of fault lines. */
  readonly time: number;
}

export interface FaultNotice extends Timed {
  readonly type: "injected" | "ended";
  readonly fault: string;
  readonly targets: readonly string[];
}

export interface LockNotice extends Timed {
  readonly type: "acquired" | HoldEnding | "stuck" | "stale-write";
  readonly client: string;
  readonly lock: string;
  readonly held: boolean;
  readonly by?: string;
  readonly key?: string;
}

export type ExpiryNotice = Timed &
  (
    | {
        readonly type: "lease-expired";
        readonly client: string;
        readonly keys: readonly string[];
        readonly revision: number;
      }
    | { readonly type: "wrote-next"; readonly client: string; readonly key: string; readonly after: string }
  );

export type RunNotice =
  FaultNotice | LockNotice | ExpiryNotice | (Timed & { readonly type: "warning"; readonly message: string });
