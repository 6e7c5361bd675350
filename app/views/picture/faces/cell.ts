/** A log entry's cell: a verb and a name, on two lines or on one. */
import { currentStep } from "../model/chain.ts";
import type { CellContent } from "../model/content.ts";
import type { Box } from "../marks/geometry.ts";
import { CARD_EDGE, type Edge, type Figure, type Hatching, type Mark, type Paint, plate } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, coin, column, LEADING, type Piece, place, placeIn, row, sign, words } from "../marks/pieces.ts";
import { boxAt, laneAt, hasTermTags } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { SIZE_MIN, type Type } from "../marks/text-fit.ts";
import type { Tones } from "./tones.ts";

export interface CellFace extends Figure, Omit<CellContent, "verb" | "name" | "glyph"> {
  readonly term: number;
  /** Why its edge singles it out. */
  readonly ring: keyof typeof RINGS | undefined;
}

const RINGS = { cause: "cause", stuck: "danger", marked: "ink" } as const satisfies Record<string, Paint>;

const SMALL: Type = { size: 13, weight: 500 };
/** From this height, a cell has larger type. */
const LARGE_FROM = 58;
export const LOW_BELOW = 42;
const RADIUS = { twoLines: 10.4, oneLine: 5.6 };
/** What the texts leave free of a cell's width. */
const MARGINS = { verb: 3, name: 6, verbBesideName: 26, tabBesideName: 24 };
const ONE_LINE = { padding: 4.8, gap: 8 };
/** The gap between two lines, as a part of the cell's height. */
const LINE_GAP = 0.06;
/** A term's tab stands inside the cell. `margins` are its padding and the gap after it. */
const TAB = { padding: 3, radius: 4, margins: 9 };
/** A term's tag stands on the cell's upper edge. */
const TAG = { x: 4.8, y: -2.4, padding: 4.8 };
/** An entry that is not on disk. */
export const IN_MEMORY: Hatching = { paint: "line", width: 3, pitch: 8 };
const OUTCOME = { diameter: 14, glyph: 11.5, gap: 2 };

export function cellFace(scene: SceneContent, lane: number, cell: CellContent, tones: Tones): CellFace {
  const { layout, language, ruler } = scene;
  const first = scene.logs[lane]?.first ?? scene.first;
  const { id, index, term, namesTerm, isSolid, outcome, label } = cell;
  const box = boxAt(laneAt(layout, lane).cells, index - first);
  const ink = cell.isDimmed ? "ink-3" : tones.ink("term-ink");
  const ring = ringOf(scene, lane, cell);
  const isInMemory = cell.stage === "received";
  const hasTag = namesTerm && hasTermTags(layout);
  const tag = words(ruler, hasTag ? PICTURE_MESSAGES[language.lang].term(term) : "", SMALL, ink);
  const marks = [
    plate(box, {
      radius: layout.log.hasTwoLines ? RADIUS.twoLines : RADIUS.oneLine,
      ...(isInMemory && { hatching: IN_MEMORY }),
      fill: cell.isDimmed || isInMemory ? "paper" : isSolid || cell.isTinted ? tones.fill("term-wash") : "raised",
      edge: edgeOf(cell, ring) ?? (cell.isDimmed ? CARD_EDGE : isInMemory ? { paint: ink, width: 2 } : undefined),
    }),
    ...place(hasTag && badge(tag, { padding: TAG.padding, fill: "raised" }), { x: box.x + TAG.x, y: box.y + TAG.y }),
    ...(layout.log.hasTwoLines ? twoLines : oneLine)({ scene, cell, box, ink, hasTab: namesTerm && !hasTag }),
  ];
  return { id, index, term, namesTerm, isSolid, outcome, label, ring, box, marks };
}

function ringOf({ chain, members, model }: SceneContent, lane: number, { id, isSolid }: CellContent): CellFace["ring"] {
  if (model.marks.entry.has(id)) return "marked";
  if (members[lane]?.look === "isolated" && !isSolid) return "stuck";
  if (chain === null || (chain.entry?.id ?? chain.legs[0]?.entry) !== id) return undefined;
  const { state, name } = currentStep(chain) ?? {};
  return (state === "stuck" || state === "failed") && name !== "wakes" ? "stuck" : "cause";
}

function edgeOf({ isSolid, isTinted }: CellContent, ring: CellFace["ring"]): Edge | undefined {
  const width = isTinted ? 1 : 2;
  if (!isSolid) return { paint: ring === undefined ? "term-ink" : RINGS[ring], width, style: "dashed" };
  return ring && { paint: RINGS[ring], width: 3, inset: 2 };
}

/** The outcome has the first claim on a cell's room, then the name, the term's tab and the verb, and last the glyph. */
interface Lettering {
  readonly scene: SceneContent;
  readonly cell: CellContent;
  readonly box: Box;
  readonly ink: Paint;
  readonly hasTab: boolean;
}

/** The verb stands above the name. */
function twoLines(lettering: Lettering): readonly Mark[] {
  const { scene, cell, box } = lettering;
  const { ruler } = scene;
  const isLow = box.height < LOW_BELOW && cell.verb.length > 0;
  const leading = isLow ? 1 : LEADING;
  const wished: Type = isLow ? { size: 13, weight: 700 } : nameTypeOf(lettering, 17);
  const nameWidth = ruler.roomFor(cell.name, wished);

  // The outcome stands inside the cell, where it cannot be taken for a neighbour's. It ends the shorter line.
  const outcome = outcomeOf(cell);
  const taken = outcome ? OUTCOME.diameter + OUTCOME.gap : 0;
  const shortestVerb = cell.verb.at(-1) ?? "";
  const fitsAfterVerb = ruler.widthOf(shortestVerb, { ...SMALL, size: SIZE_MIN }) + OUTCOME.diameter <= box.width;
  const endsVerb = fitsAfterVerb && ruler.roomFor(shortestVerb, SMALL) < nameWidth;
  const width = box.width - (endsVerb ? 0 : taken);

  const tab = tabOf(lettering, width - nameWidth - MARGINS.tabBesideName);
  const verb = verbOf(lettering, box.width - MARGINS.verb - (endsVerb ? taken : 0), leading);
  const name = { wished, room: width - MARGINS.name - tab.width, leading };
  const subject = subjectOf(lettering, tab.piece, name, endsVerb ? null : outcome);
  return placeIn(column(isLow ? 0 : LINE_GAP * box.height, row(OUTCOME.gap, verb, endsVerb && outcome), subject), box);
}

/** The verb stands at the start of the line, and the name at its end. */
function oneLine(lettering: Lettering): readonly Mark[] {
  const { scene, cell, box, hasTab } = lettering;
  const { ruler } = scene;
  const wished = nameTypeOf(lettering, 14);
  const outcome = outcomeOf(cell);
  const width = box.width - (outcome ? OUTCOME.diameter + OUTCOME.gap : 0);
  const tab = tabOf(lettering, 0);
  const verb = verbOf(
    lettering,
    width - ruler.roomFor(cell.name, wished) - tab.width - MARGINS.verbBesideName,
    LEADING,
  );

  // An outcome or a tab may leave room for the whole name only without the verb.
  const lineRoom = width - MARGINS.name - tab.width;
  const besideVerb = lineRoom - verb.width - ONE_LINE.gap;
  const least = ruler.widthOf(cell.name, { ...wished, size: SIZE_MIN }) - 2;
  const isCrowded = (outcome !== null || hasTab) && besideVerb < least && least <= lineRoom;
  const name = { wished, room: isCrowded ? lineRoom : besideVerb, leading: LEADING };
  const inner = { ...box, x: box.x + ONE_LINE.padding, width: box.width - 2 * ONE_LINE.padding };
  return [
    ...placeIn(!isCrowded && verb, inner, "start"),
    ...placeIn(subjectOf(lettering, tab.piece, name, outcome), inner, "end"),
  ];
}

/** A client's letter has another size than a key's name. */
function nameTypeOf({ cell, box }: Lettering, letterSize: number): Type {
  if (cell.name.length > 2) return { size: 15, weight: 700 };
  return { size: box.height >= LARGE_FROM ? 22 : letterSize, weight: 700 };
}

/** The term's tab, and the width that it takes from its line. */
function tabOf({ scene, cell, ink, hasTab }: Lettering, room: number): { piece: Piece | null; width: number } {
  if (!hasTab) return { piece: null, width: 0 };
  const { ruler, language } = scene;
  const text = ruler.fit([PICTURE_MESSAGES[language.lang].term(cell.term), String(cell.term)], SMALL, room);
  const piece = badge(words(ruler, text, SMALL, "raised"), { padding: TAB.padding, radius: TAB.radius, fill: ink });
  return { piece, width: ruler.roomFor(text, SMALL) + TAB.margins };
}

/** The name with what stands beside it. */
function subjectOf(
  { scene: { ruler }, cell: { name, glyph }, ink }: Lettering,
  tab: Piece | null,
  { wished, room, leading }: { wished: Type; room: number; leading: number },
  outcome: Piece | null,
): Piece {
  const type = ruler.shrink(name, wished, room);
  const hasGlyph = glyph !== null && ruler.roomFor(name, wished) + wished.size + 2 <= room;
  return row(
    0.18 * type.size,
    tab,
    hasGlyph && sign(glyph, type.size, ink),
    words(ruler, name, type, ink, { room: room + 2, isKey: true, leading }),
    outcome,
  );
}

/** The verbs in a row of cells look alike, so the longest one decides their size, and the wording of those for leases. */
function verbOf({ scene: { ruler, language }, cell, box, ink }: Lettering, room: number, leading: number): Piece {
  const { revoke } = PICTURE_MESSAGES[language.lang].verbs;
  const longest = ruler.fit(revoke, SMALL, room);
  const wordings =
    cell.glyph === "lease" ? cell.verb.slice(Math.min(revoke.indexOf(longest), cell.verb.length - 1)) : cell.verb;
  const text = ruler.fit(wordings, SMALL, room);
  const shared = ruler.shrink(longest, { ...SMALL, size: box.height >= LARGE_FROM ? 15 : 13 }, room - 4);
  return words(ruler, text, ruler.shrink(text, shared, room), ink, { room: box.width, leading });
}

function outcomeOf({ outcome }: CellContent): Piece | null {
  const fill = outcome === "cross" ? "danger" : "term-ink";
  return outcome && coin(sign(outcome, OUTCOME.glyph, "raised"), OUTCOME.diameter, { fill });
}
