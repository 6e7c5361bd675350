/** The definition of a slider: one parameter of a run, and the sentence that states the outcome at each value. */
import { present } from "../../base/assert.ts";
import type { Micros } from "../../base/units.ts";
import type { SceneClaim } from "../claims.ts";
import { type Fact, firstAt } from "../facts.ts";
import type { Replay } from "../replay.ts";
import type { SliderValue, Downtimes, Localized, Plot, StoryScene, StoryScript } from "../story.ts";

export interface Slider extends Pick<StoryScript, "speed" | "staging">, Pick<StoryScene, "show" | "hides"> {
  readonly name: string;
  /** The id of the story that offers the slider. */
  readonly story: string;
  readonly question: Localized;
  /** In ascending order. */
  readonly values: readonly number[];
  readonly initial: number;
  /**
   * The outcome's tone from each of these values on. Learn shows the tones without running every value, and
   * `recordSlider` checks them against the runs.
   */
  readonly tones: Readonly<Record<number, SliderValue["tone"]>>;
  readonly unit: string;
  /** The story time at which the picture begins, in seconds. Default: 0. */
  readonly from?: number;
  /** The story time that a value stands for, in seconds, if the slider shares its scale with the lanes. */
  readonly timeOf?: (value: number) => number;
  /** For an experiment of many runs: their results at this value. The picture is then one of those runs. */
  readonly measure?: (value: number) => Downtimes;
  /** Set if timing matters. At a green value, this happens at no phase. At an amber one, it does at some. */
  readonly failure?: Fact;
  label(value: number): Localized;
  /** @param phase in [0, 1): where the fault falls between two renewals or retries. Default: that of the picture */
  plot(value: number, phase?: number): Plot;
  /** Reads the outcome from the run. The value may only tell a safe run from a lucky one. */
  outcome(replay: Replay, value: number): SliderOutcome;
}

export interface SliderOutcome extends Pick<SliderValue, "tone"> {
  /** A few words, which are the same for all values with the same outcome. They name that part of the track in its legend. */
  readonly verdict: Localized;
  /** Tells apart two verdicts of one tone. Default: the tone. */
  readonly tag?: string;
  readonly text: Localized;
  /** What the verdict and the text state about the run. */
  readonly claims: readonly SceneClaim[];
  /** The moment that the picture shows. */
  readonly at: Micros;
}

/** The run went well, and would not have with other timing. */
export const LUCKY: Pick<SliderOutcome, "tone" | "verdict"> = { tone: "warn", verdict: ["Only by luck", "全凭运气"] };

export const timeOf = (fact: Fact, replay: Replay, from: Micros = 0): Micros =>
  present(firstAt(fact, replay, from), `a time at which "${fact.is}" holds`);

export function declaredTone({ name, values, tones }: Slider, value: number): SliderValue["tone"] {
  const declared = values.flatMap((one) => (one <= value ? (tones[one] ?? []) : []));
  return present(declared.at(-1), `a tone for ${value} in the slider ${name}`);
}

export const tickOf = ({ unit }: Slider, value: number): string => `${value} ${unit}`.trim();

export const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);
