/** Places two clients, their notes and the lock's record in an exported image. */
import type { Rect } from "../../../shared/draw/svg.ts";
import { type RecordMoment, recordModelAt } from "../../../views/story/stage/record/record-model.ts";
import type { ImageFrame } from "../../../views/image/frame.ts";
import { linesOf } from "./record.ts";

export interface DetailPlaces {
  readonly record: Rect;
  readonly clients: readonly { readonly card: Rect; readonly notes: Rect }[];
}

const GAP = 12;
const RECORD_WIDTH = 256;
/** In a narrow image: the height of a line of the record, and that of a client's three lines of notes. */
const RECORD_LINE = 17;
const NOTES_HEIGHT = 52;
/** A client's notes have up to five lines in a wide image. */
const WIDE_NOTES_HEIGHT = 82;

/** A narrow image stacks all its parts, so it has to grow. */
export function withRoomForDetails(frame: ImageFrame, moment: RecordMoment): ImageFrame {
  const { height, inside, isNarrow } = frame;
  if (!isNarrow || moment.replay.closeUp === undefined) return frame;
  // A record has as many lines at every moment, and in both languages.
  const record = recordModelAt(moment, "en");
  const extra = 10 * Math.ceil((NOTES_HEIGHT + (record ? linesOf(record) * RECORD_LINE : 0)) / 10);
  return { ...frame, height: height + extra, inside: { ...inside, height: inside.height + extra } };
}

/** @param recordLines undefined if the run has no record */
export function placesOfDetails(box: Rect, isWide: boolean, recordLines: number | undefined): DetailPlaces {
  const split = (cell: Rect, notesHeight: number) => ({
    card: { ...cell, height: cell.height - notesHeight },
    notes: { ...cell, y: cell.y + cell.height - notesHeight + 2, height: notesHeight - 2 },
  });
  if (isWide) {
    const between = recordLines === undefined ? 2 * GAP : RECORD_WIDTH + 2 * GAP;
    const width = (box.width - between) / 2;
    return {
      record: { ...box, x: box.x + width + GAP, width: RECORD_WIDTH },
      clients: [0, 1].map((i) => split({ ...box, x: box.x + i * (width + between), width }, WIDE_NOTES_HEIGHT)),
    };
  }
  const record = { ...box, height: recordLines === undefined ? 0 : recordLines * RECORD_LINE + 8 };
  const top = record.height + (recordLines === undefined ? 0 : GAP / 2);
  const height = (box.height - top) / 2;
  return { record, clients: [0, 1].map((i) => split({ ...box, y: box.y + top + i * height, height }, NOTES_HEIGHT)) };
}
