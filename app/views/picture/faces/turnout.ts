/** While a voter is missing: a dot for each voter, a bar after the majority, and the count in words. */
import type { Turnout } from "../../../../engine/index.ts";
import { type Mark, plate } from "../marks/marks.ts";
import { type Piece, row, words } from "../marks/pieces.ts";
import type { Type } from "../marks/text-fit.ts";
import { FAULT_WORDS } from "../scene/fault-messages.ts";
import type { Moment } from "../scene/moment.ts";

const TYPE: Type = { size: 13, weight: 650 };
const DOT = { side: 10, pitch: 12 };
const BAR = { width: 1.5, height: 16, room: 4 };
const GAP = 6;

export function voterDots(has: number, voters: number, needs: number): Piece {
  const startOf = (i: number): number => i * DOT.pitch + (i >= needs ? BAR.room : 0);
  return {
    width: startOf(voters),
    height: BAR.height,
    marksAt: ({ x, y }) => [
      ...Array.from({ length: voters }, (_, i): Mark => {
        const box = { x: x + startOf(i), y: y + (BAR.height - DOT.side) / 2, width: DOT.side, height: DOT.side };
        return plate(box, i < has ? { fill: "ink" } : { edge: { paint: "danger", width: 2 } });
      }),
      plate({ x: x + needs * DOT.pitch, y, width: BAR.width, height: BAR.height }, { fill: "ink" }),
    ],
  };
}

export function turnoutWordings(
  { view, model, language }: Moment,
  { answering, voters, needs, hasLate }: Turnout,
): string[] {
  const { counted, inTime, eachOther, turnout } = FAULT_WORDS[language.lang];
  const who = counted[model.lanes.counted ?? "voters"][voters === 1 ? "one" : "many"];
  // Beside a leader that has lost its quorum, a majority that answers must not seem to answer that leader.
  const isLeaderless = view.status.leader === null && answering.length >= Math.max(2, needs);
  return turnout(answering.length, voters, needs, who, hasLate ? inTime : isLeaderless ? eachOther : "");
}

/** Null if not even the dots have room. */
export function turnoutPiece(moment: Moment, turnout: Turnout, room: number): Piece | null {
  const { answering, voters, needs } = turnout;
  const dots = voterDots(answering.length, voters, needs);
  const text = moment.ruler.fit([...turnoutWordings(moment, turnout), ""], TYPE, room - dots.width - GAP);
  const paint = answering.length < needs ? "danger-ink" : "ink";
  return dots.width > room ? null : row(GAP, dots, words(moment.ruler, text, TYPE, paint));
}
