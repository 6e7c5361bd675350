import type { Micros } from "../../../../engine/index.ts";
import type { Span } from "../../../../engine/replay.ts";

export interface Band extends Span {
  readonly kind:
    | "holds"
    | "wrong"
    | "unaware"
    | "woken"
    | "waits"
    | "frozen"
    | "leads"
    | "asks"
    | "down"
    | "split"
    | "value"
    | "stored"
    | "written"
    | "lost"
    | "refused";
  readonly label: string;
  /** How far the truth fills it. */
  readonly level?: (at: Micros) => number;
}

export interface Lane {
  readonly name: string;
  readonly bands: readonly Band[];
  /** It is what the story is about. */
  readonly main: boolean;
  /** One of a crowd: there is no room for words. */
  readonly thin?: boolean;
}
