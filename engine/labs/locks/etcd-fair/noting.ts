/** A variant of either fair lock program that stores its progress in its own lock key, where others can read it. */
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import type { Program } from "../../program.ts";
import { callAction } from "../../steps/etcd.ts";
import { variantOf } from "../../variant.ts";
import type { FairLocals, FairStep } from "./common.ts";

/** A put on the client's own key and lease. It keeps the create revision and changes the mod revision. */
const NOTED_WRITE: FairStep = {
  act: ({ key, lease, held, written }, { self }) =>
    callAction("KV/Put", { key, value: `${self}: part ${held + written + 1}`, lease }),
  then: (l) => ({ to: "work", set: { written: l.written + 1 } }),
};

export function withProgressInKey(program: Program<FairLocals, EtcdRequest>): Program<FairLocals, EtcdRequest> {
  return variantOf(program, { id: `${program.id}-noting`, steps: { write: NOTED_WRITE } });
}
