import { type RuleName, RULES } from "../check/violation.ts";
import { familyOf } from "../labs/catalog.ts";
import { SERVERS_OF } from "../systems/all/about.ts";
import type { About } from "../systems/contract/config.ts";
import type { RunConfig } from "./config.ts";

/** The Raft invariants that a run of this config can violate. Reports count only these. */
export function invariantsOf({ lab }: RunConfig): readonly RuleName[] {
  const all = Object.keys(RULES) as RuleName[];
  if (lab === undefined) return all;
  const { raft }: About = SERVERS_OF[familyOf(lab.system)];
  return raft === undefined ? [] : all.filter((rule) => !raft.unchecked.includes(rule));
}
