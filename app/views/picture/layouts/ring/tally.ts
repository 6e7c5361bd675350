/** The Raft page's tally as a face, so that an image has it too: one slot for each voter, and the reasons that fit. */
import { majority } from "../../../../../engine/index.ts";
import type { Labels } from "../../../../shared/link/labels.ts";
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import { explainVotes, named, resultText, slotsOf } from "../../../stage/raft/tally.ts";
import type { Box } from "../../marks/geometry.ts";
import type { GlyphName } from "../../marks/glyphs.ts";
import { CARD_EDGE, type Figure, type Mark, type Paint, plate, type PlateLook } from "../../marks/marks.ts";
import type { Moment } from "../../scene/moment.ts";
import { type Piece, place, placeIn, row, sign, words } from "../../marks/pieces.ts";
import type { Type } from "../../marks/text-fit.ts";
import { type Election, votesFor } from "./lesson-election.ts";
import { TALLY_HEIGHT } from "./lesson-layout.ts";

export interface TallyFace extends Figure {
  /** The accessible name. */
  readonly label: string;
}

interface TallyOptions {
  readonly labels: Labels;
  /** Whether it says and marks how many votes are needed. */
  readonly hasMajority: boolean;
}

type Slot = ReturnType<typeof slotsOf>[number];

interface SlotLook extends PlateLook {
  readonly ink: Paint;
  readonly glyph?: GlyphName;
}

const HEADING: Type = { size: 14, weight: 700 };
const SMALL: Type = { size: 13 };
const NAME: Type = { size: 13, weight: 650 };
const PADDING = 9;
const SLOT = { y: 25, height: 22, gap: 4, radius: 6, glyph: 11, glyphFrom: 36 };
const CAPTION_HEIGHT = 17;
const REASON = { gap: 3, linesMost: 3 };

const GRANTED: SlotLook = { fill: "asking", ink: "on-strong", glyph: "tick" };
const AWAITED: SlotLook = { fill: "asking-wash", ink: "ink", edge: { paint: "asking", width: 1, style: "dashed" } };
const REFUSED: SlotLook = { fill: "raised", ink: "danger-ink", edge: { paint: "danger", width: 1.5 }, glyph: "cross" };
const SILENT: SlotLook = { fill: "raised", ink: "ink-2", edge: { paint: "line-strong", width: 1, style: "dashed" } };
const LOOKS: Readonly<Record<Slot["state"], SlotLook>> = {
  self: GRANTED,
  granted: GRANTED,
  saving: AWAITED,
  "in-flight": AWAITED,
  denied: REFUSED,
  ignored: REFUSED,
  "no-reply": SILENT,
  unasked: SILENT,
};

/** Null if the room is too low, or the configuration is joint: one row of slots cannot show two majorities. */
export function tallyFace(moment: Moment, election: Election, room: Box, options: TallyOptions): TallyFace | null {
  const { labels, hasMajority } = options;
  const { view, ruler, language } = moment;
  const [shown] = election.rivals;
  const [voters, outgoing] = shown.halves;
  if (room.height < TALLY_HEIGHT || voters === undefined || outgoing !== undefined) return null;
  const messages = RAFT_MESSAGES[language.lang];
  const inner = { ...room, x: room.x + PADDING, width: room.width - 2 * PADDING };
  const slots = slotsOf(shown, voters, election.traffic);
  const pitch = (inner.width + SLOT.gap) / slots.length;
  const boxes = slots.map(
    (_, i): Box => ({ x: inner.x + i * pitch, y: room.y + SLOT.y, width: pitch - SLOT.gap, height: SLOT.height }),
  );

  const title = messages.votesFor(named(labels, shown.candidate), shown.term, shown.pre);
  const count = messages.count(...votesFor(shown, election.traffic));
  const result = `· ${resultText(shown, 0, language.lang, view.members.get(shown.candidate))}`;
  const counted = words(ruler, count, HEADING, "asking");
  const heading = words(ruler, title, HEADING, "ink", { room: inner.width - counted.width - 6 });
  const resultRoom = inner.width - heading.width - counted.width - 12;
  const ending = row(
    4,
    counted,
    words(ruler, ruler.fit([hasMajority ? result : "", ""], SMALL, resultRoom), SMALL, "ink-2"),
  );
  const head = { ...inner, y: room.y + 3, height: SLOT.y - 4 };

  const sentences = explainVotes(language, shown, election.traffic, labels).map((sentence) =>
    words(ruler, sentence, SMALL, "ink", { room: inner.width, lines: REASON.linesMost }),
  );
  const captions = slots.map(({ state }) => messages.slot[state]);
  const spare = room.height - TALLY_HEIGHT;
  // A reason says more than the captions, so the first one has the first claim on the room.
  const hasCaptions =
    captions.every((caption) => ruler.roomFor(caption, SMALL) <= pitch - 2) &&
    CAPTION_HEIGHT + (sentences[0]?.height ?? 0) <= spare;
  const reasonsTop = room.y + TALLY_HEIGHT - REASON.gap + (hasCaptions ? CAPTION_HEIGHT : 0);
  const reasons = stacked(sentences, { ...inner, y: reasonsTop, height: room.y + room.height - reasonsTop - 4 });

  const box = { ...room, height: reasons.end + 4 - room.y };
  const line = { x: inner.x + majority(slots.length) * pitch - SLOT.gap / 2 - 1, y: room.y + SLOT.y - 2 };
  return {
    part: ["tally", shown.candidate],
    label: messages.votes,
    box,
    marks: [
      plate(box, { radius: 12, fill: "raised", edge: CARD_EDGE }),
      ...placeIn(heading, head, "start"),
      ...placeIn(ending, head, "end"),
      ...boxes.flatMap((slotBox, i) => slotMarks(moment, slots[i] as Slot, slotBox, hasCaptions ? captions[i] : "")),
      ...(hasMajority ? [plate({ ...line, width: 2, height: SLOT.height + 4 }, { fill: "ink" })] : []),
      ...reasons.marks,
    ],
  };
}

function slotMarks({ ruler }: Moment, { id, state }: Slot, box: Box, caption = ""): Mark[] {
  const { ink, glyph, ...look } = LOOKS[state];
  const hasGlyph = glyph !== undefined && box.width >= SLOT.glyphFrom;
  const under = { ...box, y: box.y + box.height + 1, height: CAPTION_HEIGHT };
  return [
    plate(box, { ...look, radius: SLOT.radius }),
    ...placeIn(row(2, hasGlyph && sign(glyph, SLOT.glyph, ink), words(ruler, id, NAME, ink)), box),
    ...placeIn(words(ruler, caption, SMALL, "ink-2"), under),
  ];
}

/** As many of the pieces as fit whole, one under another. */
function stacked(pieces: readonly Piece[], box: Box): { readonly marks: readonly Mark[]; readonly end: number } {
  const marks: Mark[] = [];
  let end = box.y;
  for (const piece of pieces) {
    if (end + piece.height > box.y + box.height) break;
    marks.push(...place(piece, { x: box.x, y: end + piece.height / 2 }));
    end += piece.height + REASON.gap;
  }
  return { marks, end };
}
