/** Lists the events that the next key press will play, for the speaker's window. */
import { nameIn } from "../../../engine/index.ts";
import {
  layOut,
  type PartLabels,
  playbackTimeAt,
  type Replay,
  segmentAt,
  timeScaleOf,
} from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { PresentationPlayback } from "../../playback/replay/controls.ts";
import { legTo } from "../../playback/replay/stops.ts";
import type { LaneBand } from "../../shared/draw/lanes.ts";
import { processBands } from "../../views/stage/timeline/bands.ts";
import type { TimelineLane } from "../../views/stage/timeline/lanes.ts";
import { LANE_MESSAGES } from "../../views/stage/timeline/messages.ts";
import type { StoryStrings } from "../../views/stage/words/strings.ts";
import { openBandsEnd } from "../../views/story/timeline/program-lanes.ts";
import { replayLanes } from "../../views/story/timeline/replay-lanes.ts";
import { withResourceLabel } from "../../views/story/timeline/resource-label.ts";
import { TALK_MESSAGES } from "./messages.ts";

export type Preview = Awaited<ReturnType<typeof previewOf>>;

/** Cues closer than this fraction of the strip share a mark. */
const CUE_GAP_MIN = 0.22;

/** A timeline has one lane for all servers, but a cue must name the server that it is about. */
function namedBands(
  replay: Replay,
  lang: Lang,
  labels: PartLabels | undefined,
): Pick<TimelineLane, "name" | "bands">[] {
  const source = { account: replay.account, end: openBandsEnd(replay), messages: LANE_MESSAGES[lang] };
  return withResourceLabel(replayLanes(replay, lang), labels).flatMap((lane): Pick<TimelineLane, "name" | "bands">[] =>
    lane.of === "cluster"
      ? replay.account.servers.map((id) => ({
          name: nameIn(replay.account, id, "short"),
          bands: processBands(source, id),
        }))
      : [lane],
  );
}

function eventsOf(name: string, { from, to, kind, label }: LaneBand, strings: StoryStrings) {
  const talkStrings = TALK_MESSAGES[strings.lang];
  // A short name may occur in the word for a fault by chance.
  const isNamed = label.includes(name) && !["down", "paused", "isolated", "partitioned"].includes(kind);
  const text = kind === "stale-write" ? talkStrings.lost : isNamed ? label : `${name}: ${label}`;
  return [
    ...(label === "" ? [] : [{ at: from, text, isAnomaly: kind.startsWith("stale-") }]),
    ...(kind === "paused" || kind === "down" ? [{ at: to, text: talkStrings.ends[kind](name), isAnomaly: false }] : []),
  ];
}

export async function previewOf(presentation: PresentationPlayback, place: number, strings: StoryStrings) {
  const [stop, { script }] = [presentation.stops[place], presentation.story];
  if (stop === undefined) return null;
  const replay = await presentation.replayAt(place);
  const chapter = layOut(script, stop.index, replay);
  const timeScale = timeScaleOf(chapter, script.speed);
  const { from, to } = legTo(stop, { chapter, timeScale });
  const events = namedBands(replay, strings.lang, script.staging?.labels)
    .flatMap(({ name, bands }) => bands.flatMap((band) => eventsOf(name, band, strings)))
    .map((one) => ({ ...one, after: playbackTimeAt(timeScale, one.at) - from }))
    .filter(({ at, after }) => at >= chapter.from && at <= chapter.to && after >= 0 && after <= to - from)
    .toSorted((a, b) => a.after - b.after);
  const cues: { after: number; lines: { text: string; isAnomaly: boolean }[] }[] = [];
  for (const { after, ...line } of events) {
    const last = cues.at(-1);
    if (last !== undefined && after - last.after < CUE_GAP_MIN * (to - from)) last.lines.push(line);
    else cues.push({ after, lines: [line] });
  }
  const scene = chapter.scenes[segmentAt(timeScale, stop.outcome ? from : to).scene];
  return { n: stop.index + 1, edge: stop.edge, of: script.scenes.length, scene, lasts: to - from, cues };
}
