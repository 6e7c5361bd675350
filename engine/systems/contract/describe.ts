/** Describes a message for display: a kind that selects its shape and colour, and named fields for its label. */
import type { Flight, FlightKind } from "../../trace/view.ts";

export type Described = Pick<Flight, "kind" | "term" | "entryTerms" | "entryCount" | "figures">;

/** Describes a system's application message, sent over a connection or to another member. */
export type DescribeData = (data: unknown) => Described;

/** Describes a message without log entries. Pass term 0 if it has no term. */
export function plain(kind: FlightKind, term: number, figures: Described["figures"]): Described {
  return { kind, term, entryTerms: [], entryCount: 0, figures };
}
