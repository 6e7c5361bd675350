import { type InvariantName, RULES } from "../invariants/violation.ts";
import { backingSystemOf } from "../labs/catalog.ts";
import { SYSTEM_INFO } from "../systems/all/about.ts";
import type { SystemInfo } from "../systems/contract/config.ts";
import type { RunConfig } from "./config.ts";

/** The Raft invariants that a run of this config can violate. Reports count only these. */
export function invariantsOf({ lab }: RunConfig): readonly InvariantName[] {
  const all = Object.keys(RULES) as InvariantName[];
  if (lab === undefined) return all;
  const { raft }: SystemInfo = SYSTEM_INFO[backingSystemOf(lab.system)];
  return raft === undefined ? [] : all.filter((rule) => !raft.unchecked.includes(rule));
}
