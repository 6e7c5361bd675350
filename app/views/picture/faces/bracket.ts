/** The bracket that joins the cards of the clients that all claim the lock. */
import { centreOf, rounded } from "../marks/geometry.ts";
import type { Face, Figure, LineMark } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, figure, row, sign, words } from "../marks/pieces.ts";
import { boxAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";

/** Its own marks are the arms, one from each card to the label. */
export interface BracketFace extends Face {
  readonly label: Figure;
}

const DROP_MAX = 48;
const ROOMY_FROM_GUTTER = 58;
const EDGE = { paint: "danger", width: 2 } as const;

export function bracketFace({ view, cards, layout, language, ruler, cover }: SceneContent): BracketFace | null {
  if (cover !== null || cards.every(({ card }) => card.isTrue !== false)) return null;
  const believers = cards.flatMap(({ hasPadlock }, place) => (hasPadlock ? boxAt(layout.cards, place) : []));
  const [first] = believers;
  const last = believers.at(-1);
  if (first === undefined || last === undefined || first === last) return null;
  const top = first.y + first.height;
  const y = top + Math.min(DROP_MAX, layout.gutter - 10);
  const middle = { x: (centreOf(first).x + centreOf(last).x) / 2, y };
  const arms = believers.map(centreOf).map(
    ({ x }): LineMark => ({
      is: "line",
      path: rounded([{ x, y: top }, { x, y }, middle], 14),
      paint: "danger",
      width: 4,
    }),
  );
  const [size, height] = layout.gutter >= ROOMY_FROM_GUTTER ? [16, 32] : [13, 20.8];
  const content = row(
    0.25 * size,
    sign("lock", size, "danger-ink"),
    words(
      ruler,
      PICTURE_MESSAGES[language.lang][view.lab?.goal === "lead" ? "oneJob" : "oneLock"],
      { size, weight: 650 },
      "danger-ink",
    ),
  );
  const padding = [0.45 * size + EDGE.width, 0.6 * size + EDGE.width] as const;
  const label = figure(badge(content, { height, padding, fill: "raised", edge: EDGE }), middle, "middle");
  return { part: ["bracket", ""], marks: arms, label };
}
