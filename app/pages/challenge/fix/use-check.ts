/** Searches a repair, and judges it as the results arrive. */
import { useCallback, useEffect, useMemo } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { faultsToSearch, type FixChallenge, type Judgement, type Repair } from "../../../../engine/api/challenge.ts";
import type { Untested } from "../../../../engine/api/lock-labs.ts";
import { useAsync } from "../../../shared/ui/use-async.ts";
import type { Pass } from "../../../views/report/pass.ts";
import { type Findings, type LabSpec, Search, STARTING } from "../../failures/search.ts";
import { judgePass, prepareRepair, problemIn } from "./check.ts";

export interface Check {
  readonly pass: Pass;
  readonly search: Search | undefined;
  readonly spec: LabSpec | undefined;
  /** Why the repair could not be searched. */
  readonly problem: Untested | undefined;
  readonly judgement: Judgement | undefined;
}

const WAITING = createStore<Findings>(() => ({ singles: STARTING }));

/** @param request another object starts another search, even for the same repair */
export function useCheck(challenge: FixChallenge, request: { readonly repair: Repair }): Check {
  const prepared = useAsync(useCallback(() => prepareRepair(challenge, request.repair), [challenge, request]));
  const spec = prepared && "spec" in prepared ? prepared.spec : undefined;
  const search = useMemo(() => spec && new Search(spec, faultsToSearch(challenge)), [spec, challenge]);
  useEffect(() => {
    search?.start("singles");
    return () => search?.cancel();
  }, [search]);
  const { singles: pass } = useStore(search?.store ?? WAITING);
  const judgement = useMemo(() => judgePass(challenge, pass), [challenge, pass]);
  const problem =
    prepared instanceof Error
      ? { untested: prepared.message, line: 0 }
      : prepared && "untested" in prepared
        ? prepared
        : problemIn(pass);
  return { pass, search, spec, problem, judgement };
}
