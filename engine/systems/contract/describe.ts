/** What travels, as a picture needs it: a kind for shape and colour, and a few named figures for the label. */
import type { Flight, FlightKind } from "../../trace/view.ts";

export type Described = Pick<Flight, "kind" | "term" | "entryTerms" | "entryCount" | "figures">;

/** Tells what the service of some system sends: over a connection, or to another member. */
export type DescribeData = (data: unknown) => Described;

/** One that carries no entries; of term 0 when it is of none. */
export function plain(kind: FlightKind, term: number, figures: Described["figures"]): Described {
  return { kind, term, entryTerms: [], entryCount: 0, figures };
}
