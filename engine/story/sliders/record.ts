/**
 * Runs a slider at every value, and writes the results as a story with one chapter per value. Players, embeds and
 * exports then need no second format, and each sentence is checked against its run like any other scene.
 */
import { present } from "../../base/assert.ts";
import { SECOND } from "../../base/units.ts";
import { never } from "../claims.ts";
import type { ReplaySource } from "../solved.ts";
import { sliderStoryId, type RecordedSlider, type ScriptedStory, type StoryScene } from "../story.ts";
import { type Slider, declaredTone, tickOf } from "./slider.ts";

export function recordSlider(slider: Slider, { script }: ScriptedStory, replayOf: ReplaySource): ScriptedStory {
  const { name, story, question, values, timeOf, measure, speed, staging, show, hides, from = 0 } = slider;
  const runs = values.map((value) => {
    const plot = slider.plot(value);
    const outcome = slider.outcome(replayOf(plot), value);
    return { value, plot, label: slider.label(value), tag: outcome.tone, ...outcome };
  });
  for (const { value, tone } of runs)
    if (tone !== declaredTone(slider, value))
      throw new Error(`The slider ${name} is "${tone}" at ${value}, which its field tones does not say.`);
  const initial = values.indexOf(slider.initial);
  const [first, last] = [present(values[0], "a value"), present(values.at(-1), "a value")];
  const scenes = runs.map(
    ({ value, label, verdict, text, claims, at }, i): StoryScene => ({
      chapter: { label, topic: script.topic, heading: question, headingClaims: [] },
      ...(i !== initial && { branch: String(value) }),
      when: from,
      title: verdict,
      text,
      // The sentence is about the run as scripted, so a command from the host page withdraws it.
      claims: [...claims, never({ is: "acted" })],
      still: at / SECOND,
      show,
      ...(hides && { hides }),
      // A chapter ends with its replay at the latest.
      until: Math.ceil(Math.max(...runs.map(({ plot }) => plot.endsAt))) + 1,
    }),
  );
  const recorded: RecordedSlider = {
    name,
    story,
    initial,
    values: runs.map(({ value, label, tone, tag }, i) => ({
      value,
      label,
      tick: tickOf(slider, value),
      tone,
      outcome: tag,
      // A talk stops at both ends, at the initial value, and on each side of a change of outcome.
      isStop: i === initial || [runs[i - 1], runs[i + 1]].some((other) => other?.tag !== tag),
    })),
    ...(timeOf && { extent: [timeOf(first), timeOf(last)] }),
    ...(measure && { downtimes: measure(slider.initial) }),
  };
  const shipped = present(runs[initial], "the initial value among the values");
  return {
    id: sliderStoryId(name),
    ...shipped.plot,
    branches: {},
    reruns: Object.fromEntries(runs.flatMap(({ value, plot }, i) => (i === initial ? [] : [[value, plot]]))),
    script: {
      category: script.category,
      title: question,
      titleClaims: [],
      topic: script.topic,
      poster: shipped.at / SECOND,
      speed,
      scenes,
      ...(staging && { staging }),
      control: recorded,
    },
  };
}
