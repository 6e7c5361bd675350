import { expect, it } from "vitest";
import type { Report, ReportedCell } from "./report.ts";
import { functionsSummary, problemText, reportText } from "./text.ts";

it.each([
  { kinds: ["never-released"], cell: "held", failsOnCells: true, flags: ["never-released"] },
  { kinds: ["never-released"], cell: "violated", failsOnCells: false, flags: ["never-released"] },
  { kinds: ["never-released"], cell: "violated", failsOnCells: true, flags: [] },
  {
    kinds: ["deletes-other", "deletes-other", "never-released", "no-grant"],
    cell: "held",
    failsOnCells: true,
    flags: ["deletes-other", "never-released"],
  },
  { kinds: ["no-grant"], cell: "held", failsOnCells: true, flags: [] },
])("the last line names --allow only if that makes the check pass: %o", ({ kinds, cell, failsOnCells, flags }) => {
  const mistakes = kinds.map((kind) => ({ kind, line: null, message: "A title. A text.", remedy: "Mend it." }));
  const report = {
    verdict: "violated",
    lab: null,
    runs: 1,
    card: [{ verdict: cell }],
    mistakes,
    limits: [],
    unchecked: [],
    allowed: ["no-grant"],
  };
  expect(
    reportText({ ...report, driver: null } as never, "", failsOnCells).match(/(?<=--allow )[\w-]+/g) ?? [],
  ).toEqual(flags);
});

const SOURCE = `lock();\r\n  unlock("\u001b");\r${"x".repeat(201)}`;
const LAB: NonNullable<Report["lab"]> = {
  system: "Redis 7",
  servers: 1,
  independent: false,
  lock: "job",
  holder: "key",
  ttlSeconds: 5,
  longestWorkSeconds: 1.234,
  renews: false,
  hasFixedWork: false,
  skipsDiscovery: false,
  libraries: [],
  runtime: {},
};
const cell = (faultName: string, verdict: ReportedCell["verdict"], reason: ReportedCell["reason"] = null) =>
  ({ faultName, verdict, reason, property: "overlap", text: verdict }) as ReportedCell;
const PASSED: Report = {
  file: "lock.js",
  driver: null,
  verdict: "no-violation",
  problem: null,
  mistakes: [],
  limits: [],
  allowed: [],
  unchecked: [],
  otherVersions: [],
  lab: LAB,
  runs: 1_200,
  cutRuns: 0,
  card: [cell("None", "held")],
  counterexamples: [],
  errors: [],
  runFile: null,
};
const DRAFT = { file: null, isDraft: true, guesses: ["It locks."], text: "call();" };
const UNRELEASED = {
  kind: "never-released",
  line: 1,
  message: "The lock is never released. A keeps it.",
  remedy: "Release it.",
} as const;
const NO_GRANT = { ...UNRELEASED, kind: "no-grant" } as const;
const LIMIT = { kind: "server-clock", line: null, message: "It jumps.", remedy: "Slew it." } as const;
const VIOLATED = [cell("None", "held"), cell("None", "violated")];
const NO_PROOF =
  "“Held” means no violation in these runs. It is not a proof. Not tried: combined faults, other seeds, clock drift, disk loss.";

const linesOf = (given: Partial<Report>, failsOnCells = true) =>
  reportText({ ...PASSED, ...given }, SOURCE, failsOnCells)
    .trimEnd()
    .split("\n");

it("a report has no empty sections, and the card's columns line up", () => {
  const card = ["None", "Client pause"].flatMap((name) => [
    cell(name, "held"),
    cell(name, name === "None" ? "held" : "pending"),
    cell(name, "does-not-apply"),
  ]);
  expect(linesOf({ card })).toEqual([
    'lock.js: no mistake found. Redis 7, key "job", TTL 5 s, work of up to 1.23 s.',
    "",
    "Fault         Counter stays right  One holder at a time  Others make progress",
    "None          held                 held                  does-not-apply",
    "Client pause  held                 pending               does-not-apply",
    "",
    NO_PROOF,
    "",
    "No violation in 1,200 runs.",
  ]);
  expect(linesOf({ lab: null, verdict: "not-tested", driver: { ...DRAFT, isDraft: false } })).toEqual(["Not tested."]);
});

it.each<[Partial<Report>, boolean, string]>([
  [
    { card: VIOLATED },
    true,
    "Violated: 1 cell, in a search of 1,200 runs. With --fail-on violations, the limits fail a lock too.",
  ],
  [
    { card: VIOLATED, limits: [LIMIT] },
    false,
    "No mistake in 1,200 runs. The limits of this kind of lock explain the 1 violated cell.",
  ],
  [
    {
      card: VIOLATED,
      limits: [LIMIT],
      unchecked: ["no-grant", "deletes-other", "never-released"],
      allowed: ["no-grant"],
    },
    false,
    "No verdict: 1 violated cell in 1,200 runs, and a mistake cannot be ruled out as the cause. If you have ruled it out yourself, add --allow deletes-other,never-released.",
  ],
  [{ card: VIOLATED, mistakes: [UNRELEASED], allowed: ["never-released"] }, false, "No other mistake in 1,200 runs."],
  [
    { card: VIOLATED, mistakes: [UNRELEASED] },
    true,
    "Failed: 1 mistake and 1 violated cell, in a search of 1,200 runs.",
  ],
  [{ mistakes: [UNRELEASED] }, true, "The mistake alone causes exit code 1. To accept it, add --allow never-released."],
  [{ mistakes: [UNRELEASED, NO_GRANT] }, true, "To accept them, add --allow never-released --allow no-grant."],
])("the last line explains the exit code (%#)", (given, failsOnCells, ending) => {
  expect(linesOf(given, failsOnCells).at(-1)).toContain(ending);
});

it.each<[Partial<typeof LAB>, string]>([
  [{ servers: 3, renews: true }, '3 servers, key "job", TTL 5 s with renewal'],
  [{ servers: 5, independent: true, lock: null }, "5 independent servers, TTL 5 s"],
  [{ ttlSeconds: null }, "advisory lock (job)"],
  [{ lock: null, holder: "none" }, "keeps no rival out"],
])("the first line describes the lab %o", (lab, facts) => {
  expect(linesOf({ lab: { ...LAB, ...lab } })[0]).toContain(`Redis 7, ${facts}, work of`);
});

const ERRORS: Report["errors"] = [
  { ending: "threw", message: "Oops", line: 1, runs: 2 },
  { ending: "gave-up", message: null, line: null, driverLine: 4, runs: 1 },
  ...["hangs", null, null, null, null, null, "unlisted"].map((message) => ({
    ending: "never" as const,
    message,
    line: null,
    runs: 1,
  })),
];
const LOGGED = { description: "B enters.", logs: [{ seconds: 1.5, client: "A", text: "got it" }] };

it.each<[Partial<Report>, string]>([
  [{ verdict: "not-tested" }, "lock.js: no verdict: the search is incomplete."],
  [{ driver: DRAFT }, "with 1 guess:\n  - It locks.\nTo edit or confirm the driver"],
  [
    { mistakes: [UNRELEASED] },
    "Mistake: the lock is never released (never-released)\n  lock.js:1 | lock();\n  A keeps it.\n  Fix: release it.",
  ],
  [
    { mistakes: [{ ...UNRELEASED, line: null }], allowed: ["never-released"] },
    "(never-released, allowed)\n  A keeps it.",
  ],
  [{ unchecked: ["no-grant", "never-expires"] }, "could not be looked for: no-grant, never-expires."],
  [{ limits: [LIMIT] }, "this kind\n  It jumps.\n    Slew it."],
  [{ counterexamples: [LOGGED as never] }, "smallest counterexample: B enters.\n  1.500 s  A logs: got it"],
  [
    { errors: ERRORS },
    "violates nothing)\n  In 2 runs, a client at line 1 throws Oops\n  In 1 run, a client at driver line 4 returns without the lock\n",
  ],
  [{ errors: ERRORS }, `a client hangs\n${"  In 1 run, a client never ends\n".repeat(5)}\n`],
  [{ card: [cell("None", "held"), cell("None", "unavoidable")] }, "\nUnavoidable: any lock with a lease"],
  [{ card: [cell("None", "not-tested", "no-risk")] }, "\nNot tested: No rival competed for the lock."],
  [{ cutRuns: 1 }, "1 run seemed stuck and ended early."],
  [{ lab: { ...LAB, hasFixedWork: true } }, "The section has a fixed length."],
  [{ lab: { ...LAB, skipsDiscovery: true } }, "Discovery through Sentinel is not simulated"],
  [{ lab: { ...LAB, libraries: ["redlock 5", "ioredis 5"] } }, "Tested with redlock 5, ioredis 5."],
  [{ runFile: "run.json" }, "The counterexample is in run.json."],
  [
    { otherVersions: [{ name: "pg", installed: "7", tested: "8" }] },
    "Your project has pg 7, but this result is for 8.",
  ],
])("a report has the section for each finding (%#)", (given, section) =>
  expect(linesOf(given).join("\n")).toContain(section),
);

it.each<[object | null, Report["driver"], string]>([
  [null, null, ""],
  [{ line: null }, DRAFT, "lock.js: Bad.\n"],
  [{ line: 2 }, null, 'lock.js:2: Bad.\n  2 | unlock("\ufffd");\n'],
  [{ line: 3 }, null, `lock.js:3: Bad.\n  3 | ${"x".repeat(200)}\n`],
  [{ line: 9 }, null, "lock.js:9: Bad.\n  9 | \n"],
  [{ line: null, driverLine: 1 }, DRAFT, "lock.js, driver line 1: Bad.\n  1 | call();\n"],
  [{ line: null, driverLine: 1 }, { ...DRAFT, file: "driver.js" }, "driver.js:1: Bad.\n  1 | call();\n"],
])("a problem at %o is quoted without control characters", (place, driver, expected) => {
  const problem = place && { message: "Bad.", line: null, ...place };
  expect(problemText({ ...PASSED, driver, problem }, SOURCE)).toBe(expected);
});

it("a mistake with a title of its own keeps its whole first sentence", () => {
  const message = "The lock is not released when the work throws. It takes no fault.";
  const mistakes = [{ kind: "never-released", line: null, message, remedy: "Mend it." }];
  const report = { verdict: "not-tested", lab: null, driver: null, runs: 0, card: [], mistakes, allowed: [] };
  expect(reportText(report as never, "", true)).toContain(
    "when the work throws (never-released)\n  It takes no fault.",
  );
});

it("the summary of several functions has a line for each", () => {
  const mistakes = [{ kind: "deletes-other", line: 2, message: "A title. A text.", remedy: "Mend it." }] as const;
  const functions = [
    { ...PASSED, function: "a()" },
    { ...PASSED, function: "b()", verdict: "violated", mistakes },
    { ...PASSED, function: "c()", verdict: "violated", card: [cell("Client pause", "violated")] },
    { ...PASSED, function: "d()", verdict: "not-tested" },
  ] as const;
  expect(functionsSummary(functions, true).trimEnd().split("\n").slice(-5)).toEqual([
    "lock.js has 4 functions that may take a lock:",
    "  a(): passed",
    "  b(): failed (deletes-other)",
    "  c(): no mistake, but 1 violated cell",
    "  d(): not tested",
  ]);
});
