/** A slider's card on Learn. It needs only the run at the initial value, whereas the slider itself needs every run. */
import type { Replay } from "../replay.ts";
import type { ReplaySource } from "../solved.ts";
import type { SliderValue, Localized } from "../story.ts";
import { type Slider, declaredTone, tickOf } from "./slider.ts";

export interface SliderCard extends Pick<Slider, "name" | "question" | "initial"> {
  readonly values: readonly Pick<SliderValue, "value" | "tick" | "tone">[];
  /** The label, verdict and replay are those of the initial value. */
  readonly label: Localized;
  readonly verdict: Localized;
  readonly replay: Replay;
}

export function cardOf(slider: Slider, replayOf: ReplaySource): SliderCard {
  const { name, question, initial, values } = slider;
  const replay = replayOf(slider.plot(initial));
  return {
    name,
    question,
    initial,
    values: values.map((value) => ({ value, tick: tickOf(slider, value), tone: declaredTone(slider, value) })),
    label: slider.label(initial),
    verdict: slider.outcome(replay, initial).verdict,
    replay,
  };
}
