/** Searches a repair, and judges it as the results arrive. */
import { useCallback, useEffect, useMemo } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import {
  faultsToSearch,
  type FixChallenge,
  type Judgement,
  judgeRepair,
  type Repair,
} from "../../../../engine/challenge.ts";
import type { Untested } from "../../../../engine/lab-stories.ts";
import { labOfRepair } from "../../../shared/challenge/fix-file.ts";
import { useAsync } from "../../../shared/ui/use-async.ts";
import { type Prepared, prepareProgram } from "../../search/program.ts";
import { type Findings, type LabSpec, type Pass, refusalIn, Search, specFor, STARTING } from "../../search/search.ts";
import { refuseDriver } from "./refuse-driver.ts";

export interface Check {
  readonly pass: Pass;
  readonly search: Search | undefined;
  readonly spec: LabSpec | undefined;
  /** Why the repair could not be searched. */
  readonly problem: Untested | undefined;
  readonly judgement: Judgement | undefined;
}

const WAITING = createStore<Findings>(() => ({ singles: STARTING }));

async function prepare({ subject }: FixChallenge, repair: Repair): Promise<Prepared> {
  if (typeof repair === "string" || "program" in subject) return refuseDriver(await prepareProgram(String(repair)));
  return { spec: specFor({ seed: 1 }, labOfRepair(subject, repair)) };
}

/** @param request another object starts another search, even for the same repair */
export function useCheck(challenge: FixChallenge, request: { readonly repair: Repair }): Check {
  const prepared = useAsync(useCallback(() => prepare(challenge, request.repair), [challenge, request]));
  const spec = prepared && "spec" in prepared ? prepared.spec : undefined;
  const search = useMemo(() => spec && new Search(spec, faultsToSearch(challenge)), [spec, challenge]);
  useEffect(() => {
    search?.start("singles");
    return () => search?.cancel();
  }, [search]);
  const { singles: pass } = useStore(search?.store ?? WAITING);
  const judgement = useMemo(() => {
    const { plan, jobs, status } = pass;
    return plan ? judgeRepair(challenge, { plan, jobs, isRunning: status === "running" }) : undefined;
  }, [challenge, pass]);
  const refusal = refusalIn(pass);
  const problem =
    prepared instanceof Error
      ? { untested: prepared.message, line: 0 }
      : prepared && "untested" in prepared
        ? prepared
        : refusal && { untested: refusal.error ?? "", line: refusal.line ?? 0 };
  return { pass, search, spec, problem, judgement };
}
