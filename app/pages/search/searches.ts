/** Starts and cancels the searches of one lab: with and without fencing, and with single faults or pairs. */
import { createStore } from "zustand/vanilla";
import type { RunSpec } from "../../../engine/index.ts";
import type { LabConfig } from "../../../engine/lab-stories.ts";
import { type Findings, NO_RESULTS, type Results, withUpdates } from "./results.ts";
import { searchInWorker } from "./worker.ts";

export type LabSpec = RunSpec & { readonly config: { readonly lab: LabConfig } };

export const withLab = (spec: RunSpec, lab: LabConfig): LabSpec => ({ ...spec, config: { ...spec.config, lab } });

export const withFencing = (spec: LabSpec, fenced: boolean): LabSpec => withLab(spec, { ...spec.config.lab, fenced });

type Side = "fenced" | "unfenced";

export const sideOf = (fenced: boolean): Side => (fenced ? "fenced" : "unfenced");

export class Searches {
  readonly store = createStore<Readonly<Partial<Record<Side, Findings>>>>(() => ({}));
  readonly spec: LabSpec;
  #abort = new AbortController();

  constructor(spec: LabSpec) {
    this.spec = spec;
  }

  start(fenced: boolean, part: keyof Findings): void {
    const side = sideOf(fenced);
    const { signal } = this.#abort;
    let results = NO_RESULTS;
    const show = (next: Results): void => {
      if (results.status !== "running") return;
      results = next;
      this.store.setState((state) => ({ [side]: { singles: NO_RESULTS, ...state[side], [part]: next } }));
    };
    show(results);
    signal.addEventListener("abort", () => show({ ...results, status: "cancelled" }));
    const request = { spec: withFencing(this.spec, fenced), pairs: part === "pairs" };
    searchInWorker(request, (updates) => show(withUpdates(results, updates)), signal).then(
      () => show(results.plan?.runs === 0 ? { ...NO_RESULTS, status: "empty" } : { ...results, status: "done" }),
      (error: unknown) => show({ ...results, status: "failed", error }),
    );
  }

  /** Ends every running search, and keeps its results. */
  cancel(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
  }
}
