/** Cases for the PostgreSQL lock table: late releases, clock skew, lost commits, pauses and server failures. */
import { A, at, B, C, LONG, N1, N2, N3, seconds, who } from "../../../cases/parts.ts";
import { A_HOLDS_B_WAITS, crashAt, pauseCases, sqlCase, sqlLab } from "../../../cases/postgres.ts";
import type { LabCase } from "../../../case.ts";

const [PUBLISHED, FIXED] = ["pg-table-published", "pg-table-mended"] as const;
const SLOW_A = [who(0, { work: seconds(12) }), who(1), who(11)];
const B_IS_AHEAD = [at(2, { type: "clock", process: B, driftPpm: 0, jumpUs: seconds(60) })];
const A_KEEPS_IT: LabCase["expect"] = [
  { type: "never-believes", client: B },
  { type: "holders", clients: [A] },
  { type: "final-holder", client: A },
];
const LAST_COMMIT_LOST = [at(0.5, { type: "partition", groups: [[N1], [N2, N3]] }), crashAt(2.5, N1)];
const lagging = (synchronous: boolean) =>
  sqlLab(FIXED, [who(1, LONG), who(3, LONG)], { servers: 3, synchronous, fenced: true });

export const CASES: readonly LabCase[] = [
  sqlCase("pg-table-late", sqlLab(PUBLISHED, SLOW_A), [], 20, [
    { type: "overlap", clients: [A, B], from: [10, 10.6], why: "expired" },
    { type: "overlap", clients: [B, C], from: [12, 12.7], why: "deleted" },
  ]),
  sqlCase("pg-table-late-mended", sqlLab(FIXED, SLOW_A), [], 26, [
    { type: "no-overlap" },
    { type: "tokens-rise" },
    { type: "stops", client: A, within: [12, 12.1] },
  ]),
  sqlCase("pg-table-clock", sqlLab(PUBLISHED, A_HOLDS_B_WAITS), B_IS_AHEAD, 8, [
    { type: "overlap", clients: [A, B], from: [2, 2.6], why: "overwritten" },
  ]),
  sqlCase("pg-table-clock-mended", sqlLab(FIXED, A_HOLDS_B_WAITS), B_IS_AHEAD, 8, A_KEEPS_IT),
  sqlCase("pg-table-lost-commit", lagging(false), LAST_COMMIT_LOST, 10, [
    { type: "overlap", clients: [A, B], from: [4.5, 6], to: [7, 7.3], why: "forgotten" },
    { type: "same-token", clients: [A, B] },
  ]),
  sqlCase("pg-table-synchronous", lagging(true), LAST_COMMIT_LOST, 10, [
    { type: "no-overlap" },
    { type: "without-holder", within: [3.5, 5] },
  ]),
  ...pauseCases("pg-table", "expired"),
  sqlCase("pg-table-holder-dies", sqlLab(FIXED, A_HOLDS_B_WAITS), [crashAt(3, A)], 15, [
    { type: "believes", client: B, within: [10, 10.6] },
    { type: "no-overlap" },
  ]),
  sqlCase(
    "pg-table-failover",
    sqlLab(FIXED, A_HOLDS_B_WAITS, { servers: 3, synchronous: true }),
    [crashAt(9, N1)],
    25,
    A_KEEPS_IT,
  ),
  sqlCase(
    "pg-table-power-cut",
    sqlLab(FIXED, A_HOLDS_B_WAITS),
    [crashAt(9, N1), at(10, { type: "restart", process: N1 })],
    25,
    A_KEEPS_IT,
  ),
];
