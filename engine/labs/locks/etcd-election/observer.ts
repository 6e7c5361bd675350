/** An election observer: it follows the current leader and never campaigns. */
import { prefixEnd } from "../../../systems/etcd/core/api/bytes.ts";
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { leaderRequest } from "../../../systems/etcd/core/concurrency/election.ts";
import type { EtcdRequest, WatchOver } from "../../../systems/etcd/driver.ts";
import { type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { callAction, revisionOf } from "../../steps/etcd.ts";

interface Observer extends CommonLocals {
  readonly params: LockParams;
  /** The leader's key, which is the oldest, or null if there is none. */
  readonly key: string | null;
  readonly leader: string | null;
  readonly readAt: number;
  readonly watch: number;
  /** The number of leaders seen so far. */
  readonly seen: number;
}

export const OBSERVER: Program<Observer, EtcdRequest> = {
  id: "etcd-election-observer",
  threads: { main: "read" },
  begin: (params) => ({ ...NEW_LOCALS, params, key: null, leader: null, readAt: 0, watch: 0, seen: 0 }),
  variables: (l) => ({ leader: l.leader, key: l.key, seen: String(l.seen) }),
  steps: {
    read: {
      act: ({ params }) => callAction("KV/Range", leaderRequest(params.lock)),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "read" };
        const { kvs, header } = got.body as ResponseOf<"KV/Range">;
        const readAt = revisionOf(header);
        const [first] = kvs;
        if (first === undefined) return { to: "watch", set: { key: null, leader: null, readAt } };
        const seen = first.key === l.key ? l.seen : l.seen + 1;
        return { to: "watch", set: { key: first.key, leader: first.value, readAt, seen } };
      },
    },
    watch: {
      act: ({ key, params, readAt }) => {
        const prefix = `${params.lock}/`;
        const startRevision = readAt + 1;
        const options = key === null ? { rangeEnd: prefixEnd(prefix), startRevision } : { startRevision };
        return { do: "watch", request: { type: "watch", key: key ?? prefix, options } };
      },
      then: ({ key }, got) => ({
        to: "await",
        set: { watch: got.type === "watching" ? got.watch : 0, watches: key ?? "*", state: "waiting" },
      }),
    },
    await: {
      act: ({ watch }) => ({ do: "await", watch, until: null }),
      then: ({ key }, got) => {
        if (got.type !== "event") return { to: "await" };
        const event = got.event as Event | WatchOver;
        // A leader that proclaims a new value is still the leader.
        if (key !== null && event.type === "PUT") return { to: "await", set: { leader: event.kv?.value ?? null } };
        return { to: "unwatch", set: { watches: null } };
      },
    },
    unwatch: { act: ({ watch }) => ({ do: "unwatch", watch }), then: () => ({ to: "read" }) },
  },
};
