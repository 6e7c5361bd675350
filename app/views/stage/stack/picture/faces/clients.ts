/** A lock's clients, under their heading. */
import type { Box } from "../geometry.ts";
import type { Face, Mark } from "../marks.ts";
import { PICTURE_MESSAGES } from "../messages.ts";
import { placeIn, row, words } from "../pieces.ts";
import { protectedResource, resourceContent } from "../resource.ts";
import { boxAt } from "../routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { type BracketFace, bracketFace } from "./bracket.ts";
import { type CardFace, cardFace } from "./card.ts";
import { headingOf, REMARK } from "./heading.ts";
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

const REMARKS_APART = 20;

export function clientsFace(scene: SceneContent): ClientsFace {
  const { layout, language, cards, tiles, hasControls } = scene;
  const { marks, rest } = headingOf(scene, PICTURE_MESSAGES[language.lang].clients, layout.heads.clients);
  return {
    marks: hasControls ? marks : [...marks, ...remarksOf(scene, rest)],
    menus: rest,
    solids: [...layout.cards, rest],
    bracket: bracketFace(scene),
    cards: cards.map((card, place) => cardFace(scene, card, boxAt(layout.cards, place))),
    tiles: tiles.length === 0 ? null : tilesFace(scene, boxAt(layout.cards, cards.length)),
  };
}

function remarksOf({ view, language: { lang }, ruler }: SceneContent, box: Box): readonly Mark[] {
  const resource = protectedResource(view);
  const { name = "", news, fencing = "", isDamaged } = resource === null ? {} : resourceContent(resource, lang);
  const state = row(
    ruler.widthOf(" ", REMARK),
    words(ruler, name, { ...REMARK, weight: 700 }, "ink"),
    words(ruler, news ?? fencing, REMARK, isDamaged ? "danger-ink" : "ink-3"),
  );
  const about = ruler.fit([PICTURE_MESSAGES[lang].anyServer, ""], REMARK, box.width - state.width - REMARKS_APART);
  return [...placeIn(words(ruler, about, REMARK, "ink-3"), box, "start"), ...placeIn(state, box, "end")];
}
