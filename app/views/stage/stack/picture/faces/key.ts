/** A key's card: its name and its revision, above its lease or its value. */
import { STACK_MESSAGES } from "../../messages.ts";
import type { Box } from "../geometry.ts";
import { CARD_EDGE, type Edge, type Face, type Figure, FOLLOWED_EDGE, type Mark, plate } from "../marks.ts";
import { PICTURE_MESSAGES } from "../messages.ts";
import { LEADING, placeIn, row, sign, words } from "../pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import type { KeyContent } from "../store-content.ts";
import type { Type } from "../text-fit.ts";
import { leaseBar } from "./lease.ts";

export interface KeyFace extends Figure {
  readonly id: string;
  readonly key: KeyContent;
  readonly state: "usual" | "marked" | "deleted";
  readonly name: Figure;
  readonly facts: Face;
}

type Context = Pick<SceneContent, "view" | "language" | "ruler">;

const SIZES = {
  full: { top: 10.4, side: 15, bottom: 14.4, gap: 4.8, letter: 26, text: 15, seconds: 18, bar: 13 },
  tight: { top: 6.4, side: 9, bottom: 9, gap: 3.2, letter: 20, text: 13, seconds: 14, bar: 8 },
};
type Sizes = (typeof SIZES)["full"];

const FULL_FROM = { width: 170, height: 88 };
/** The least size of a button. */
const TARGET = 24;
const OWN_NAME: Type = { size: 14, weight: 500 };
/** The least gap between the texts at the two ends of a row. */
const APART = 6;
export const KEY_RADIUS = 13;

const EDGES: Readonly<Record<KeyFace["state"], Edge>> = {
  usual: CARD_EDGE,
  marked: FOLLOWED_EDGE,
  deleted: { paint: "danger", width: 2, inset: 1 },
};

export function keyFace(context: Context, key: KeyContent, box: Box, state: KeyFace["state"] = "usual"): KeyFace {
  const { ruler, language } = context;
  const { id, letter, ownName, revision, holds } = key;
  const sizes = box.width >= FULL_FROM.width && box.height >= FULL_FROM.height ? SIZES.full : SIZES.tight;
  const width = box.width - 2 * sizes.side;
  const height = Math.max(TARGET, letter === "" ? sizes.letter : sizes.letter * LEADING);
  const top = { x: box.x + sizes.side, y: box.y + sizes.top, width, height };

  const gap = 0.2 * sizes.letter;
  const glyph = sign("key", sizes.letter, "ink");
  const owner = words(ruler, letter, { size: sizes.letter, weight: 700 }, "ink", { room: width - glyph.width - gap });
  const room = width - row(gap, glyph, owner).width - gap;
  const name = row(gap, glyph, words(ruler, ownName, OWN_NAME, "ink-2", { room }), owner);

  const type = { size: sizes.text };
  const revisions = [
    STACK_MESSAGES[language.lang].revision(revision),
    PICTURE_MESSAGES[language.lang].shortRevision(revision),
    "",
  ];
  const shownRevision = words(ruler, ruler.fit(revisions, type, width - name.width - APART), type, "ink-3");

  const y = top.y + height + sizes.gap;
  const below = { ...top, y, height: box.y + box.height - sizes.bottom - y };
  // The bay has an edge of its own.
  const edge = holds && state === "usual" ? undefined : EDGES[state];
  return {
    id,
    key,
    state,
    box,
    part: ["key", letter || key.name],
    marks: [plate(box, { radius: KEY_RADIUS, fill: "raised", edge, shadow: "resting" })],
    name: { box: { ...top, width: Math.max(TARGET, name.width) }, marks: placeIn(name, top, "start") },
    // A deleted key is drawn as it was when the queue last changed, and its lease of that time is out of date.
    facts: {
      marks: [
        ...placeIn(shownRevision, top, "end"),
        ...(state === "deleted" ? [] : lowerOf(context, key, sizes, below)),
      ],
    },
  };
}

function lowerOf({ ruler, language, view }: Context, key: KeyContent, sizes: Sizes, box: Box): readonly Mark[] {
  const { value, lease, draining, holds } = key;
  if (value !== null && lease === null)
    return placeIn(words(ruler, value, { ...OWN_NAME, isMono: true }, "ink", { room: box.width }), box, "start");
  const type = { size: sizes.text };
  const text = ruler.fit(key.left, { size: 13 }, box.width);
  const left =
    draining === null
      ? words(ruler, text, type, "ink-3")
      : words(ruler, text, { size: sizes.seconds, weight: 700 }, "ink");
  const label = row(
    0.3 * sizes.text,
    sizes === SIZES.full && sign("lease", sizes.text, "ink-2"),
    words(ruler, STACK_MESSAGES[language.lang].lease, type, "ink-2"),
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
