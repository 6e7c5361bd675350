/** Draws the fork diagram: a card for the shared state, which splits into a card for each branch's outcome. */
import { type Both, both, type Micros } from "../../../engine/index.ts";
import type { ForkComparison } from "../../../engine/api/replay.ts";
import { circle, cross, path, type Rect, rect, type Shapes, stroke } from "../../shared/draw/svg.ts";
import { fileAt } from "../../views/story/stage/file-state.ts";
import type { DrawStyle } from "../../views/image/style.ts";
import { text } from "../../views/image/text.ts";
import { type BranchFact, factsOf } from "./facts.ts";
import { factsAt, type Difference } from "./difference.ts";
import { type BranchStrings, formatTime } from "./messages.ts";

export interface ForkDiagram {
  readonly fork: ForkComparison;
  readonly difference: Difference;
  readonly names: Both<string>;
  readonly strings: BranchStrings;
  /** The last instant at which nothing differs. */
  readonly sameUntil: Micros;
}

export const DIAGRAM_HEIGHT = 262;
const CARD_HEIGHT = 100;
/** Below this width, the card for the shared state is left out. */
export const WIDE_MIN = 620;

export function drawForkDiagram(style: DrawStyle, diagram: ForkDiagram, at: Micros, width: number): Shapes {
  const { fork, difference, names, strings } = diagram;
  const isWide = width >= WIDE_MIN;
  const x = isWide ? width * 0.6 : 76;
  const boxes = both([26, 158], (y) => ({ x, y, width: width - x - 2, height: CARD_HEIGHT }));
  const shared = { x: 2, y: 92, width: width * 0.3, height: CARD_HEIGHT };
  const ring = { x: isWide ? width * 0.41 : 10, y: shared.y + CARD_HEIGHT / 2 };
  const states = both(names, (_, side) => factsAt(fork, side, at, difference.about, strings));
  const hasAnomaly = both(states, (all) => all.some(({ isAnomaly }) => isAnomaly));
  return [
    isWide && drawShared(style, diagram, shared, ring.x),
    both(boxes, (box, side) => {
      const color = hasAnomaly[side] ? style.danger : hasAnomaly.includes(true) ? style.keeping : style["ink-2"];
      const write = difference.write?.[side];
      const isFenced = write?.fate === "refused";
      const [y, curve] = [box.y + CARD_HEIGHT / 2, Math.min(36, (x - ring.x) / 3)];
      const seen = write && fileAt(fork.replays[side], write.at).last?.token;
      return [
        path(
          `M${ring.x} ${ring.y}C${ring.x + curve} ${ring.y} ${ring.x + curve / 2} ${y} ${ring.x + 2 * curve} ${y}H${x - (isFenced ? 20 : 0)}`,
          stroke(isFenced ? style["ink-2"] : color, 2.2),
        ),
        isFenced && path(`M${x - 13} ${box.y}v${CARD_HEIGHT}`, stroke(style.keeping, 4, "12 5.6")),
        isFenced &&
          at >= write.at &&
          drawRejectedWrite(
            style,
            x - 20,
            y,
            side === 0 ? -1 : 1,
            isWide ? strings.hasSeen(write.token ?? "", seen ?? "") : "",
          ),
        drawCard(style, names[side], states[side], box, color),
      ];
    }),
    circle(ring.x, ring.y, 7, style.paper, stroke(style.ink, 2.5)),
  ];
}

function drawShared(style: DrawStyle, diagram: ForkDiagram, box: Rect, ringX: number): Shapes {
  const { fork, difference, strings, sameUntil } = diagram;
  const [write] = difference.write ?? [];
  const sentAt = fork.replays[0].messages.findLast(({ from, at }) => from === write?.client && at < write.at)?.at;
  const writer = sentAt === undefined ? [] : factsOf(fork, 0, sentAt, strings).filter(({ id }) => id === write?.client);
  const [right, y] = [box.x + box.width, box.y + box.height / 2];
  const middle = (right + ringX) / 2 - 3;
  return [
    path(`M${right} ${y}H${ringX}`, stroke(style["ink-2"], 2.2)),
    drawCard(
      style,
      strings.until(formatTime(strings, sameUntil)),
      writer.length > 0 ? writer : factsAt(fork, 0, sameUntil, difference.about, strings),
      box,
      style.mark,
    ),
    write && [
      rect({ x: middle - 15, y: y - 10, width: 30, height: 20 }, 3, style.accent),
      path(`M${middle - 12} ${y - 7}l12 9 12-9`, stroke(style.paper, 2)),
      text(strings.stage.token(write.token ?? ""), middle, y + 22, {
        size: 12,
        bold: true,
        fill: style.accent,
        anchor: "middle",
        room: ringX - right - 8,
      }),
    ],
  ];
}

/** @param away 1 for downwards */
function drawRejectedWrite(style: DrawStyle, x: number, y: number, away: number, answer: string): Shapes {
  const at = { x: x - 34, y: y + 36 * away };
  return [
    path(`M${x} ${y}Q${x - 4} ${at.y} ${at.x + 14} ${at.y}`, stroke(style["ink-2"], 1.6, "4 3")),
    rect({ x: at.x - 14, y: at.y - 10, width: 28, height: 20 }, 3, style.raised, stroke(style.accent, 2)),
    cross(at.x, at.y, 4.5, style.danger),
    text(answer, at.x - 22, at.y, { size: 14, fill: style["ink-2"], anchor: "end" }),
  ];
}

/** Draws the first fact in large type, and the others on one line each. */
function drawCard(
  style: DrawStyle,
  title: string,
  [first, ...others]: readonly BranchFact[],
  box: Rect,
  color: string,
): Shapes {
  const small = { size: 13, fill: style["ink-2"], room: box.width - 28 };
  const lines = [
    ...(first?.remark ? [{ text: first.remark, fill: color, bold: true }] : []),
    ...others.map((fact) => ({ text: `${fact.name}: ${fact.is}`, fill: fact.isAnomaly ? style.danger : small.fill })),
  ].slice(0, 2);
  const [x, y] = [box.x + 16, box.y + 36 - 9.5 * lines.length];
  return [
    text(title, box.x, box.y - 13, { size: 15, bold: true, fill: style.ink, room: box.width }),
    rect(box, 10, style.raised, stroke(color, 2)),
    text(first?.name ?? "", x, y, small),
    text(first?.is ?? "", x, y + 23, { ...small, size: 22, bold: true, fill: style.ink }),
    lines.map(({ text: content, ...type }, i) => text(content, x, y + 47 + 18 * i, { ...small, ...type })),
  ];
}
