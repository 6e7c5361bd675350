/** The fixed fair lock, with etcd itself as the protected resource. */
import { Compare, PutRequest, RequestOp } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { create } from "../../../systems/etcd/core/api/proto.ts";
import { callAction } from "../../steps/etcd.ts";
import { variantOf } from "../../variant.ts";
import type { FairStep } from "./common.ts";
import { FIXED } from "./mended.ts";

/** Writes to etcd in a transaction that checks the create revision of the client's lock key. */
const GUARDED_WRITE: FairStep = {
  act: ({ params, key, token, written }, { self }) =>
    callAction("KV/Txn", {
      compare: [create(Compare, { target: "CREATE", result: "EQUAL", key, createRevision: Number(token) })],
      success: [
        create(RequestOp, {
          requestPut: create(PutRequest, { key: `${params.lock}:guarded`, value: `${self}#${written + 1}` }),
        }),
      ],
      failure: [],
    }),
  then: (l, got) => {
    const succeeded = got.type === "answer" && (got.body as ResponseOf<"KV/Txn">).succeeded;
    const result = got.type === "answer" ? (succeeded ? "succeeded" : "not succeeded") : "no answer";
    const set = { written: l.written + 1, guard: l.guard === null ? result : `${l.guard}, ${result}` };
    return { to: got.type === "answer" && !succeeded ? "lost" : "work", set };
  },
};

export const GUARDED = variantOf(FIXED, {
  id: "etcd-fair-guarded",
  variables: (l) => ({ ...FIXED.variables(l), guard: l.guard }),
  steps: { write: GUARDED_WRITE },
});
