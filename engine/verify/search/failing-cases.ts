/** Every story and case in which a program fails. `cases.test.ts` checks the list, and the report cards against it. */
import { present } from "../../base/assert.ts";
import { declarationOf } from "../../labs/catalog.ts";
import { clientIds, type LabConfig, releaseOf } from "../../labs/config.ts";
import cases from "./failing-cases.json" with { type: "json" };
import { contendersOf, isRenewing } from "./lab/setups.ts";
import type { FailureKind, KnownBug } from "./lab-types.ts";

export interface FailingCase {
  readonly row: KnownBug["row"];
  /** `throws`: a fault makes the program end with an exception, which violates no property. */
  readonly fails: readonly (FailureKind | "throws")[];
  /** Set if the settings fail in the same way without the fault. */
  readonly failsAnyway?: true;
  /** Set if the only failure is a stale write, which nothing checks in this case. */
  readonly isUnfenced?: true;
  /** Set if the case names a server release. */
  readonly release?: string;
  /** Set if the case switches on renewals that the program lacks by default. */
  readonly renews?: true;
}

/** By story id. */
export const FAILING_CASES = cases as Readonly<Record<string, FailingCase>>;

/** The bugs that the lab's program declares to be beyond the search, as far as the lab's settings allow them. */
export function knownBugsOf(lab: LabConfig): KnownBug[] {
  const { beyondSearch = [] } = declarationOf(`${lab.system}-${lab.variant}`) ?? {};
  const renewing = contendersOf(lab).some((id) => isRenewing(lab, clientIds(lab).indexOf(id)));
  return [beyondSearch].flat().flatMap((id) => {
    const {
      row,
      fails,
      release = releaseOf(lab),
      renews,
      isUnfenced,
    } = present(FAILING_CASES[id], `the failing case ${id}`);
    const isPossible = release === releaseOf(lab) && (renewing || !renews) && !(isUnfenced && lab.fenced);
    return isPossible ? { case: id, row, properties: fails.filter((kind) => kind !== "throws") } : [];
  });
}
