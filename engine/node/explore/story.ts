/** The `story` of a failed run's file, which the page plays as scenes. docs/reference/story-files.md has the format. */
import type { Injection } from "../../../bin/etcd.mjs";
import { SECOND } from "../../base/units.ts";
import type { RunToShare } from "../../scenario/run-file.ts";
import type { Narrative } from "./narrative.ts";
import { shortened } from "./output-tail.ts";

const [HEADING_MAX, TEXT_MAX] = [100, 400];
/** In milliseconds, like all times here. */
const [LEAD_IN, LEAD_OUT] = [300, 100];
const OUTPUT_LINES = 4;

/**
 * The story's clock is that of the fault lines and of the report.
 *
 * @param output the end of the command's output
 * @returns undefined if the recording was full before the fault
 */
export function storyOf(
  { moments, ending }: Narrative,
  fault: Pick<Injection, "time" | "seconds" | "fault">,
  record: Pick<RunToShare, "at">,
  output: readonly string[],
): object | undefined {
  const origin = Math.max(0, Math.round((fault.seconds - fault.time) * SECOND) / SECOND);
  const recorded = record.at / SECOND - origin;
  if (fault.time > recorded) return undefined;
  const details = [...ending.slice(1), ...output.slice(-OUTPUT_LINES)].join("\n");
  const scenes = [
    ...moments.filter(({ time }) => time <= recorded).map(({ time, sentence }) => ({ time, ...captionOf(sentence) })),
    { time: recorded, heading: ending[0], ...(details !== "" && { text: shortened(details, TEXT_MAX) }) },
  ];
  let previous = -1;
  const captions = scenes.map(({ time, ...caption }) => {
    // Rounding up puts a caption after its event, and no two captions may have the same time.
    previous = Math.max(previous + 1, Math.ceil(time * 1_000));
    return { at: previous / 1_000, ...caption };
  });
  return {
    title: shortened(`The test fails ${fault.fault.replace(/, (?!.*, )/, ": ")}`, HEADING_MAX),
    origin,
    start: Math.max(0, Math.floor(fault.time * 1_000) - LEAD_IN) / 1_000,
    end: (previous + LEAD_OUT) / 1_000,
    captions,
  };
}

function captionOf(sentence: string): { readonly heading: string; readonly text?: string } {
  if (sentence.length <= HEADING_MAX) return { heading: sentence };
  return { heading: shortened(sentence, HEADING_MAX), text: shortened(sentence, TEXT_MAX) };
}
