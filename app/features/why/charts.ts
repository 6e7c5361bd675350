/**
 * Builds charts in a worker. The run's own worker is the fastest, and charts in slices so that the run can still move.
 * Work that cannot be sliced gets a separate worker, which starts on first use and ends on close.
 */
import type { Chart, ChartInterval, ChartRequest, TraceFormat } from "../../../engine/api/explain.ts";
import type { Charting } from "../../../engine/worker/charting.ts";
import { type Engine, withTimeout } from "../../playback/engine/engine.ts";
import { startEngine } from "../../playback/engine/loader.ts";

export type RunRecord = Pick<ChartRequest, "spec" | "commands">;

const PROGRESS_MS = 200;

export class Charts {
  readonly #own: Engine | null;
  #separate: Promise<Engine> | null = null;
  #isClosed = false;

  /** @param own the worker that simulates the run, if it may be used */
  constructor(own: Engine | null = null) {
    this.#own = own;
  }

  async chart(wanted: ChartRequest, onProgress?: (part: number) => void): Promise<Chart> {
    const made = await this.#callWorker((charting) => charting.chart(wanted, PROGRESS_MS), this.#own);
    if (typeof made !== "number") return made;
    onProgress?.(made / wanted.until);
    return await this.chart(wanted, onProgress);
  }

  async without(wanted: ChartRequest, left: readonly number[]): Promise<Chart | null> {
    return await this.#callWorker((charting) => charting.without(wanted, left));
  }

  async trace({ spec, commands }: RunRecord, stretch: ChartInterval, format: TraceFormat): Promise<Blob> {
    return await this.#callWorker((charting) => charting.trace({ spec, commands }, stretch, format));
  }

  close(): void {
    this.#isClosed = true;
    if (this.#own !== null) void chartingOf(this.#own).forgetChart();
    this.#separate?.then(
      (engine) => engine.dispose(),
      () => null,
    );
  }

  async #callWorker<Answer>(ask: (charting: Charting) => Promise<Answer>, own: Engine | null = null): Promise<Answer> {
    const engine = this.#isClosed ? null : (own ?? (await (this.#separate ??= startEngine())));
    if (engine === null || this.#isClosed) throw new Error("the diagram is closed");
    return await withTimeout(ask(chartingOf(engine)), engine.lastError);
  }
}

function chartingOf({ coordinator }: Engine): Charting {
  return coordinator as typeof coordinator & Charting;
}
