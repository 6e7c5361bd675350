/** Chooses the setup to search, and names what the search has to change in it. */
import { contendersOf, searchedLab, withLab } from "../../../engine/api/fault-search.ts";
import {
  declarationOf,
  FENCINGS,
  type LabConfig,
  labRunConfig,
  withFencing,
  withProgram,
} from "../../../engine/api/lock-labs.ts";
import { isEqual, present, type RunSpec } from "../../../engine/index.ts";
import { runsRaft } from "../../shared/view/facts.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import type { SearchMessages } from "../../views/report/messages.ts";
import type { LabSpec } from "./search.ts";

export type SetupChange = keyof SearchMessages["changes"];

export interface Setup {
  readonly spec: LabSpec;
  readonly changes: readonly SetupChange[];
}

interface Source {
  readonly spec: RunSpec;
  /** The sandbox's view of that run. A link has none. */
  readonly view?: Mirror | undefined;
}

/** @param query the URL's parameters. Reads and writes are fenced unless `find` names another setting. */
export function setupOf(source: Source, query: Readonly<Record<"find" | "program", string | null>>): Setup {
  const { seed, config } = source.spec;
  const given = present(config.lab, "a lab in the lock sandbox");
  const program = declarationOf(query.program ?? "");
  const chosen = program === undefined ? given : withProgram(given, program);
  const lab = withFencing(searchedLab(chosen), FENCINGS.find((one) => one === query.find) ?? "reads");
  if (program !== undefined) return { spec: withLab({ seed, config: labRunConfig(lab) }, lab), changes: [] };
  return {
    // The spec's `engine` is left out: an older engine knows no counter, and a search has no recorded run to stay true to.
    spec: withLab({ seed, config }, lab),
    changes: [...changesBetween(given, lab), ...(source.view?.lab ? resetsIn(source.view, lab) : [])],
  };
}

/** A lab always starts with the same network and Raft settings. Only commands change them, and a search repeats none. */
function resetsIn(view: Mirror, lab: LabConfig): SetupChange[] {
  const { network, preVote, checkQuorum } = labRunConfig(lab);
  const hasOtherRaft =
    runsRaft(view) && !isEqual(view.settings, { preVote, checkQuorum, readOnly: "safe", broken: [] });
  const resets: (SetupChange | false)[] = [!isEqual(view.network, network) && "network", hasOtherRaft && "raft"];
  return resets.filter((reset) => reset !== false);
}

function changesBetween(given: LabConfig, searched: LabConfig): SetupChange[] {
  const changes: (SetupChange | false)[] = [
    given.resource !== searched.resource && "counter",
    contendersOf(given).length < contendersOf(searched).length && "clients",
    given.params.again === true && searched.params.again !== true && "again",
  ];
  return changes.filter((change) => change !== false);
}
