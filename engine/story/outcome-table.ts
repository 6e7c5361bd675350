/** Fills in a table of outcomes. The run that is playing answers for itself, so its column follows a reader's fault. */
import { inMicros } from "../base/units.ts";
import { firstAt, holdsAt } from "./facts.ts";
import type { Replay } from "./replay.ts";
import { type Localized, type OutcomeAnswer, type OutcomeRow, outcomeRowsIn, type Staging } from "./story.ts";

export interface FilledTable {
  readonly columns: readonly string[];
  readonly rows: readonly FilledRow[];
}

interface FilledRow {
  readonly question: Localized;
  readonly cells: readonly Pick<OutcomeAnswer, "label" | "isBad">[];
}

const NO_ANSWER: FilledRow["cells"][number] = { label: ["–", "–"] };

/** Undefined if the run never reaches the question's moment, or has an outcome that the script does not name. */
export function answerIn({ when, answers }: OutcomeRow, replay: Replay): OutcomeAnswer | undefined {
  const at = typeof when === "number" ? inMicros(when) : firstAt(when, replay, 0);
  return at === null ? undefined : answers.find(({ fact }) => holdsAt(fact, replay, at));
}

/** It has no rows in a scene that shows the picture. */
export function filledTable(
  staging: Staging | undefined,
  index: number | null | undefined,
  replay: Replay,
): FilledTable {
  const columns = staging?.outcomes?.columns ?? [];
  const rows = outcomeRowsIn(staging, index).map((row): FilledRow => {
    const recorded = row.recorded.map((english) => row.answers.find(({ label }) => label[0] === english));
    const answers = recorded.length < columns.length ? [...recorded, answerIn(row, replay)] : recorded;
    return { question: row.question, cells: answers.map((answer) => answer ?? NO_ANSWER) };
  });
  return { columns, rows };
}
