/** The sizes of what stands around the picture, in pixels at a root font of 16 px. */
import { layoutOf, PHONE_BELOW, type Room } from "../../../stage/stack/picture/layout.ts";

export interface Measures {
  readonly kind: "roomy" | "low" | "small" | "phone";
  readonly margin: number;
  /** The height of the headline, and the sizes of its title and of the line under it. */
  readonly head: number;
  readonly title: number;
  readonly line: number;
  /** The most lines that the headline may have. */
  readonly lines: number;
  /** What stands at the headline's right reaches down beside its second line. */
  readonly hasTallAside: boolean;
  readonly bar: number;
}

const WIDE = { lines: 2, hasTallAside: true };
const NARROW = { hasTallAside: false };

const MEASURES: Readonly<Record<Measures["kind"], Measures>> = {
  roomy: { ...WIDE, kind: "roomy", margin: 40, head: 88, title: 32, line: 17, bar: 80 },
  low: { ...WIDE, kind: "low", margin: 32, head: 66, title: 27, line: 16, bar: 62 },
  small: { ...NARROW, kind: "small", margin: 16, head: 55, title: 22, line: 15, lines: 2, bar: 50 },
  phone: { ...NARROW, kind: "phone", margin: 12, head: 74, title: 20, line: 14, lines: 4, bar: 105 },
};

/** From this width, the code has a column beside the picture. */
export const CODE_BESIDE_FROM = 1322;
export const CODE_WIDTH = 340;
/** Under the picture, for the rim of the bay. */
export const CLEARANCE = 5;
const COMFORTABLE = 440;
const WITH_TERMINALS = 700;

export function measuresFor({ width, height }: Room): Measures {
  if (width < PHONE_BELOW) return MEASURES.phone;
  if (width < 960 || height < 480) return MEASURES.small;
  return height < 680 ? MEASURES.low : MEASURES.roomy;
}

/** The least height at which a picture of this width does not scroll, with its headline and its bar. */
export function heightFor(width: number, members: number, hasTerminals = false): number {
  const { margin, head, bar } = measuresFor({ width, height: 0 });
  const counts = { members, clients: 3, keys: 3, ...(hasTerminals && { terminals: "usual" as const }) };
  const least = layoutOf({ width: width - 2 * margin, height: 0 }, counts);
  // Side by side, the least lanes are far lower than comfortable ones.
  const height = head + bar + CLEARANCE + (least.isSide ? Math.max(least.height, COMFORTABLE) : least.height);
  return hasTerminals ? Math.max(height, WITH_TERMINALS) : height;
}
