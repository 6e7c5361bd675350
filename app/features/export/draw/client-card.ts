/** A lock client's card, for the images that do not show the whole stack. */
import { type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { centreOf } from "../../../views/picture/marks/geometry.ts";
import { type DrawStyle, HATCHING } from "../../../views/image/style.ts";
import { text, twoLines } from "../../../views/image/text.ts";

export interface CardFrame {
  /** Whether the client's claim to the lock is true. Undefined if it makes no claim. */
  readonly isTrue: boolean | undefined;
  readonly isDown: boolean;
  /** How much of the card is filled, from 0 to 1. */
  readonly level: number;
}

export interface CardDrawing extends CardFrame {
  readonly name: string;
  /** What the client believes. */
  readonly says: string;
  /** Whether that is so. */
  readonly verdict: string;
  /** The client's title, which stands beside its name. */
  readonly title: string;
  /** An author's label, which takes the title's place. */
  readonly label: string | undefined;
  readonly fault: string | null;
}

/** A card of this height has room for large text. */
const TALL = 125;
const INSET = 16;

const hueOf = (style: DrawStyle, { isTrue }: CardFrame): string =>
  isTrue === undefined ? style["ink-2"] : isTrue ? style.keeping : style.danger;

export function drawCardFrame(style: DrawStyle, card: CardFrame, box: Rect): Shapes {
  const isWrong = card.isTrue === false;
  const round = Math.min(12, box.height / 5);
  const height = box.height * card.level;
  const level = { ...box, y: box.y + box.height - height, height };
  const hasFlatTop = height > round && height < box.height - round;
  const claimed = card.isTrue === undefined ? null : stroke(hueOf(style, card), 2.5, isWrong && "7 5");
  return [
    rect(box, round, isWrong ? HATCHING : style.raised),
    height > 0 && rect(level, round, style["keeping-wash"]),
    hasFlatTop && rect({ ...level, height: height - round }, 0, style["keeping-wash"]),
    rect(
      box,
      round,
      "none",
      card.isDown ? stroke(style.danger, 2, "2 4") : (claimed ?? stroke(style["line-strong"], 1.4)),
    ),
  ];
}

/** The name and the facts stand above the belief. */
function drawCard(style: DrawStyle, card: CardDrawing, box: Rect): Shapes {
  const { says, verdict, title, label = title, fault } = card;
  const badge = { x: box.x + INSET, y: box.y + INSET - 3, width: 36, height: 36 };
  const middle = centreOf(badge).y;
  const factsX = badge.x + badge.width + 7;
  const factType = { size: 15, bold: true, room: box.x + box.width - factsX - 4 };
  const facts = fault === null ? [label] : [label, fault];
  const room = box.width - 2 * INSET;
  const below = badge.y + badge.height;
  const lineAt = (fraction: number): number => below + fraction * (box.y + box.height - below);
  return [
    drawCardFrame(style, card, box),
    drawBadge(style, card, badge),
    facts.map((fact, i) =>
      text(fact, factsX, middle + (factType.size + 2) * (i - (facts.length - 1) / 2), {
        ...factType,
        fill: i === 0 ? hueOf(style, card) : style.danger,
      }),
    ),
    text(says, badge.x, lineAt(0.3), { size: Math.min(29, box.width / 10), bold: true, fill: style.ink, room }),
    twoLines(verdict, badge.x, lineAt(0.7), {
      size: Math.min(18, 6 + box.width / 28),
      bold: true,
      fill: hueOf(style, card),
      room,
    }),
  ];
}

/** Where cards are stacked and low, the belief stands beside the name, and the facts are left out. */
export function drawCardOrRow(style: DrawStyle, card: CardDrawing, box: Rect): Shapes {
  if (box.height >= TALL) return drawCard(style, card, box);
  const { verdict, label } = card;
  const says = label ? `${label} · ${card.says}` : card.says;
  const side = Math.min(32, box.height - 8);
  const { y } = centreOf(box);
  const type = { bold: true, room: box.width - 62, size: Math.min(21, box.height * 0.38) };
  return [
    drawCardFrame(style, card, box),
    drawBadge(style, card, { x: box.x + 10, y: y - side / 2, width: side, height: side }),
    text(says, box.x + 52, y - (verdict === "" ? 0 : type.size / 2), { ...type, fill: style.ink }),
    text(verdict, box.x + 52, y + type.size * 0.7, { ...type, size: type.size * 0.68, fill: hueOf(style, card) }),
  ];
}

function drawBadge(style: DrawStyle, card: CardDrawing, box: Rect): Shapes {
  const { x, y } = centreOf(box);
  const claims = card.isTrue !== undefined;
  const type = { size: box.height * 0.6, bold: true, anchor: "middle", room: box.width - 4 } as const;
  return [
    rect(box, 8, claims ? hueOf(style, card) : style.sunk),
    text(card.name, x, y, { ...type, fill: claims ? style.raised : style.ink }),
  ];
}
