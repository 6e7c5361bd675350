/** What the diagram needs of whoever shows a run: the sandbox's player, or a story's narrator. Instants are the run's own. */
import type { Wanted } from "../../../engine/explain.ts";
import type { Micros } from "../../../engine/index.ts";

export type RunRecord = Pick<Wanted, "spec" | "commands">;

export interface Source {
  /** Where the page's clocks show 0. */
  readonly origin: Micros;
  readonly record: () => Promise<RunRecord | null>;
  /** `head`: how far the run has come. */
  readonly moment: () => { readonly at: Micros; readonly head: Micros; readonly playing: boolean };
  readonly subscribe: (listener: () => void) => () => void;
  readonly seek: (at: Micros) => void;
  readonly toggle: () => void;
}
