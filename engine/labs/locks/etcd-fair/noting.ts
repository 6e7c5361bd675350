/** Either program, noting its progress as the value of its own key, where others may read it. */
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import type { Program } from "../../program.ts";
import { calling } from "../../steps/etcd.ts";
import { variantOf } from "../../variant.ts";
import type { Fair, FairStep } from "./common.ts";

/** On its own key, with its lease: the key keeps its create revision, and gets another mod revision. */
const NOTED_WRITE: FairStep = {
  act: ({ key, lease, held, written }, { self }) =>
    calling("KV/Put", { key, value: `${self}: part ${held + written + 1}`, lease }),
  then: (l) => ({ to: "work", set: { written: l.written + 1 } }),
};

export function noting(program: Program<Fair, EtcdRequest>): Program<Fair, EtcdRequest> {
  return variantOf(program, { id: `${program.id}-noting`, steps: { write: NOTED_WRITE } });
}
