/** How a fault's tag looks, and the bar of a running fsync. `fault-tags.ts` finds their places. */
import type { RunningSync } from "../../../../engine/index.ts";
import { formatRoughSpan } from "../../../i18n/span.ts";
import { type Box, clamp } from "../marks/geometry.ts";
import { blend, type Edge, type Mark } from "../marks/marks.ts";
import { badge, type Piece, row, sign, words } from "../marks/pieces.ts";
import type { Ruler, Type } from "../marks/text-fit.ts";
import { FAULT_WORDS } from "../scene/fault-messages.ts";
import type { SceneContent } from "../scene-content.ts";

const TYPE: Type = { size: 13, weight: 600 };
/** Two rows of tags fit between the cards and the lanes. */
export const TAG_HEIGHT = 18;
const EDGE: Edge = { paint: "danger", width: 1.5 };

export const tagPiece = (ruler: Ruler, text: string): Piece =>
  badge(words(ruler, text, TYPE, "danger-ink"), { height: TAG_HEIGHT, padding: 6, fill: "paper", edge: EDGE });

export const rolePiece = (ruler: Ruler, text: string): Piece =>
  badge(words(ruler, text, TYPE, "ink-2"), {
    height: TAG_HEIGHT,
    padding: 6,
    fill: "paper",
    edge: { ...EDGE, paint: "line-strong" },
  });

/** Each wording as it reads now, and as it will at the end, so that the bar keeps its width. */
export function syncWordings(
  { language, clock }: SceneContent,
  { from, to, isSilent }: RunningSync,
): (readonly [string, string])[] {
  const messages = FAULT_WORDS[language.lang];
  const all = formatRoughSpan(language, to - from);
  const numberOf = (time: number): string =>
    to - from < 1e6 ? language.number(time / 1e3, 0) : language.number(Math.floor(time / 1e5) / 10, 1);
  const wordingsAt = (time: number): string[] => {
    const own = messages.sync(numberOf(time), all);
    return [...(isSilent ? messages.silent.map((remark) => `${own[0]} · ${remark}`) : []), ...own];
  };
  const last = wordingsAt(to - from);
  return wordingsAt(clamp(clock - from, 0, to - from)).map((text, i) => [text, last[i] ?? text]);
}

/** The bar fills in true time, behind its words. */
export function syncBar(
  { ruler, clock }: SceneContent,
  sync: RunningSync,
  [text, longest]: readonly [string, string],
): Piece {
  const contentOf = (own: string): Piece => row(3, sign("disk", 14, "danger-ink"), words(ruler, own, TYPE, "ink"));
  const look = { height: TAG_HEIGHT, padding: 6, edge: EDGE };
  const label = badge(contentOf(text), { ...look, widthMin: badge(contentOf(longest), look).width });
  const level = clamp((clock - sync.from) / (sync.to - sync.from), 0, 1);
  return {
    ...label,
    marksAt(corner, anchor) {
      const box = { ...corner, width: label.width, height: label.height };
      return [...fillingBar(box, level, sync), ...label.marksAt(corner, anchor)];
    },
  };
}

export const fillingBar = (box: Box, level: number, time: RunningSync | null): Mark[] => [
  { is: "plate", box, fill: "raised" },
  { is: "bar", box, level, draining: time, isFilling: true, paint: blend("danger", "32%", "raised"), track: "raised" },
];
