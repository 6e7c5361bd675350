/** Cases for PostgreSQL's advisory lock: connection pools, silent holders, pauses and server failures. */
import { A, at, B, C, LONG, N1, seconds, who } from "../../../cases/parts.ts";
import {
  A_HOLDS_B_WAITS,
  crashAt,
  cutOff,
  pauseCases,
  psql,
  sessionCases,
  sqlCase,
  sqlLab,
} from "../../../cases/postgres.ts";
import type { LabCase } from "../../../case.ts";

const [PUBLISHED, XACT, FIXED] = ["pg-advisory-published", "pg-advisory-xact", "pg-advisory-mended"] as const;
const TWO = [who(0), who(2)];
const IN_TURN: LabCase["expect"] = [
  { type: "believes", client: B, within: [6, 6.2] },
  { type: "no-overlap" },
  { type: "final-holder", client: null },
];
const STUCK: LabCase["expect"] = [
  { type: "never-believes", client: B },
  { type: "final-holder", client: A },
];

export const CASES: readonly LabCase[] = [
  sqlCase("pg-advisory-queue", sqlLab(PUBLISHED, [...TWO, who(3)]), [], 20, [
    ...IN_TURN,
    { type: "holders", clients: [A, B, C] },
  ]),
  sqlCase("pg-pool-shared", sqlLab(PUBLISHED, TWO, { pool: "transaction" }), [], 10, [
    { type: "overlap", clients: [A, B], from: [2, 2.1], to: [6, 6.1], why: "same-session" },
    { type: "lost-updates", count: 1 },
  ]),
  sqlCase(
    "pg-pool-leak",
    sqlLab(PUBLISHED, [who(0), who(8), psql([4, "BEGIN"], [10, "COMMIT"])], { pool: "transaction" }),
    [],
    20,
    [
      { type: "variable", client: A, name: "told", value: "you don't own a lock of type ExclusiveLock" },
      { type: "state", client: A, state: "done" },
      ...STUCK,
    ],
  ),
  sqlCase("pg-pool-xact", sqlLab(XACT, TWO, { pool: "transaction" }), [], 14, IN_TURN),
  sqlCase("pg-pool-session", sqlLab(PUBLISHED, TWO, { pool: "session" }), [crashAt(3, A)], 10, [
    { type: "believes", client: B, within: [3, 3.1] },
    { type: "no-overlap" },
  ]),
  sqlCase("pg-pool-no-reset", sqlLab(PUBLISHED, [...TWO, who(5)], { pool: "no-reset" }), [crashAt(3, A)], 20, [
    { type: "believes", client: C, within: [5, 5.1] },
    ...STUCK,
  ]),
  sqlCase("pg-advisory-cut-off", sqlLab(PUBLISHED, A_HOLDS_B_WAITS), [cutOff(2, A), crashAt(3, A)], 60, STUCK),
  sqlCase("pg-advisory-keepalives", sqlLab(PUBLISHED, A_HOLDS_B_WAITS, { keepalives: true }), [cutOff(2, A)], 15, [
    { type: "overlap", clients: [A, B], from: [8, 8.1], why: "session-ended" },
  ]),
  sqlCase("pg-advisory-cut-off-mended", sqlLab(FIXED, A_HOLDS_B_WAITS), [cutOff(2, A)], 15, [
    { type: "stops", client: A, within: [10, 10.1] },
    { type: "believes", client: B, within: [10, 10.2] },
    { type: "no-overlap" },
  ]),
  sqlCase(
    "pg-advisory-hangs",
    sqlLab(PUBLISHED, A_HOLDS_B_WAITS, { keepalives: true }),
    [at(2, { type: "pause", process: A })],
    30,
    STUCK,
  ),
  ...pauseCases("pg-advisory", "session-ended"),
  ...sessionCases("pg-advisory"),
  sqlCase(
    "pg-advisory-restart-mended",
    sqlLab(FIXED, [who(0, { ...LONG, writes: [seconds(5.5)] }), who(1, LONG)], { fenced: true }),
    [crashAt(3.5, N1), at(4, { type: "restart", process: N1 })],
    10,
    [
      { type: "overlap", clients: [A, B], from: [4, 4.7], to: [6, 6.2], why: "forgotten" },
      { type: "refused", client: A, count: 1 },
      { type: "lost-updates", count: 0 },
    ],
  ),
];
