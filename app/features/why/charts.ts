/** Builds charts in a separate worker, so a long replay never blocks the run and its memory is freed on close. */
import type { Chart, ChartInterval, ChartRequest, TraceFormat } from "../../../engine/explain.ts";
import type { Charting } from "../../../engine/worker/charting.ts";
import { withTimeout } from "../../playback/engine/engine.ts";
import { startEngine } from "../../playback/engine/loader.ts";

export type RunRecord = Pick<ChartRequest, "spec" | "commands">;

const PROGRESS_MS = 200;

export class Charts {
  readonly #engine = startEngine();
  #isClosed = false;

  async chart(wanted: ChartRequest, onProgress?: (part: number) => void): Promise<Chart> {
    const made = await this.#callWorker((charting) => charting.chart(wanted, PROGRESS_MS));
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
    this.#engine.then(
      (engine) => engine.dispose(),
      () => null,
    );
  }

  async #callWorker<Answer>(ask: (charting: Charting) => Promise<Answer>): Promise<Answer> {
    const { coordinator, lastError } = await this.#engine;
    if (this.#isClosed) throw new Error("the diagram is closed");
    return await withTimeout(ask(coordinator as typeof coordinator & Charting), lastError);
  }
}
