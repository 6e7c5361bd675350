/** Increments a counter without a lock, by compare-and-swap on its version. On a conflict it reads again. */
import { NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import { Compare, PutRequest, RequestOp } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { create } from "../../../systems/etcd/core/api/proto.ts";
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import { anyProgram, type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { callAction, revisionOf } from "../../steps/etcd.ts";

interface Optimistic extends CommonLocals {
  readonly params: LockParams;
  readonly version: number;
  readonly value: number;
  readonly attempts: number;
  readonly done: number;
}

const program: Program<Optimistic, EtcdRequest> = {
  id: "optimistic-published",
  threads: { main: "read" },
  begin: (params) => ({ ...NEW_LOCALS, state: "acquiring", params, version: 0, value: 0, attempts: 0, done: 0 }),
  variables: (l) => ({ version: String(l.version), value: String(l.value), attempts: String(l.attempts) }),
  steps: {
    read: {
      act: ({ params }) => callAction("KV/Range", { key: params.lock }),
      then: (_l, got) => {
        if (got.type !== "answer") return { to: "read" };
        const [found] = (got.body as ResponseOf<"KV/Range">).kvs;
        return { to: "think", set: { version: found?.modRevision ?? 0, value: Number(found?.value ?? 0) } };
      },
    },
    think: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.work }),
      then: () => ({ to: "compare-and-put" }),
    },
    "compare-and-put": {
      act: ({ params, version, value }) =>
        callAction("KV/Txn", {
          compare: [create(Compare, { target: "MOD", result: "EQUAL", key: params.lock, modRevision: version })],
          success: [
            create(RequestOp, {
              requestPut: create(PutRequest, { key: params.lock, value: String(value + 1), lease: NO_LEASE }),
            }),
          ],
          failure: [],
        }),
      then: (l, got) => {
        const attempts = l.attempts + 1;
        if (got.type !== "answer" || !(got.body as ResponseOf<"KV/Txn">).succeeded)
          return { to: "read", set: { attempts } };
        const version = revisionOf((got.body as ResponseOf<"KV/Txn">).header);
        const set = { attempts, done: l.done + 1, value: l.value + 1, version };
        return set.done < l.params.rounds ? { to: "read", set } : { to: null, set: { ...set, state: "done" } };
      },
    },
  },
};

export const PROGRAMS = [anyProgram(program)];
