/** The `story` of a failed run's file, which the page plays as scenes. docs/reference/story-files.md has the format. */
import type { Injection } from "../../../bin/etcd.mjs";
import { SECOND } from "../../base/units.ts";
import type { RunToShare } from "../../run/run-file.ts";
import type { Narrative } from "./narrative.ts";
import { shortened } from "./output.ts";
import type { Kind } from "./priority.ts";

const [HEADING_MAX, TEXT_MAX] = [100, 400];
/** In milliseconds, like all times here. */
const [LEAD_IN, LEAD_OUT] = [300, 100];
export const OUTPUT_LINES = 4;
const FAULT_NAMES: Record<Kind, string> = {
  pause: "a pause",
  "delayed-request": "a delayed request",
  "delayed-reply": "a delayed reply",
  "isolated-connection": "an isolated connection",
  "isolated-lease": "an isolated lease",
  "lost-reply": "a lost reply",
  "leader-crash": "a leader crash",
  crash: "a client crash",
  "lease-expiry": "an early lease expiry",
};

/**
 * The story's clock is that of the fault lines and of the report.
 *
 * @param output the lines of the command's output that say why it failed
 * @returns undefined if the recording was full before the fault
 */
export function storyOf(
  kind: Kind,
  { moments, ending }: Narrative,
  fault: Pick<Injection, "time" | "seconds">,
  record: Pick<RunToShare, "at">,
  output: readonly string[],
): object | undefined {
  const origin = Math.max(0, Math.round((fault.seconds - fault.time) * SECOND) / SECOND);
  const recorded = record.at / SECOND - origin;
  if (fault.time > recorded) return undefined;
  const details = output.slice(0, OUTPUT_LINES).join("\n");
  const scenes = [
    ...moments.filter(({ time }) => time <= recorded).map(({ time, sentence }) => ({ time, ...captionOf(sentence) })),
    ...ending.slice(1).map((sentence) => ({ time: recorded, ...captionOf(sentence) })),
    { time: recorded, heading: ending[0], ...(details !== "" && { text: shortened(details, TEXT_MAX) }) },
  ];
  let previous = -1;
  const captions = scenes.map(({ time, ...caption }) => {
    // Rounding up puts a caption after its event, and no two captions may have the same time.
    previous = Math.max(previous + 1, Math.ceil(time * 1_000));
    return { at: previous / 1_000, ...caption };
  });
  return {
    title: `The test fails after ${FAULT_NAMES[kind]}`,
    origin,
    start: Math.max(0, Math.floor(fault.time * 1_000) - LEAD_IN) / 1_000,
    end: (previous + LEAD_OUT) / 1_000,
    captions,
  };
}

/** A long sentence is split after its first clause that fits the heading. */
function captionOf(sentence: string): { readonly heading: string; readonly text?: string } {
  if (sentence.length <= HEADING_MAX) return { heading: sentence };
  const [heading = shortened(sentence, HEADING_MAX)] = /^.{10,99}?[.,:](?= )/s.exec(sentence) ?? [];
  return {
    heading,
    text: shortened(sentence.startsWith(heading) ? sentence.slice(heading.length + 1) : sentence, TEXT_MAX),
  };
}
