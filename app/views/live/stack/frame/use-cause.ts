/** Decides which cause the live picture makes strong, and which of its messages are seen to travel. */
import { isInSlowMotion } from "../../../../playback/live/picture.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import type { RunState } from "../../../../playback/store/run-state.ts";
import { isMoving, isStepping, shownView } from "../../../../playback/store/selectors.ts";
import { REDUCED_MOTION, useMedia } from "../../../../shared/ui/use-media.ts";
import { lastAction } from "../../../../shared/view/last-action.ts";
import { type StepNote, useStepNote } from "../../debugger/step-note.ts";
import { type Chain, currentStep, isFleeting, lastMove } from "../../../picture/model/chain.ts";
import { type Hop, shownHops } from "../../../picture/model/hops.ts";
import type { LayerProps } from "../use-layers.ts";

export const usePrefersStill = (): boolean => useMedia(REDUCED_MOTION);

/** The last step, while the run still stands where that step left it, or is showing it. A fault ends that. */
export function noteIn(state: RunState, note: StepNote | null): StepNote | null {
  const isUndisturbed =
    note?.event === state.view.n && lastAction(state.view)?.event === lastAction(note.before)?.event;
  const holds = note?.kind === "running" ? state.isShowingStep : isUndisturbed;
  return holds && isStepping(state) && !state.playing ? note : null;
}

/** While the user steps, a chain that is over belongs to the last step only if it ended during that step. */
function isShown(chain: Chain, state: RunState, note: StepNote | null): boolean {
  if (state.playing) return isInSlowMotion(state) || !isFleeting(chain, shownView(state));
  if (!isStepping(state)) return true;
  return currentStep(chain) !== undefined || lastMove(chain.legs) > (noteIn(state, note)?.before.at ?? Infinity);
}

export function useCause({ view, model }: LayerProps): { readonly chain: Chain | null; readonly hops: readonly Hop[] } {
  const note = useStepNote();
  const prefersStill = usePrefersStill();
  const hasChain = useRunState((state) => model.chain !== null && isShown(model.chain, state, note));
  const travels = useRunState((state) => !isMoving(state) || (!prefersStill && isInSlowMotion(state)));
  const chain = hasChain ? model.chain : null;
  return { chain, hops: shownHops(view, chain?.id, travels) };
}
