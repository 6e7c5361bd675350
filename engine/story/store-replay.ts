/** The part of a film that shows etcd's store, and the console from which it is used. */
import type { Micros } from "../base/units.ts";
import type { ConsoleLine, Delivered, KeyChange, LeaseView, RequestStep } from "../systems/etcd/view.ts";

type Timed<Value> = readonly (Value & { readonly at: Micros })[];

interface StoreChange extends Pick<KeyChange, "type" | "revision" | "value" | "lease"> {
  readonly key: string;
  /** The complete texts, where `key` or `value` is shortened for display. */
  readonly full?: { readonly key: string; readonly value: string };
}

/** Each list is in order of time. */
export interface StoreReplay {
  readonly lines: Timed<Pick<ConsoleLine, "stream" | "text">>;
  readonly changes: Timed<StoreChange>;
  readonly compactions: Timed<{ readonly revision: number }>;
  /** Each time that one is granted, counted anew or ended. `left` is null while no leader counts. */
  readonly leases: Timed<Pick<LeaseView, "id" | "ttl" | "state" | "by"> & { readonly left: Micros | null }>;
  /** The way of the first request. */
  readonly way: Timed<Pick<RequestStep, "stage" | "process">>;
  /** What was sent to a watcher. */
  readonly told: Timed<Pick<Delivered, "key" | "revision">>;
}
