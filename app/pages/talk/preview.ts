/** What the next key sets off, for the speaker: read from the film that it will play. */
import { layOut, playbackTimeAt, segmentAt, timeScaleOf } from "../../../engine/replay.ts";
import type { PresentationPlayback } from "../../playback/replay/controls.ts";
import { legTo } from "../../playback/replay/stops.ts";
import type { Words } from "../../views/story/strings.ts";
import { lanesOf } from "../../views/story/timeline/bands.ts";
import { TALK_MESSAGES } from "./messages.ts";

export type Preview = Awaited<ReturnType<typeof previewOf>>;

/** Of the strip's length: nearer cues share a mark. */
const APART = 0.22;

type Band = ReturnType<typeof lanesOf>[number]["bands"][number];

function happeningsOf(name: string, { from, to, kind, label }: Band, words: Words) {
  const said = TALK_MESSAGES[words.lang];
  const says = kind === "lost" ? said.lost : label.includes(name) ? label : `${name}: ${label}`;
  return [
    ...(label === "" ? [] : [{ at: from, says, harms: kind === "wrong" || kind === "lost" }]),
    ...(kind === "frozen" || kind === "down" ? [{ at: to, says: said.goesOn(name), harms: false }] : []),
  ];
}

export async function previewOf(presentation: PresentationPlayback, place: number, words: Words) {
  const [stop, { script }] = [presentation.stops[place], presentation.story];
  if (stop === undefined) return null;
  const replay = await presentation.replayAt(place);
  const chapter = layOut(script, stop.index, replay);
  const timeScale = timeScaleOf(chapter, script.speed);
  const { from, to } = legTo(stop, { chapter, timeScale });
  const happenings = lanesOf(replay, words)
    .flatMap(({ name, bands }) => bands.flatMap((band) => happeningsOf(name, band, words)))
    .map((one) => ({ ...one, after: playbackTimeAt(timeScale, one.at) - from }))
    .filter(({ at, after }) => at >= chapter.from && at < chapter.to && after >= 0 && after < to - from)
    .toSorted((a, b) => a.after - b.after);
  const cues: { after: number; lines: { says: string; harms: boolean }[] }[] = [];
  for (const { after, ...line } of happenings) {
    const last = cues.at(-1);
    if (last !== undefined && after - last.after < APART * (to - from)) last.lines.push(line);
    else cues.push({ after, lines: [line] });
  }
  const scene = chapter.scenes[segmentAt(timeScale, stop.outcome ? from : to).scene];
  return { n: stop.index + 1, of: script.scenes.length, scene, lasts: to - from, cues };
}
