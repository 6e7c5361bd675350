/**
 * Each program's report card with its default settings. Searching them all takes minutes, so `scripts/report-cards.ts`
 * records them, and the tests search them again.
 */
import type { CardRow, Verdict } from "./report-card.ts";
import cards from "./report-cards.json" with { type: "json" };

export interface RecordedCard {
  /** For each row, the verdicts in the order of `PROPERTIES`. */
  readonly verdicts: Readonly<Record<CardRow, readonly Verdict[]>>;
  /** The same without fencing, if that changes any verdict. */
  readonly unfenced?: RecordedCard["verdicts"];
  /** For each violated cell, such as `pause overlap`, the setups that show it. */
  readonly violations: Readonly<Record<string, string>>;
  /** For each row with a known bug that the search does not reach, the id of its case. */
  readonly cases?: Readonly<Partial<Record<CardRow, string>>>;
  /** The rows in which a client ends with an exception that its program does not catch. */
  readonly throws?: readonly CardRow[];
}

/** By program id. */
export const RECORDED_CARDS = cards as Readonly<Record<string, RecordedCard>>;
