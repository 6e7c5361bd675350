/** Lets the playback controls step by the lines of a listing. The engine knows only a program's steps, which are fewer. */
import type { StepKind } from "../../../engine/index.ts";
import { stepKey } from "../store/selectors.ts";
import type { LivePlayback } from "./controls.ts";

type Direction = "forward" | "back";
type LineSteps = Readonly<Record<Direction, () => Promise<void>>>;

const registered = new WeakMap<LivePlayback, LineSteps>();

/** @returns a function that unregisters */
export function registerLineSteps(player: LivePlayback, steps: LineSteps): () => void {
  registered.set(player, steps);
  return () => registered.delete(player);
}

/** Whether a debugger on screen makes the steps of this kind. */
export function isSteppedByLines(player: LivePlayback, kind: StepKind): boolean {
  return registered.has(player) && stepKey(kind) === "client";
}

/** Steps through the debugger if the unit is a line and a debugger is on screen, and otherwise through the engine. */
export function stepBy(player: LivePlayback, kind: StepKind, direction: Direction): Promise<void> {
  const lines = kind === "step:*" ? registered.get(player) : undefined;
  return lines?.[direction]() ?? (direction === "back" ? player.stepBack(kind) : player.step(kind));
}
