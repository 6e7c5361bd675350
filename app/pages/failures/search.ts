/** Starts and cancels the search of one lab, and keeps what it has found. */
import { useEffect, useMemo } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import type { RunSpec } from "../../../engine/index.ts";
import {
  type ClientTrouble,
  type LabSearchRequest,
  type LabTrialResult,
  refusalOf,
  searchedLab,
  type SearchResults,
  withLab,
} from "../../../engine/api/fault-search.ts";
import { type LabConfig, labRunConfig } from "../../../engine/api/lock-labs.ts";
import type { Pass } from "../../views/report/pass.ts";
import { searchInPool } from "./worker.ts";

export type LabSpec = RunSpec & { readonly config: { readonly lab: LabConfig } };

/** The search of another lab with the same seed. */
export const specFor = ({ seed }: Pick<RunSpec, "seed">, lab: LabConfig): LabSpec =>
  withLab({ seed, config: labRunConfig(lab) }, searchedLab(lab));

/** `pairs` exists once the user has widened the search. */
export interface Findings {
  readonly singles: Pass;
  readonly pairs?: Pass;
}

export const STARTING: Pass = { status: "running", plan: null, jobs: [] };
/** Results are shown in batches, because the whole card is judged again for each. */
const BATCH_MS = 200;

export class Search {
  readonly store = createStore<Findings>(() => ({ singles: STARTING }));
  readonly #spec: LabSpec;
  readonly #only: LabSearchRequest["only"];
  #abort = new AbortController();

  constructor(spec: LabSpec, only?: LabSearchRequest["only"]) {
    this.#spec = spec;
    this.#only = only;
  }

  start(part: keyof Findings): void {
    const { signal } = this.#abort;
    const jobs: (readonly LabTrialResult[] | undefined)[] = [];
    let [pass, shownAt] = [STARTING, 0];
    const show = (change: Partial<Pass>): void => {
      if (pass.status !== "running") return;
      [pass, shownAt] = [{ ...pass, ...change, jobs: [...jobs] }, performance.now()];
      this.store.setState({ [part]: pass });
    };
    const onJob = (job: number, results: readonly LabTrialResult[]): void => {
      jobs[job] = results;
      // Each further run would take as long to reach the same limit.
      if (results.some(refusalOf)) this.cancel();
      if (performance.now() - shownAt > BATCH_MS) show({});
    };
    show({});
    signal.addEventListener("abort", () => show({ status: "cancelled" }));
    searchInPool(
      { spec: this.#spec, pairs: part === "pairs", only: this.#only },
      (plan) => show({ plan }),
      onJob,
      signal,
    ).then(
      () => show(pass.plan?.reached.length === 0 ? { status: "empty", plan: null } : { status: "done" }),
      (error: unknown) => show({ status: "failed", error }),
    );
  }

  /** Ends the running pass, and keeps its results. */
  cancel(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
  }
}

/** The editor and the report card share a finished search. */
const FINISHED = new WeakMap<LabSpec, Search>();

function searchOf(spec: LabSpec, only: LabSearchRequest["only"]): Search {
  const known = only === undefined ? FINISHED.get(spec) : undefined;
  const search = known?.store.getState().singles.status === "done" ? known : new Search(spec, only);
  if (only === undefined) FINISHED.set(spec, search);
  return search;
}

/** What the runtime refused to run, if the search has stopped for that. */
export const refusalIn = ({ plan, jobs }: Pass): ClientTrouble | undefined =>
  [...(plan?.baselines ?? []), ...runsOf({ jobs })].map(refusalOf).find(Boolean);

/**
 * @param isDue false while the search has to wait for another, which would otherwise share the cores with it
 * @param only the rows of the card to search, as a stable reference
 */
export function useSearch(
  spec: LabSpec,
  isDue = true,
  only?: LabSearchRequest["only"],
): readonly [Search, Findings, SearchResults | null] {
  const search = useMemo(() => searchOf(spec, only), [spec, only]);
  useEffect(() => {
    if (isDue && search.store.getState().singles.status !== "done") search.start("singles");
    return () => search.cancel();
  }, [search, isDue]);
  const findings = useStore(search.store);
  const results = useMemo(() => {
    const { plan, jobs, status } = findings.singles;
    return plan && { plan, jobs, pairs: findings.pairs && runsOf(findings.pairs), isRunning: status === "running" };
  }, [findings]);
  return [search, findings, results];
}

export const runsOf = ({ jobs }: Pick<Pass, "jobs">): LabTrialResult[] => jobs.flatMap((runs = []) => runs);
