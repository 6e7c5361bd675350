/** The sizes of what stands around the picture, in pixels at a root font of 16 px. */
import { isAlwaysSide, PHONE_BELOW, type Room, snugHeight } from "../../../picture/scene/layout.ts";

export interface Measures {
  readonly kind: "roomy" | "low" | "tablet" | "small" | "phone";
  readonly margin: number;
  /** The height of the headline, and the sizes of its title and of the line under it. */
  readonly head: number;
  readonly title: number;
  readonly line: number;
  /** The most lines that the headline may have. */
  readonly lines: number;
  /** The most rows that the steps may take. */
  readonly stepRows: 1 | 2;
  /** What stands at the headline's right reaches down beside its second line. */
  readonly hasTallAside: boolean;
  readonly bar: number;
}

const WIDE = { lines: 2, stepRows: 2, hasTallAside: true } as const;
const SMALL = { kind: "small", margin: 16, title: 22, line: 15, lines: 2, stepRows: 1, hasTallAside: false } as const;

const MEASURES = {
  roomy: { ...WIDE, kind: "roomy", margin: 40, head: 88, title: 32, line: 17, bar: 80 },
  low: { ...WIDE, kind: "low", margin: 32, head: 73, title: 25, line: 16, bar: 55 },
  tablet: { ...SMALL, kind: "tablet", head: 84, title: 26, line: 16, stepRows: 2, bar: 112 },
  medium: { ...SMALL, head: 70, stepRows: 2, bar: 50 },
  small: { ...SMALL, head: 55, bar: 50 },
  short: { ...SMALL, head: 44, title: 17, line: 14, bar: 47 },
  phone: { ...SMALL, kind: "phone", margin: 12, head: 74, title: 20, line: 14, lines: 4, bar: 105 },
} as const satisfies Record<string, Measures>;

/** From this width, the code has a column beside the picture. */
export const CODE_BESIDE_FROM = 1322;
export const CODE_WIDTH = 340;
/** Under the picture, for the rim of the bay. */
export const CLEARANCE = 5;
const COMFORTABLE = 425;
const WITH_TERMINALS = 700;

export function measuresFor({ width, height }: Room): Measures {
  if (width < PHONE_BELOW) return MEASURES.phone;
  if (height < 400) return MEASURES.short;
  if (width < 720) return MEASURES.small;
  if (width < 960 && height >= 860) return MEASURES.tablet;
  if (width < 960 || height < 480) return MEASURES.medium;
  return height < 680 ? MEASURES.low : MEASURES.roomy;
}

/** The least height at which a picture of this width does not scroll, with its headline and its bar. */
export function heightAround(width: number, snugAt: (inner: number) => number): number {
  const { margin, head, bar } = measuresFor({ width, height: COMFORTABLE });
  const inner = width - 2 * margin;
  // Side by side, snug lanes are far lower than comfortable ones.
  return head + bar + CLEARANCE + Math.max(snugAt(inner), isAlwaysSide(inner) ? COMFORTABLE : 0);
}

/** The same for the whole stack. */
export function heightFor(width: number, members: number, hasTerminals = false): number {
  const height = heightAround(width, (inner) =>
    snugHeight(inner, { members, ...(hasTerminals && { terminals: "usual" }) }),
  );
  return hasTerminals ? Math.max(height, WITH_TERMINALS) : height;
}

export const inPixels = ({ width, height }: Room): Room => ({ width: width * 16, height: height * 16 });
