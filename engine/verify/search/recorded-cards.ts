/**
 * Each program's report card with its default settings. Searching them all takes minutes, so `scripts/report-cards.mjs`
 * records them, and the tests search them again.
 */
import type { CardRow, Verdict } from "./report-card.ts";
import cards from "./report-cards.json" with { type: "json" };

export interface RecordedCard {
  /** For each row, the verdicts in the order of `PROPERTIES`. */
  readonly verdicts: Readonly<Record<CardRow, readonly Verdict[]>>;
  /** For each violated cell, such as `pause overlap`, the setups that show it. */
  readonly violations: Readonly<Record<string, string>>;
}

/** By program id. */
export const RECORDED_CARDS = cards as Readonly<Record<string, RecordedCard>>;
