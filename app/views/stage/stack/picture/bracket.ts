/** The bracket that joins the cards of the clients that all claim the lock. */
import { type Box, centreOf, type Path, rounded } from "./geometry.ts";
import { boxAt } from "./routes.ts";
import type { Scene } from "./scene.ts";

interface BracketFace {
  /** One from each card to the label. */
  readonly arms: readonly Path[];
  readonly label: Box;
  readonly isRoomy: boolean;
}

/** The label's width in Chinese, where it is the widest. */
const LABEL_EMS = 7.6;

export function bracketOf({ cards, layout, isRaftCovered }: Scene): BracketFace | null {
  if (isRaftCovered || cards.every(({ card }) => card.isTrue !== false)) return null;
  const believers = cards.flatMap(({ hasPadlock }, place) => (hasPadlock ? boxAt(layout.cards, place) : []));
  const [first] = believers;
  const last = believers.at(-1);
  if (first === undefined || last === undefined || first === last) return null;
  const top = first.y + first.height;
  const y = top + Math.min(48, layout.gutter - 10);
  const middle = { x: (centreOf(first).x + centreOf(last).x) / 2, y };
  const arms = believers.map(centreOf).map(({ x }) => rounded([{ x, y: top }, { x, y }, middle], 14));
  const isRoomy = layout.gutter >= 58;
  const width = LABEL_EMS * (isRoomy ? 16 : 13);
  const height = isRoomy ? 32 : 21;
  return { arms, isRoomy, label: { x: middle.x - width / 2, y: y - height / 2, width, height } };
}
