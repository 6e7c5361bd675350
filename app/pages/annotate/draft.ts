/** The annotation being edited, and the edits that keep it valid: captions stay in order, inside the story's span. */
import { ANNOTATION_LIMITS, type Caption, type TimedAnnotation } from "../../../engine/api/annotate.ts";
import type { DraftText } from "../../shared/link/saved-drafts.ts";

/** What the author has typed in fields that did not accept it, by field or by labelled part. It is never published. */
export type Typed = Readonly<Record<string, string>>;

/** @param text undefined if the field has accepted its text */
export function withTyped(typed: Typed | undefined, field: string, text: string | undefined): Typed {
  const { [field]: _before, ...others } = typed ?? {};
  return text === undefined ? others : { ...others, [field]: text };
}

/** The id follows a caption when it is moved past another. */
export type DraftCaption = Caption & { readonly id: number; readonly typed?: Typed };

export type Draft = Omit<TimedAnnotation, "captions"> & {
  readonly captions: readonly DraftCaption[];
  readonly typed?: Typed;
};

/** The editor places captions, the start and the end on whole milliseconds. */
export const STEP_SECONDS = 0.001;

const rounded = (seconds: number): number => Number(seconds.toFixed(3));

export function draftOf({ captions = [], typed = [], ...annotation }: DraftText): Draft {
  const typedAt = (index: number): Pick<Draft, "typed"> => (typed[index] ? { typed: typed[index] } : {});
  return {
    ...annotation,
    ...typedAt(0),
    captions: captions.map((caption, id) => ({ ...caption, ...typedAt(id + 1), id })),
  };
}

/** The draft as it is saved. */
export function textOf(draft: Draft): DraftText {
  const typed = [draft, ...draft.captions].map((owner) => owner.typed ?? {});
  return { ...annotationOf(draft), ...(typed.some((fields) => Object.keys(fields).length > 0) && { typed }) };
}

/** Leaves out empty fields, so that files stay short. */
export function annotationOf({ title, start, end, origin, captions, typed: _typed, ...rest }: Draft): TimedAnnotation {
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
  // A drag replaces a time that was refused.
  const typed = isMoved && caption.typed && { typed: withTyped(caption.typed, "at", undefined) };
  const captions = [...others.captions, { ...caption, ...typed, at }].toSorted((a, b) => a.at - b.at);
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
  const next = { ...draft, [edge]: seconds, typed: withTyped(draft.typed, edge, undefined) };
  return poster !== undefined && next.start <= poster && poster <= next.end ? { ...next, poster } : next;
}
