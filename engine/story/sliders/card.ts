/** A slider's card on Learn. It needs only the run at the initial value, whereas the slider itself needs every run. */
import type { Replay } from "../replay.ts";
import type { ReplaySource } from "../solved.ts";
import type { ControlValue, Localized } from "../story.ts";
import { type Control, declaredTone, tickOf } from "./slider.ts";

export interface SliderCard extends Pick<Control, "name" | "question" | "initial"> {
  readonly values: readonly Pick<ControlValue, "value" | "tick" | "tone">[];
  /** The label, verdict and replay are those of the initial value. */
  readonly label: Localized;
  readonly verdict: Localized;
  readonly replay: Replay;
}

export function cardOf(control: Control, replayOf: ReplaySource): SliderCard {
  const { name, question, initial, values } = control;
  const replay = replayOf(control.plot(initial));
  return {
    name,
    question,
    initial,
    values: values.map((value) => ({ value, tick: tickOf(control, value), tone: declaredTone(control, value) })),
    label: control.label(initial),
    verdict: control.outcome(replay, initial).verdict,
    replay,
  };
}
