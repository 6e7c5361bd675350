/** Draws the whole stack for an exported image, from the page's own scene. */
import { languageOf } from "../../../../i18n/language.ts";
import { type Shapes, tag } from "../../../../shared/draw/svg.ts";
import { keyCount } from "../../../../views/live/panels/etcd/keyspace.ts";
import { wordedLines } from "../../../../views/live/panels/etcd/shell-messages.ts";
import { storeOf } from "../../../../views/picture/systems/etcd/member-store.ts";
import { incidentFace } from "../../../../views/picture/faces/incident.ts";
import { stepsFace, wordedSteps } from "../../../../views/picture/faces/steps.ts";
import { tokenFaces } from "../../../../views/picture/faces/token.ts";
import type { Room } from "../../../../views/picture/scene/layout.ts";
import type { Scene } from "../../../../views/picture/scene.ts";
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
/** The numbered steps stand above the picture. */
const STEPS_HEIGHT = 24;
const STEPS_SIZE = 14;

interface Drawn {
  readonly shapes: Shapes;
  readonly head: Head | null;
}

export function drawStack(
  style: DrawStyle,
  moment: ReplayMoment,
  { inside }: ImageFrame,
  highlight: string | undefined,
): Drawn {
  const top = moment.scene === undefined ? STEPS_HEIGHT : 0;
  const roomAt = (scale: number): Room => ({ width: inside.width / scale, height: inside.height / scale - top });
  const sceneAt = (scale: number): ReplayedScene =>
    replayedScene(moment, roomAt(scale), languageOf(style.lang), IMAGE_RULER);
  let scale = SCALE;
  let replayed = sceneAt(scale);
  // A smaller scale gives more width too, and with it sometimes another layout.
  while (replayed.scene.layout.height > roomAt(scale).height + 1) {
    scale = inside.height / (replayed.scene.layout.height + top);
    replayed = sceneAt(scale);
  }
  const { scene } = replayed;
  // A story has its caption there.
  const head = moment.scene === undefined ? (moment.head ?? stackHead(replayed)) : null;
  const shapes = tag(
    "g",
    { transform: `translate(${inside.x} ${inside.y}) scale(${scale.toFixed(4)}) translate(0 ${top})` },
    head && drawSteps(style, scene, head.steps),
    paintFaces(style, stillFaces(replayed, moment.playing, highlight)),
  );
  return { shapes, head };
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

function drawSteps(style: DrawStyle, { chain, layout, ruler }: Scene, steps: Head["steps"]): Shapes {
  const look = { kind: chain?.kind ?? "write", size: STEPS_SIZE, words: "current", room: layout.width } as const;
  const face = stepsFace(ruler, steps, { ...look, ...wordedSteps(ruler, steps, look, 1) });
  return tag(
    "g",
    { transform: `translate(0 ${(-(STEPS_HEIGHT + face.height) / 2 - 2).toFixed(1)})` },
    paintFaces(style, face),
  );
}
