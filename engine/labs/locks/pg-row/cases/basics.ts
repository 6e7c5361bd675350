/** Cases for PostgreSQL's row lock: queueing, timeouts, a full pool, a deadlock, pauses and server failures. */
import { A, B, C, seconds, who } from "../../../cases/parts.ts";
import {
  A_HOLDS_B_WAITS,
  A_PAUSES,
  A_WRITES_LATE,
  pauseCases,
  psql,
  sessionCases,
  sqlCase,
  sqlLab,
} from "../../../cases/postgres.ts";
import type { LabCase } from "../../../case.ts";

const PUBLISHED = "pg-row-published";
const lockOf = (name: string): string => `SELECT name FROM jobs WHERE name = '${name}' FOR UPDATE`;

export const CASES: readonly LabCase[] = [
  sqlCase("pg-row-queue", sqlLab(PUBLISHED, [who(0), who(1), who(2)]), [], 20, [
    { type: "holders", clients: [A, B, C] },
    { type: "no-overlap" },
  ]),
  sqlCase("pg-row-nowait", sqlLab(PUBLISHED, [who(0), who(1, { options: { ifLocked: "NOWAIT" } }), who(2)]), [], 20, [
    {
      type: "variable",
      client: B,
      name: "told",
      value: 'could not obtain lock on row in relation "jobs"',
      within: [1, 1.1],
    },
    { type: "holders", clients: [A, C, B] },
  ]),
  sqlCase("pg-row-no-begin", sqlLab("pg-row-autocommit", [who(0), who(1)]), [], 8, [
    { type: "loses", client: A, within: [0, 0.1] },
    { type: "overlap", clients: [A, B], from: [1, 1.1], why: "released" },
  ]),
  sqlCase("pg-row-hangs", sqlLab(PUBLISHED, A_WRITES_LATE), A_PAUSES.slice(0, 1), 25, [
    { type: "never-believes", client: B },
    { type: "final-holder", client: A },
  ]),
  sqlCase(
    "pg-row-idle",
    sqlLab(PUBLISHED, [who(0, { work: seconds(10), writes: [seconds(9)] }), who(1)], { idleTimeout: seconds(5) }),
    [],
    12,
    [
      { type: "overlap", clients: [A, B], from: [5, 5.1], why: "session-ended" },
      { type: "lost-updates", count: 1 },
      {
        type: "variable",
        client: A,
        name: "told",
        value: "FATAL:  terminating connection due to idle-in-transaction timeout",
        within: [10, 10.1],
      },
    ],
  ),
  sqlCase(
    "pg-row-pool-full",
    sqlLab(PUBLISHED, [...A_HOLDS_B_WAITS, psql([2, "SELECT 1"])], { pool: "transaction", poolSize: 2 }),
    [],
    45,
    [{ type: "variable", client: C, name: "1", value: "1", within: [40, 40.2] }],
  ),
  sqlCase(
    "pg-row-deadlock",
    sqlLab(PUBLISHED, [
      psql(
        [0, "INSERT INTO jobs VALUES ('other')"],
        [1, `BEGIN; ${lockOf("job")}`],
        [3, lockOf("other")],
        [6, "ROLLBACK"],
      ),
      psql([2, `BEGIN; ${lockOf("other")}`], [3.5, lockOf("job")], [6, "COMMIT"]),
    ]),
    [],
    8,
    [
      { type: "variable", client: A, name: "3", value: "deadlock detected", within: [4, 4.1] },
      { type: "variable", client: B, name: "2", value: "job", within: [4, 4.1] },
      { type: "holders", clients: [A, B] },
    ],
  ),
  ...pauseCases("pg-row", "session-ended"),
  ...sessionCases("pg-row"),
];
