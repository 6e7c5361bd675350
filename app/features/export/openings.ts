/** Draws a lesson's first frame as the page lays it out, without the title, the caption and the lanes of a poster. */
import { segmentAt } from "../../../engine/api/replay.ts";
import { languageOf } from "../../i18n/language.ts";
import { OPENING_ROOMS, openingPath } from "../../shared/url/opening.ts";
import { replayedScene } from "../../views/picture/by-system.ts";
import type { Clip } from "./clip.ts";
import { paintFaces } from "./draw/stack/paint.ts";
import { stillFaces } from "./draw/stack/picture.ts";
import { type Appearance, drawStyleOf, svgDocument } from "../../views/image/style.ts";
import { IMAGE_RULER } from "../../views/image/text.ts";
import { withSharedStyles } from "./shared-styles.ts";

type RoomName = keyof typeof OPENING_ROOMS;

const APPEARANCES: readonly Appearance[] = (["en", "zh-CN"] as const).flatMap((lang) =>
  (["light", "dark"] as const).map((theme) => ({ lang, theme })),
);

/** On a phone, Raft alone asks for less height than a lock, and a picture with a terminal for more. */
function heightOf({ replay }: Clip, name: RoomName): number {
  if (name !== "narrow" || replay.lab !== undefined) return OPENING_ROOMS[name].height;
  return replay.store === undefined ? 338 : 553;
}

function drawOpening(clip: Clip, appearance: Appearance, name: RoomName): string {
  const { replay, timeScale, scenes, staging } = clip;
  const { from: at, scene: index } = segmentAt(timeScale, 0);
  const room = { width: OPENING_ROOMS[name].width, height: heightOf(clip, name) };
  const moment = { replay, timeScale, playbackTime: 0, at, playing: true, scene: scenes[index], staging };
  const replayed = replayedScene(moment, room, languageOf(appearance.lang), IMAGE_RULER);
  const style = drawStyleOf(appearance);
  const height = Math.max(room.height, replayed.scene.layout.height);
  return svgDocument(style, room.width, height, style.of(clip.title), paintFaces(style, stillFaces(replayed, true)));
}

/** @param clip the lesson's first chapter, which must begin in the picture */
export function drawOpenings(id: string, clip: Clip): [path: string, svg: string][] {
  return APPEARANCES.flatMap((appearance) =>
    (Object.keys(OPENING_ROOMS) as RoomName[]).map((name): [string, string] => [
      openingPath(id, appearance, name),
      withSharedStyles(drawOpening(clip, appearance, name)),
    ]),
  );
}
