/** The annotation being edited, and the edits that keep it valid: captions stay in order, inside the story's span. */
import { ANNOTATION_LIMITS, type Caption, type TimedAnnotation } from "../../../engine/annotate.ts";

/** The id follows a caption when it is moved past another. */
export type DraftCaption = Caption & { readonly id: number };

export type Draft = Omit<TimedAnnotation, "captions"> & { readonly captions: readonly DraftCaption[] };

/** The editor places captions, the start and the end on whole milliseconds. */
export const STEP_SECONDS = 0.001;

const rounded = (seconds: number): number => Number(seconds.toFixed(3));

export function draftOf({ captions = [], ...annotation }: TimedAnnotation): Draft {
  return { ...annotation, captions: captions.map((caption, id) => ({ ...caption, id })) };
}

/** Leaves out empty fields, so that files stay short. */
export function annotationOf({ title, start, end, origin, captions, ...rest }: Draft): TimedAnnotation {
  return {
    ...(title ? { title } : {}),
    start,
    end,
    origin,
    captions: captions.map(({ at, heading, text, highlight, note, show }) => ({
      at,
      heading,
      ...Object.fromEntries(Object.entries({ text, highlight, note, show }).filter(([, value]) => value)),
    })),
    ...rest,
  };
}

export const isFull = ({ captions }: Draft): boolean => captions.length >= ANNOTATION_LIMITS.captions;

export function captionAt({ captions }: Draft, at: number): DraftCaption | undefined {
  return captions.find((caption) => Math.abs(caption.at - at) < STEP_SECONDS * 0.999);
}

export function withCaption(draft: Draft, caption: DraftCaption): Draft {
  const others = withoutCaption(draft, caption.id);
  const at = Math.min(draft.end, Math.max(draft.start, caption.at));
  const before = draft.captions.find(({ id }) => id === caption.id)?.at;
  const isMoved = before !== at;
  if (isFull(others) || (isMoved && captionAt(others, at) !== undefined)) return draft;
  const captions = [...others.captions, { ...caption, at }].toSorted((a, b) => a.at - b.at);
  // The poster follows the caption that has its moment.
  return { ...draft, captions, ...(before !== undefined && before === draft.poster && { poster: at }) };
}

export function withoutCaption(draft: Draft, id: number): Draft {
  return { ...draft, captions: draft.captions.filter((caption) => caption.id !== id) };
}

export type Edge = "start" | "end";

/**
 * The values that the start or the end may take without cutting off a caption.
 *
 * @param latest how far the run may be simulated
 */
export function rangeOf(
  { start, end, captions }: Draft,
  edge: Edge,
  latest: number,
): readonly [min: number, max: number] {
  return edge === "start"
    ? [0, Math.min(rounded(end - STEP_SECONDS), captions[0]?.at ?? end)]
    : [Math.max(rounded(start + STEP_SECONDS), captions.at(-1)?.at ?? start), latest];
}

export function withEdge({ poster, ...draft }: Draft, edge: Edge, seconds: number): Draft {
  const next = { ...draft, [edge]: seconds };
  return poster !== undefined && next.start <= poster && poster <= next.end ? { ...next, poster } : next;
}
