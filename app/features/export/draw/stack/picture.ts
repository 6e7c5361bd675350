/** Draws the whole stack for an exported image, from the page's own scene. */
import { languageOf } from "../../../../i18n/language.ts";
import { type Shapes, tag } from "../../../../shared/draw/svg.ts";
import { keyCount } from "../../../../views/live/panels/etcd/keyspace.ts";
import { wordedLines } from "../../../../views/live/panels/etcd/shell-messages.ts";
import { storeOf } from "../../../../views/picture/systems/etcd/member-store.ts";
import { incidentFace } from "../../../../views/picture/faces/incident.ts";
import {
  LEGEND_HEIGHTS,
  legendOf,
  type LegendRows,
  legendRowsIn,
  withExplainedNumbers,
} from "../../../../views/picture/faces/legend.ts";
import { tokenFaces } from "../../../../views/picture/faces/token.ts";
import type { Room } from "../../../../views/picture/scene/layout.ts";
import { highlightRing, type ReplayedScene, type ReplayMoment } from "../../../../views/picture/replayed-scene.ts";
import type { Head } from "../../../../views/picture/shown-head.ts";
import { stillList, stillScreen } from "../../../../views/picture/layouts/terminals/still.ts";
import { replayedScene } from "../../../../views/picture/by-system.ts";
import { stackHead } from "../../headline.ts";
import type { ImageFrame } from "../../../../views/image/frame.ts";
import type { DrawStyle } from "../../../../views/image/style.ts";
import { IMAGE_RULER } from "../../../../views/image/text.ts";
import { paintFaces } from "./paint.ts";

/** A wide image is laid out at 1040 by 546. A narrow one is scaled down further, until its least height fits. */
const SCALE = 800 / 1_040;

interface Drawn {
  readonly shapes: Shapes;
  readonly head: Head | null;
}

interface ImageMoment extends ReplayMoment {
  /** A frame of an animation keeps room for the steps, also while it has none. */
  readonly isAnimated: boolean;
}

export function drawStack(
  style: DrawStyle,
  moment: ImageMoment,
  { inside }: ImageFrame,
  highlight: string | undefined,
): Drawn {
  const whole: Room = { width: inside.width / SCALE, height: inside.height / SCALE };
  const sceneAt = (scale: number, top: number): ReplayedScene => {
    const room = { width: inside.width / scale, height: inside.height / scale - top };
    // The layers are chosen for the whole room, so the steps cannot cost the picture one of them.
    return replayedScene({ ...moment, lowest: whole.height }, room, languageOf(style.lang), IMAGE_RULER);
  };
  // A story has its caption in the headline's place.
  const headOf = (drawn: ReplayedScene): Head | null =>
    moment.scene === undefined ? (moment.head ?? stackHead(drawn)) : null;
  const stepsOf = (drawn: ReplayedScene): Head["steps"] =>
    headOf(drawn)?.steps ?? (drawn.scene.chain === null ? [] : drawn.scene.model.steps);
  const rowsOfStill = (drawn: ReplayedScene): LegendRows => {
    const height = legendOf(drawn.scene, stepsOf(drawn), 2)?.height ?? 0;
    // A story's poster has all the room unless it has steps.
    if (height === 0 && moment.scene !== undefined) return 0;
    return height <= LEGEND_HEIGHTS[1] ? 1 : 2;
  };
  const rows = moment.isAnimated ? legendRowsIn(whole) : rowsOfStill(sceneAt(SCALE, 0));
  const top = LEGEND_HEIGHTS[rows];
  let scale = SCALE;
  let replayed = sceneAt(scale, top);
  // A smaller scale gives more width too, and with it sometimes another layout.
  while (replayed.scene.layout.height + top > inside.height / scale + 1) {
    scale = inside.height / (replayed.scene.layout.height + top);
    replayed = sceneAt(scale, top);
  }
  const steps = stepsOf(replayed);
  const legend = legendOf(replayed.scene, steps, rows);
  const scene = withExplainedNumbers(replayed.scene, steps, legend);
  const shapes = tag(
    "g",
    { transform: `translate(${inside.x} ${inside.y}) scale(${scale.toFixed(4)}) translate(0 ${top})` },
    legend &&
      tag("g", { transform: `translate(0 ${(-(top + legend.height) / 2 - 2).toFixed(1)})` }, paintFaces(style, legend)),
    paintFaces(style, stillFaces({ ...replayed, scene }, moment.playing, highlight)),
  );
  return { shapes, head: headOf(replayed) };
}

/** All that an image shows of a scene, from the bottom to the top. */
export function stillFaces(
  { scene, incident }: ReplayedScene,
  isMoving = false,
  highlight?: string,
): readonly unknown[] {
  const { numbers, ...layers } = scene.faces;
  const terminals = "console" in scene && [
    scene.console,
    scene.console.terminals.map((face) => stillScreen(scene, face, (lines) => wordedLines(lines, scene.language.lang))),
    stillList(scene, keyCount(storeOf(scene.view, scene.model.store.member).etcd)),
  ];
  const ring = highlightRing(scene, highlight);
  return [layers, terminals, ring, numbers, incident ? incidentFace(scene, incident) : tokenFaces(scene, isMoving)];
}
