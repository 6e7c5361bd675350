/** Draws the whole stack for an exported image, from the page's own scene and layout. */
import { languageOf } from "../../../../i18n/language.ts";
import { rect, type Shapes, stroke, tag } from "../../../../shared/draw/svg.ts";
import type { Chain } from "../../../../views/stage/stack/chain.ts";
import type { Room } from "../../../../views/stage/stack/picture/layout.ts";
import { trailOf } from "../../../../views/stage/stack/picture/trail-model.ts";
import {
  highlightBox,
  type ReplayedScene,
  replayedScene,
  type ReplayMoment,
} from "../../../../views/stage/stack/replayed-scene.ts";
import type { Head } from "../../../../views/stage/stack/shown-head.ts";
import { stackHead } from "../../headline.ts";
import type { ImageFrame } from "../frame.ts";
import type { DrawStyle } from "../style.ts";
import { text, widthOf } from "../text.ts";
import { drawClients, drawIncident, drawKeys } from "./lock.ts";
import { drawLanes, drawLogs, drawMembers } from "./members.ts";
import { drawKeyList, drawTerminals } from "./terminals.ts";
import { drawBreaks, drawLinks, drawNumber, drawTokens, drawTrail } from "./travel.ts";

/** A wide image is laid out at 1040 by 546. A narrow one is scaled down further, until its least height fits. */
const SCALE = 800 / 1_040;
/** The numbered steps stand above the picture. */
const STEPS_HEIGHT = 24;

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
    replayedScene(moment, roomAt(scale), languageOf(style.lang), {
      measure: (words, { size, isBold = false }) => widthOf(words, { size, bold: isBold }),
    });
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
  const pointed = highlightBox(scene, highlight);
  const outline = pointed && {
    x: pointed.x - 5,
    y: pointed.y - 5,
    width: pointed.width + 10,
    height: pointed.height + 10,
  };
  const shapes = tag(
    "g",
    { transform: `translate(${inside.x} ${inside.y}) scale(${scale.toFixed(4)}) translate(0 ${top})` },
    head && drawSteps(style, scene.chain?.kind, head.steps, scene.layout.width),
    drawScene(style, replayed, moment.scene?.hides ?? []),
    outline && rect(outline, 16, "none", { ...stroke(style.accent, 3), "data-highlighted": highlight }),
  );
  return { shapes, head };
}

export function drawScene(style: DrawStyle, { scene, incident }: ReplayedScene, hides: readonly string[]): Shapes {
  const trail = trailOf(scene);
  return [
    drawLanes(style, scene),
    drawLinks(style, scene),
    drawTrail(style, trail),
    drawMembers(style, scene),
    drawLogs(style, scene),
    drawBreaks(style, scene),
    "terminals" in scene
      ? [drawTerminals(style, scene), drawKeyList(style, scene)]
      : [!hides.includes("lock") && drawClients(style, scene), !hides.includes("keys") && drawKeys(style, scene)],
    trail?.numbers.map(({ n, isFailed, ...point }) =>
      drawNumber(style, n, point, isFailed ? style.danger : style.cause),
    ),
    incident ? drawIncident(style, scene, incident) : drawTokens(style, scene),
  ];
}

/** Where their words do not all fit, only the current step has them. */
function drawSteps(style: DrawStyle, kind: Chain["kind"] | undefined, steps: Head["steps"], room: number): Shapes {
  const current = steps.find(({ state }) => state !== "done") ?? steps.at(-1);
  const spanOf = (words: string): number => 26 + (words === "" ? 0 : widthOf(words, { size: 14 }) + 12);
  const hasAllWords = steps.reduce((sum, step) => sum + spanOf(step.text), 0) <= room;
  const y = -STEPS_HEIGHT / 2 - 2;
  let x = 0;
  return steps.map((step, i) => {
    const { state } = step;
    const words = hasAllWords || step === current ? step.text : "";
    const hue =
      state === "stuck" || state === "failed" ? style.danger : kind === "election" ? style.asking : style.cause;
    const left = x;
    x += spanOf(words);
    return [
      drawNumber(style, i + 1, { x: left + 11, y }, state === "to-come" ? style["ink-3"] : hue),
      text(words, left + 26, y, { size: 14, fill: step === current ? hue : style["ink-2"], room: room - left - 26 }),
    ];
  });
}
