/** Cases for PostgreSQL's version column: conflicts, lost responses, pauses and server failures. */
import { A, at, B, N1, seconds, who } from "../../../cases/parts.ts";
import { lostAnswer } from "../../../cases/plots.ts";
import { crashAt, sqlCase, sqlLab } from "../../../cases/postgres.ts";
import type { LabCase } from "../../../case.ts";

const PUBLISHED = "pg-version-published";
const working = (span: number) => [who(0, { work: seconds(span) }), who(1, { work: seconds(span) })];
const endsWith = (client: typeof A, value: number): LabCase["expect"] => [
  { type: "state", client, state: "done" },
  { type: "variable", client, name: "value", value: String(value) },
];
const BOTH_COUNT = [...endsWith(A, 1), ...endsWith(B, 2)];

export const CASES: readonly LabCase[] = [
  sqlCase("pg-version-none", sqlLab("pg-version-unchecked", working(3)), [], 6, [...endsWith(A, 1), ...endsWith(B, 1)]),
  sqlCase("pg-version-conflict", sqlLab(PUBLISHED, working(3)), [], 9, [
    ...BOTH_COUNT,
    { type: "variable", client: B, name: "attempts", value: "2" },
  ]),
  sqlCase("pg-version-lost-reply", sqlLab(PUBLISHED, [who(0)]), [lostAnswer("UPDATE")], 8, endsWith(A, 2)),
  sqlCase(
    "pg-version-lost-reply-mended",
    sqlLab("pg-version-mended", [who(0)]),
    [lostAnswer("COMMIT")],
    8,
    endsWith(A, 1),
  ),
  sqlCase(
    "pg-version-pause",
    sqlLab(PUBLISHED, working(3)),
    [at(1.9, { type: "pause", process: A }), at(20, { type: "resume", process: A })],
    25,
    [...endsWith(B, 1), ...endsWith(A, 2)],
  ),
  sqlCase("pg-version-holder-dies", sqlLab(PUBLISHED, working(4)), [crashAt(3, A)], 8, endsWith(B, 1)),
  sqlCase(
    "pg-version-failover",
    sqlLab(PUBLISHED, working(6), { servers: 3, synchronous: true }),
    [crashAt(9, N1)],
    20,
    BOTH_COUNT,
  ),
  sqlCase(
    "pg-version-power-cut",
    sqlLab(PUBLISHED, working(6)),
    [crashAt(9, N1), at(10, { type: "restart", process: N1 })],
    20,
    BOTH_COUNT,
  ),
];
