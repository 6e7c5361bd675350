/** A lock's clients, under their heading. */
import type { Box } from "../marks/geometry.ts";
import type { Face } from "../marks/marks.ts";
import { boxAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { type BracketFace, bracketFace } from "./bracket.ts";
import { type CardFace, cardFace } from "./card.ts";
import type { ClientsHead } from "./clients-head.ts";
import { type TilesFace, tilesFace } from "./tiles.ts";

/** Its own marks are the heading's. */
export interface ClientsFace extends Face {
  /** A live run has its menus here, in place of the remarks. */
  readonly menus: Box;
  /** The boxes that nothing may cover. */
  readonly solids: readonly Box[];
  readonly bracket: BracketFace | null;
  readonly cards: readonly CardFace[];
  readonly tiles: TilesFace | null;
}

export function clientsFace(scene: SceneContent, { heading, lockMenu, remark, chip }: ClientsHead): ClientsFace {
  const { layout, cards, tiles, hops, hasControls } = scene;
  const bracket = bracketFace(scene);
  // A write to the counter starts on its card, so then only the buttons for stepping are kept free.
  const isWriting = hops.some(({ kind }) => kind === "update");
  return {
    marks: (hasControls ? [heading] : [heading, remark, chip]).flatMap((face) => face?.marks ?? []),
    menus: heading.rest,
    solids: [
      ...layout.cards.map((box) =>
        isWriting ? { ...box, y: box.y + box.height - layout.footer, height: layout.footer } : box,
      ),
      lockMenu,
      ...[remark, chip, bracket?.label].flatMap((face) => face?.box ?? []),
    ],
    bracket,
    cards: cards.map((card, place) => cardFace(scene, card, boxAt(layout.cards, place))),
    tiles: tiles.length === 0 ? null : tilesFace(scene, boxAt(layout.cards, cards.length)),
  };
}
