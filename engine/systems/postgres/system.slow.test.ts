/** What no recording shows: silence on the network, the monitor, and the terminals. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import { A, at, B, C, N1, N2, N3, who } from "../../labs/cases/parts.ts";
import { A_HOLDS_B_WAITS, crashAt, cutOff, psql, sqlCase, sqlLab } from "../../labs/cases/postgres.ts";
import { runLabCase } from "../../verify/lab-case.ts";
import { lockScenario } from "../../verify/fuzz/locks.ts";
import { run } from "../../verify/run.ts";
import type { ProcessId } from "../../bus/command.ts";

const ADVISORY = "pg-advisory-published";
type Case = Parameters<typeof sqlCase> extends [string, ...infer Rest] ? Rest : never;
const brokenIn = (...rest: Case) => runLabCase(sqlCase("test", ...rest)).problems;

describe("a client that is cut off", () => {
  it("keeps its lock for 7200 + 9 × 75 s", () => {
    const steps = [at(2, { type: "partition", groups: [[A], [N1]] })];
    const [hold] = runLabCase(sqlCase("cut", sqlLab(ADVISORY, A_HOLDS_B_WAITS), steps, 8_000, [])).view.held;
    expect((Number(hold?.to) - Number(hold?.from)) / SECOND).toBe(7_875);
  });
  it("while waiting is granted the lock, and keeps it until TCP stops retransmitting the response", () => {
    expect(
      brokenIn(sqlLab(ADVISORY, [who(0), who(1), who(2)]), [cutOff(3, B)], 940, [
        { type: "believes", client: C, within: [930, 931] },
      ]),
    ).toEqual([]);
  });
  it.each(["none", "session"] as const)(
    "is detected by its own keepalive settings, but not through a pool: %s",
    (pool) => {
      const holder = psql([
        0,
        "SET tcp_keepalives_idle = 2; SET tcp_keepalives_interval = 1; SELECT pg_advisory_lock(hashtext('job'))",
      ]);
      const outcome =
        pool === "none"
          ? ({ type: "believes", client: B, within: [11, 11.1] } as const)
          : ({ type: "never-believes", client: B } as const);
      expect(brokenIn(sqlLab(ADVISORY, [holder, who(1)], { pool }), [cutOff(1, A)], 20, [outcome])).toEqual([]);
    },
  );
});

it("a query times out after 120 s when the pool has no free session", () => {
  const lab = sqlLab(ADVISORY, [psql([0, "BEGIN"]), psql([1, "SELECT 1"])], { pool: "transaction", poolSize: 1 });
  expect(
    brokenIn(lab, [], 125, [{ type: "variable", client: B, name: "1", value: "no answer", within: [121, 121.1] }]),
  ).toEqual([]);
});

it("an old primary is rewound, and its lost commit does not reappear when it is promoted again", () => {
  const clients = [
    psql([1, "UPDATE jobs SET token = 7"]),
    psql([8, "INSERT INTO jobs VALUES ('new')"]),
    psql([20, "SELECT * FROM jobs ORDER BY 1"]),
  ];
  const steps = [
    at(0.5, { type: "partition", groups: [[N1], [N2, N3]] }),
    crashAt(2, N1),
    at(9, { type: "heal" }),
    at(9, { type: "restart", process: N1 }),
    crashAt(12, N2),
    crashAt(12, N3),
  ];
  expect(
    brokenIn(sqlLab(ADVISORY, clients, { servers: 3 }), steps, 22, [
      { type: "variable", client: A, name: "1", value: "UPDATE 1" },
      { type: "variable", client: C, name: "1", value: "job|0, new|0" },
    ]),
  ).toEqual([]);
});

describe("psql", () => {
  const T1 = "t1" as ProcessId;
  function typed(...lines: readonly string[]): string {
    const lab = sqlLab(ADVISORY, A_HOLDS_B_WAITS.slice(0, 1), { pool: "transaction" });
    const steps = lines.map((text, i) =>
      at(i + 1, { type: "console", client: T1, input: text === "^C" ? { do: "interrupt" } : { do: "line", text } }),
    );
    const terminal = runLabCase(sqlCase("psql", lab, steps, 10, [])).view.terminals?.[T1];
    return `${terminal?.lines.at(-1)?.text}\n${terminal?.prompt}`;
  }
  it("lays out rows as the real one does", () => {
    expect(typed("BEGIN", "SELECT * FROM jobs")).toBe(
      " name | token\n------+-------\n job  |     0\n(1 row)\npostgres=*#",
    );
  });
  it("waits for a program's lock until cancelled, but acquires it through the pool's shared session", () => {
    const lock = "SELECT pg_advisory_lock(hashtext('job'))";
    expect(typed(lock)).toMatch(/null$/);
    expect(typed("BEGIN", lock, "^C")).toBe("ERROR:  57014: canceling statement due to user request\npostgres=!#");
    expect(typed("\\c - - - 6432", lock)).toContain("(1 row)");
  });
  it("ends a comment at the end of its line", () => {
    expect(typed("-- a note\nSELECT 1 AS a -- the first\n, 2 AS b")).toContain(" 1 | 2");
  });
  it("drops no part of a backslash command silently", () => {
    expect(typed("\\c - - - 6432\nSELECT 1")).toContain("Nothing ran");
    expect(typed("\\c shop")).toContain("only the database and the user postgres");
  });
  it.each([
    ["a join", "SELECT * FROM jobs JOIN jobs b USING (name)"],
    ["a savepoint", "SAVEPOINT a"],
    ["deep brackets", `SELECT ${"(".repeat(900)}`],
    ["a long sum", `SELECT ${"1+".repeat(9_000)}1`],
    ["a long text", `SELECT '${"x".repeat(200_000)}'`],
  ])("says that it does not support %s", (_, sql) => {
    expect(typed(sql)).toContain("0A000: not supported in this simulation");
  });
});

describe.each([
  ["pg-row", "published"],
  ["pg-advisory", "published"],
  ["pg-table", "published"],
  ["pg-version", "unchecked"],
])("fuzz runs of %s", (lock, unsafe) => {
  const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
  it("hold the fixed program to its guarantees, and catch an unsafe one", () => {
    expect(seeds(4).flatMap((seed) => run(lockScenario(seed, `${lock}-mended`)).failures)).toEqual([]);
    expect(
      seeds(200).some((seed) =>
        run(lockScenario(seed, `${lock}-${unsafe}`)).verdicts.some(
          ({ property, status }) => property.is !== "progress" && status === "violated",
        ),
      ),
    ).toBe(true);
  });
});
