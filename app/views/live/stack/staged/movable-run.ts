import type { LivePlayback } from "../../../../playback/live/controls.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";

/** The part of a player that moves a run, with which a staged moment records its faults. */
export interface MovableRun extends Pick<LivePlayback, "seek" | "runTo" | "dispatch"> {
  readonly view: () => Mirror;
  /** Lets go of the clients that the user was stepping. */
  readonly release: () => Promise<unknown>;
}

/** Each step asks the engine's worker, so a wait that needs more of them gives up. */
const STEPS_MAX = 600;

/** Half of the fastest message's journey, so that every message is seen before it arrives. */
export const fineStep = ({ network }: Mirror): number => Math.max(500, Math.floor(network.latencyMin / 2));

export const electionTimeout = ({ timing }: Mirror): number => timing.tick * timing.electionTicks;

/** @returns whether the condition became true within that much simulated time */
export async function runUntil(
  run: MovableRun,
  isReached: (view: Mirror) => boolean | Promise<boolean>,
  { step, within }: { readonly step: number; readonly within: number },
): Promise<boolean> {
  const end = run.view().at + Math.min(within, STEPS_MAX * step);
  for (let at = run.view().at + step; !(await isReached(run.view())); at += step) {
    if (at > end) return false;
    await run.runTo(at);
  }
  return true;
}
