/** Decides which view the whole stack shows while it moves. All its parts draw that one, so they cannot disagree. */
import { duringBeat } from "../../shared/view/beat.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import type { RunState } from "../store/run-state.ts";
import { isMoving, shownView, showsLayers } from "../store/selectors.ts";
import { isIdleBetween, SLOW } from "./pace.ts";

/** At normal speed and above, the picture changes about five times a second, on the nearest frame. */
const REFRESH_MS = 180;

export const isInSlowMotion = ({ speed, speedChange }: RunState): boolean =>
  speedChange === "slowed" || (typeof speed === "number" && speed <= SLOW);

export class Picture {
  #changedAtMs = 0;

  /** @returns the run's `shown` once its view is `after` */
  shownAfter(state: RunState, after: Mirror, isBeat: boolean, nowMs: number): Mirror | undefined {
    if (!isMoving(state) || !showsLayers(state)) return undefined;
    const shown = shownView(state);
    // A command or a seek is shown at once.
    if (after.at <= state.view.at) return undefined;
    if (isBeat) return duringBeat(state.view, after);
    const isDue = isInSlowMotion(state) || nowMs - this.#changedAtMs >= REFRESH_MS;
    if (!shown.isInBeat && (!isDue || isIdleBetween(shown, after))) return shown;
    this.#changedAtMs = nowMs;
    return undefined;
  }
}
