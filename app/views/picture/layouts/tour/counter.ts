/** The shared counter. Its number grows with its box, because it is the subject while the servers are hidden. */
import type { ResourceView } from "../../../../../engine/index.ts";
import { notePiece, say, typeOf } from "../folded/lettering.ts";
import { FOLDED_WORDS } from "../folded/messages.ts";
import { fateOf, resourceFrame } from "../folded/resource.ts";
import { type Box, clamp } from "../../marks/geometry.ts";
import type { Mark } from "../../marks/marks.ts";
import { column, type Piece, placeIn, row } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";

/** A lower box has its words beside the number. */
const STACKED_FROM = 100;

export function counterMarks(scene: SceneContent, resource: ResourceView, box: Box): Mark[] {
  const texts = (box.height >= STACKED_FROM ? stackedTexts : sideBySideTexts)(scene, resource, box);
  return [...resourceFrame(scene, resource, box, Math.min(28, box.height / 3)), ...placeIn(texts, box)];
}

function stackedTexts(scene: SceneContent, resource: ResourceView, { width, height }: Box): Piece {
  const size = clamp(Math.min(0.085 * width, 0.14 * height), 13, 34);
  const { title, news } = wordsOf(scene, resource, size, width - 12);
  return column(0, title, numberOf(scene, resource, Math.min(0.46 * height, 0.55 * width)), news);
}

function sideBySideTexts(scene: SceneContent, resource: ResourceView, { width, height }: Box): Piece {
  const size = clamp(Math.min(0.085 * width, 0.45 * height), 13, 19);
  const { title, news } = wordsOf(scene, resource, size, 0.7 * width - 12);
  return row(14, column(0, title, news), numberOf(scene, resource, Math.min(0.72 * height, 0.55 * width)));
}

function wordsOf(
  scene: SceneContent,
  resource: ResourceView,
  size: number,
  room: number,
): { title: Piece; news: Piece | null } {
  const fate = fateOf(scene, resource);
  return {
    title: say(scene, FOLDED_WORDS[scene.language.lang].counter, typeOf(size), "ink-2", room),
    news: fate ? notePiece(scene, fate, size, room) : null,
  };
}

function numberOf(scene: SceneContent, { counter }: ResourceView, size: number): Piece {
  return say(scene, [String(counter?.value ?? 0)], typeOf(size, 700), "ink");
}
