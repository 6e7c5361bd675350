/** A client that publishes successive versions of a configuration. */
import type { Micros } from "../../../base/units.ts";
import { PutRequest } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { create } from "../../../systems/etcd/core/api/proto.ts";
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import { type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { callAction, revisionOf } from "../../steps/etcd.ts";

interface Publisher extends CommonLocals {
  readonly params: LockParams;
  readonly version: number;
  readonly next: Micros;
  readonly revision: number;
}

/** Publishes `rounds` versions, `work` apart. */
export const PUBLISHER: Program<Publisher, EtcdRequest> = {
  id: "etcd-uses-publisher",
  threads: { main: "put" },
  begin: (params, { mono }) => ({ ...NEW_LOCALS, params, version: 1, next: mono + params.work, revision: 0 }),
  variables: (l) => ({ version: `v${l.version}`, revision: l.revision === 0 ? null : String(l.revision) }),
  steps: {
    put: {
      act: ({ params, version }) =>
        callAction("KV/Put", create(PutRequest, { key: `${params.lock}/config`, value: `v${version}` })),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "put" };
        const { header } = got.body as ResponseOf<"KV/Put">;
        const revision = revisionOf(header);
        if (l.version >= l.params.rounds) return { to: null, set: { revision, state: "done" } };
        return { to: "pause", set: { revision, state: "working" } };
      },
    },
    pause: {
      act: ({ next }) => ({ do: "sleep", until: next }),
      then: (l) => ({ to: "put", set: { version: l.version + 1, next: l.next + l.params.work } }),
    },
  },
};
