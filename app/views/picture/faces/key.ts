/** A key's card: its name and a remark, above its lease or its value. */
import type { KeyContent } from "../model/content.ts";
import type { Box } from "../marks/geometry.ts";
import {
  CARD_EDGE,
  type Face,
  type Figure,
  FOLLOWED_EDGE,
  type Mark,
  plate,
  type PlateLook,
  VACANT_EDGE,
} from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { LEADING, type Piece, placeIn, row, sign, words } from "../marks/pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Type } from "../marks/text-fit.ts";
import { leaseBar } from "./lease.ts";

export interface KeyFace extends Figure {
  readonly id: string;
  readonly key: KeyContent;
  readonly isMarked: boolean;
  readonly name: Figure;
  readonly facts: Face;
}

type Context = Pick<SceneContent, "view" | "language" | "ruler">;

const SIZES = {
  full: { top: 10.4, side: 15, bottom: 14.4, gap: 4.8, letter: 26, text: 15, seconds: 18, bar: 13 },
  tight: { top: 6.4, side: 9, bottom: 9, gap: 3.2, letter: 20, text: 13, seconds: 14, bar: 8 },
  low: { top: 3, side: 9, bottom: 7, gap: 2, letter: 20, text: 13, seconds: 13, bar: 6 },
};
type Sizes = (typeof SIZES)["full"];

const FULL_FROM = { width: 170, height: 88 };
const LOW_BELOW = 70;
/** The least size of a button. */
const TARGET = 24;
const OWN_NAME: Type = { size: 14, weight: 500 };
const ALARM: Type = { size: 13, weight: 650 };
/** The least gap between the texts at the two ends of a row. */
const APART = 6;
export const KEY_RADIUS = 13;

/** What is not a key, or no longer, has no solid edge. The bay gives the holder's key its edge. */
export function keyLook({ is, holds, isOrphan }: KeyContent): PlateLook {
  if (is === "deleted") return { fill: "danger-wash", edge: { paint: "danger", width: 2, style: "dotted" } };
  if (is === "lease") return { fill: "paper", edge: VACANT_EDGE };
  if (isOrphan) return { fill: "raised", edge: { paint: "danger", width: 2, style: "dashed" } };
  return { fill: "raised", edge: holds ? undefined : CARD_EDGE, shadow: "resting" };
}

interface Footer {
  readonly height: number;
  readonly marksIn: (box: Box) => readonly Mark[];
}

export function keyFace(context: Context, key: KeyContent, whole: Box, isMarked = false, footer?: Footer): KeyFace {
  const box = { ...whole, height: whole.height - (footer?.height ?? 0) };
  const { ruler } = context;
  const { is, id, letter, ownName } = key;
  const small = box.height < LOW_BELOW ? SIZES.low : SIZES.tight;
  const sizes = box.width >= FULL_FROM.width && box.height >= FULL_FROM.height ? SIZES.full : small;
  const width = box.width - 2 * sizes.side;
  const height = Math.max(TARGET, letter === "" ? sizes.letter : sizes.letter * LEADING);
  const top = { x: box.x + sizes.side, y: box.y + sizes.top, width, height };

  const gap = 0.2 * sizes.letter;
  const glyph = sign(is === "lease" ? "lease" : "key", sizes.letter, "ink");
  const owner = words(ruler, letter, { size: sizes.letter, weight: 700 }, "ink", { room: width - glyph.width - gap });
  const room = width - row(gap, glyph, owner).width - gap;
  // The sign gives way where that saves a short name from being cut.
  const excess = ruler.widthOf(ownName, OWN_NAME) - room;
  const hasGlyph = ownName === "" || excess <= 0 || excess > glyph.width;
  const own = words(ruler, ownName, OWN_NAME, "ink-2", { room: hasGlyph ? room : Infinity, isKey: true });
  const name = row(gap, hasGlyph && glyph, own, owner);

  const remark = remarkOf(context, key, { size: sizes.text }, width - name.width - APART);
  const path = [top.x - 2, top.x + name.width + 4].map((x, i) => ({ x, y: top.y + height * (0.7 - 0.4 * i) }));
  const strike: Mark[] = is === "deleted" ? [{ is: "line", path, paint: "danger", width: 2.5 }] : [];

  const y = top.y + height + sizes.gap;
  const below = { ...top, y, height: box.y + box.height - sizes.bottom - y };
  return {
    id,
    key,
    isMarked,
    box: whole,
    part: [is, letter || key.name],
    marks: [plate(whole, { radius: KEY_RADIUS, ...keyLook(key), ...(isMarked && { edge: FOLLOWED_EDGE }) })],
    name: { box: { ...top, width: Math.max(TARGET, name.width) }, marks: [...placeIn(name, top, "start"), ...strike] },
    facts: {
      marks: [
        ...placeIn(remark, top, "end"),
        ...lowerOf(context, key, sizes, below, remark.width > 0),
        ...(footer?.marksIn({ ...top, y: box.y + box.height, height: footer.height }) ?? []),
      ],
    },
  };
}

/** It stands beside the name. An orphan's number matters less than that it is one. */
function remarkOf({ ruler, language: { lang } }: Context, key: KeyContent, type: Type, room: number): Piece {
  const { orphaned, keyless } = PICTURE_MESSAGES[lang];
  if (key.isOrphan) return words(ruler, ruler.fit([...orphaned, ""], ALARM, room + 3), ALARM, "danger-ink");
  const wordings = key.is === "lease" ? keyless : key.remark;
  return words(ruler, ruler.fit([...wordings, ""], type, room), type, key.is === "deleted" ? "ink-2" : "ink-3");
}

function lowerOf(
  { ruler, language, view }: Context,
  key: KeyContent,
  sizes: Sizes,
  box: Box,
  hasRemark: boolean,
): readonly Mark[] {
  if (key.is === "deleted") {
    const alarm = { ...ALARM, size: sizes.text };
    const deleted = ruler.fit(PICTURE_MESSAGES[language.lang].deleted, alarm, box.width);
    return placeIn(words(ruler, deleted, alarm, "danger-ink"), box, "start");
  }
  const { value, lease, draining, holds } = key;
  if (value !== null && lease === null)
    return placeIn(words(ruler, value, { ...OWN_NAME, isMono: true }, "ink", { room: box.width }), box, "start");
  const type = { size: sizes.text };
  // On a narrow card, that a lease has no key matters more than its seconds, which its bar shows too.
  const wordings = key.is === "lease" && !hasRemark ? PICTURE_MESSAGES[language.lang].keyless : key.left;
  const text = ruler.fit(wordings, { size: 13 }, box.width);
  const left =
    draining === null || wordings !== key.left
      ? words(ruler, text, type, "ink-3")
      : words(ruler, text, { size: sizes.seconds, weight: 700 }, "ink");
  const labelRoom = box.width - APART - left.width - (sizes === SIZES.full ? 1.3 * sizes.text : 0);
  const label = row(
    0.3 * sizes.text,
    sizes === SIZES.full && sign("lease", sizes.text, "ink-2"),
    words(ruler, ruler.fit(key.timer, type, labelRoom), type, "ink-2"),
  );
  const hasLabel = lease !== null && label.width + APART + left.width <= box.width;
  const bar = { ...box, y: box.y + box.height - sizes.bar, height: sizes.bar };
  const line = { ...box, y: bar.y - sizes.gap - left.height, height: left.height };
  return [
    ...placeIn(hasLabel && label, line, "start"),
    ...placeIn(left, line, "end"),
    ...leaseBar(key, bar, view.at, holds),
  ];
}
