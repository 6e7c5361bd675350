/** A client that watches a prefix: a service registry (and so the services' liveness) or a configuration. */
import { prefixEnd } from "../../../systems/etcd/core/api/bytes.ts";
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { EtcdRequest, WatchOver } from "../../../systems/etcd/driver.ts";
import { type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { callAction, revisionOf } from "../../steps/etcd.ts";

interface Follower extends CommonLocals {
  readonly params: LockParams;
  /** The names and values under the prefix. */
  readonly known: Readonly<Record<string, string>>;
  readonly lost: string | null;
  readonly revision: number;
  readonly watch: number;
  readonly changes: number;
}

const nameIn = (key: string): string => key.slice(key.lastIndexOf("/") + 1);

/** Reads the prefix, then watches from the next revision, so that no change is missed in between. */
export const FOLLOWER: Program<Follower, EtcdRequest> = {
  id: "etcd-uses-follower",
  threads: { main: "read" },
  begin: (params) => ({ ...NEW_LOCALS, params, known: {}, lost: null, revision: 0, watch: 0, changes: 0 }),
  variables: (l) => ({
    known: Object.entries(l.known)
      .map(([name, value]) => `${name}=${value}`)
      .join(" "),
    lost: l.lost,
    revision: l.revision === 0 ? null : String(l.revision),
    changes: String(l.changes),
  }),
  steps: {
    read: {
      act: ({ params }) => {
        const key = `${params.lock}/`;
        const body = { key, rangeEnd: prefixEnd(key) };
        return callAction("KV/Range", body);
      },
      then: (_l, got) => {
        if (got.type !== "answer") return { to: "read" };
        const { kvs, header } = got.body as ResponseOf<"KV/Range">;
        const known = Object.fromEntries(kvs.map(({ key, value }) => [nameIn(key), value]));
        return { to: "watch", set: { known, revision: revisionOf(header) } };
      },
    },
    watch: {
      act: ({ params, revision }) => {
        const key = `${params.lock}/`;
        const options = { rangeEnd: prefixEnd(key), startRevision: revision + 1 };
        return { do: "watch", request: { type: "watch", key, options } };
      },
      then: (_l, got) => ({
        to: "await",
        set: { watch: got.type === "watching" ? got.watch : 0, watches: "*", state: "waiting" },
      }),
    },
    await: {
      act: ({ watch }) => ({ do: "await", watch, until: null }),
      then: (l, got) => {
        if (got.type !== "event") return { to: "await" };
        const event = got.event as Event | WatchOver;
        if (event.type === "watch-over") return { to: "unwatch", set: { watches: null } };
        if (event.kv === null) return { to: "await" };
        const { key, value, modRevision: revision } = event.kv;
        const name = nameIn(key);
        const changes = l.changes + 1;
        if (event.type === "PUT")
          return { to: "await", set: { known: { ...l.known, [name]: value }, revision, changes } };
        const { [name]: _gone, ...known } = l.known;
        return { to: "await", set: { known, lost: name, revision, changes } };
      },
    },
    unwatch: { act: ({ watch }) => ({ do: "unwatch", watch }), then: () => ({ to: "read" }) },
  },
};
