/** The lines and the numbers of a cause's trail. */
import { clearSpot } from "../scene/clearing.ts";
import type { Box } from "../marks/geometry.ts";
import { blend, type Face, type Figure, HALO, type LineMark, type Paint } from "../marks/marks.ts";
import { coin, figure, type Piece, words } from "../marks/pieces.ts";
import { hasSmallDiscs } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Ruler } from "../marks/text-fit.ts";
import { type Strength, type Trail } from "../scene/trail-model.ts";

export interface TrailFace extends Face {
  /** Its chain's id. */
  readonly chain: number;
  readonly marks: readonly LineMark[];
}

export interface NumberFace extends Figure {
  readonly n: number;
}

const PAINTS: Readonly<Record<Strength, Paint>> = {
  past: blend("cause", "58%", "paper"),
  now: "cause",
  failed: "danger",
};
const NUMBER_WIDTH = 25;
const CHANNEL = { is: "line", paint: "paper", width: 9, isBlunt: true } as const;

export function trailFace({ layout }: SceneContent, { id, lines }: Trail): TrailFace {
  const width = hasSmallDiscs(layout) ? 3.5 : 4.5;
  const marks = lines.flatMap(({ path, arrows, strength, hasChannel }): LineMark[] => [
    ...(hasChannel ? [{ ...CHANNEL, path }] : []),
    { is: "line", path, arrows, width, paint: PAINTS[strength] },
  ]);
  return { chain: id, part: ["trail", ""], marks };
}

export function numberFaces(
  { ruler, layout, chain }: SceneContent,
  { numbers }: Trail,
  obstacles: readonly Box[],
): NumberFace[] {
  const taken = [...obstacles];
  return numbers.map(({ n, isFailed, ...centre }) => {
    const piece = numberPiece(ruler, n, isFailed ? "danger" : chain?.kind === "election" ? "asking" : "cause");
    const face = figure(piece, clearSpot(centre, piece, taken, layout) ?? centre, "middle");
    taken.push(face.box);
    return { n, ...face };
  });
}

export function numberPiece(ruler: Ruler, n: number, fill: "danger" | "asking" | "cause"): Piece {
  const digit = words(ruler, String(n), { size: 13, weight: 700 }, "on-strong");
  return coin(digit, NUMBER_WIDTH, { fill, edge: HALO });
}
