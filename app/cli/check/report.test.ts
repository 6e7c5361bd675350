import { expect, it } from "vitest";
import { type ProcessId, SECOND } from "../../../engine/index.ts";
import type { LabConfig } from "../../../engine/labs/config.ts";
import { joinSource, sealed } from "../../../engine/labs/own/driver.ts";
import type { LabSource } from "../../../engine/labs/own/source.ts";
import type { ClientTrouble, LabTrialResult, Mistake, MistakeKind } from "../../../engine/verify/search/lab-types.ts";
import { defaultLab } from "../../../engine/verify/search/default-search.ts";
import { failureOf, madeUpResults, madeUpRun } from "../../../engine/verify/search/testing.ts";
import { exitCodeOf, moduleReportOf, reportOf } from "./report.ts";
import type { Checked, Example } from "./search.ts";

const client = "c1" as ProcessId;
const SOURCE: LabSource = {
  text: 'import "ioredis";\nlock();',
  runtime: { ioredis: "5.1.0" },
  holder: "key",
  hasFixedWork: false,
  addresses: [],
};
const USUAL = defaultLab("etcd-fair-mended");
const LAB: LabConfig = {
  ...USUAL,
  system: "own-redis",
  variant: "program",
  lock: "job",
  servers: 1,
  warmUp: SECOND,
  source: SOURCE,
  clients: [{ startAt: 0 }, { startAt: 0 }],
  params: { ...USUAL.params, ttl: 5 * SECOND, work: 2 * SECOND, beatFirst: null },
};

const run = (parts: Parameters<typeof madeUpRun>[0] = {}) => madeUpRun({ lab: LAB, ...parts });
const mistaken = (kind: MistakeKind, given: Partial<Mistake> = {}) =>
  run({ diagnosis: { mistake: { kind, at: 0, client, line: 2, ...given }, limits: [], faults: [] } });
const OVERLAP = run({
  failures: [failureOf("overlap")],
  diagnosis: { mistake: null, limits: ["lease-expired"], faults: [] },
});

function checked(runs: LabTrialResult[] | undefined, lab = LAB, examples: Example[] = []): Checked {
  const results = madeUpResults([runs], { baselines: [run({ atRisk: [] })] });
  return { source: SOURCE.text, searched: { lab, results, examples, recording: undefined } };
}
const report = (given: Checked, driverFile?: string) =>
  reportOf({ file: "lock.js", driverFile }, given, null, ["never-released"], { ioredis: "4.0.0" });

/** The servers do not show the holder, so most kinds of mistake cannot be looked for. */
function hidden(runs: LabTrialResult[]): Checked {
  const results = madeUpResults([runs], { baselines: [run({ atRisk: [] })], isHolderHidden: true });
  return { source: SOURCE.text, searched: { lab: LAB, results, examples: [], recording: undefined } };
}

const problem = { untested: "Too much memory.", line: 2 };

it.each<[string, Checked, string, number, number]>([
  ["a sound lock", checked([run()]), "no-violation", 0, 0],
  ["a limit that violates a cell", checked([OVERLAP]), "violated", 1, 0],
  ["a violated cell that nothing explains", checked([run({ failures: [failureOf("overlap")] })]), "violated", 1, 2],
  ["a hidden holder and no violated cell", hidden([run()]), "no-violation", 0, 0],
  ["a hidden holder and a presumed limit", hidden([OVERLAP]), "violated", 1, 2],
  ["a hidden holder and a mistake", hidden([OVERLAP, mistaken("half-fenced")]), "violated", 1, 1],
  ["a mistake that violates no cell", checked([mistaken("no-grant")]), "violated", 1, 1],
  ["an allowed mistake", checked([mistaken("never-released")]), "no-violation", 0, 0],
  ["an allowed mistake and a violated cell", checked([mistaken("never-released"), OVERLAP]), "violated", 1, 0],
  ["an allowed mistake and another", checked([mistaken("never-released"), mistaken("no-grant")]), "violated", 1, 1],
  ["a search that stopped", { ...checked(undefined), problem }, "not-tested", 2, 2],
  ["a search that did not start", { source: "", problem }, "not-tested", 2, 2],
])("the verdict and the exit codes by --fail-on, for %s", (_, given, ...expected) => {
  const made = report(given);
  expect([made.verdict, exitCodeOf(made, true), exitCodeOf(made, false)]).toEqual(expected);
});

it("a hidden holder passes once every mistake that could not be looked for is allowed", () => {
  const made = report(hidden([OVERLAP]));
  expect(exitCodeOf({ ...made, allowed: made.unchecked }, false)).toBe(0);
  expect(exitCodeOf({ ...made, allowed: made.unchecked.slice(1) }, false)).toBe(2);
});

it.each<[Checked, object | null]>([
  [checked([run()]), null],
  [checked([run({ atRisk: [] })]), { message: "No run made two clients compete for the lock.", line: null }],
  [
    { ...checked(undefined), problem },
    { message: problem.untested, line: 2 },
  ],
])("the problem says why there is no verdict (%#)", (given, expected) =>
  expect(report(given).problem).toEqual(expected),
);

it("a report without a search has empty lists", () => {
  const lists = Object.entries(report({ source: "", problem })).filter(
    ([, value]) => Array.isArray(value) && value.length === 0,
  );
  expect(lists.map(([name]) => name).join(" ")).toBe(
    "mistakes limits unchecked otherVersions card counterexamples errors",
  );
});

const DRIVER = "// Guess: It locks.\nlock();";

it.each([
  [undefined, undefined, null],
  [sealed(DRIVER), undefined, { file: null, isDraft: true, guesses: ["It locks."], text: sealed(DRIVER) }],
  [DRIVER, "driver.js", { file: "driver.js", isDraft: false, guesses: [], text: DRIVER }],
])("only a drafted driver has guesses (%#)", (driver, file, expected) => {
  expect(report({ source: joinSource({ module: "", driver }) }, file).driver).toEqual(expected);
});

it("a report has the diagnosis, the card and the runs that were made", () => {
  const made = report(
    checked([mistaken("never-released"), OVERLAP, run({ cut: "waiting" }), run({ status: "not-tested", atRisk: [] })]),
  );
  expect(made).toMatchObject({
    runs: 4,
    cutRuns: 1,
    mistakes: [
      {
        kind: "never-released",
        line: 2,
        message: expect.stringMatching(/^The lock is never released\. It takes no fault/),
      },
    ],
    limits: [{ kind: "lease-expired", line: null, message: expect.stringContaining("TTL of 5 s") }],
    otherVersions: [{ name: "ioredis", installed: "4.0.0", tested: "5.1.0" }],
  });
  expect(made.card[4]).toEqual({
    fault: "pause",
    faultName: "Client pause",
    property: "overlap",
    verdict: "violated",
    reason: null,
    runs: 3,
    failures: 1,
    text: "Violated (1 of 3 runs)",
  });
});

const RENEWING = { ...LAB.params, beatFirst: SECOND };

it.each<[Partial<LabConfig>, object]>([
  [
    {},
    {
      independent: false,
      lock: "job",
      ttlSeconds: 5,
      longestWorkSeconds: 2,
      renews: false,
      libraries: ["ioredis 5.1.0"],
    },
  ],
  [
    { system: "own-redlock", params: RENEWING },
    { independent: true, renews: true },
  ],
  [
    { system: "own-postgres", params: RENEWING },
    { ttlSeconds: null, renews: false },
  ],
  [{ source: { ...SOURCE, holder: "unknown", addresses: ["sentinel/a"] } }, { lock: null, skipsDiscovery: true }],
])("a report says what was tested (%#)", (lab, expected) => {
  expect(report(checked([run()], { ...LAB, ...lab })).lab).toMatchObject(expected);
});

it.each([
  ["the mistake before it", 3, [{ program: "own-redis-program", step: "7 set" }], 2],
  ["its fault, if the mistake is later", 4, [{ program: "own-redis-program", step: "7 set" }], 7],
  ["the failing client, without a fault", 4, [], 9],
])("a counterexample has the line of %s, and the last logs before the failure", (_, mistakeAt, faults, line) => {
  const { trial, diagnosis } = mistaken("no-grant", { at: mistakeAt * SECOND });
  const account = { events: [], holds: [], spans: [] };
  const failed = {
    trial: { ...trial, faults },
    diagnosis,
    account,
    injected: [],
    failures: [failureOf("overlap", { at: 3 * SECOND })],
  };
  const logs = Array.from({ length: 31 }, (_log, i) => ({ at: SECOND + i * 80_000, client: "A", text: String(i) }));
  const example = { cell: { row: "pause", property: "overlap" }, run: failed, logs, stepOfFailure: "9 del" };
  const [found] = report(checked([OVERLAP], LAB, [example as never])).counterexamples;
  expect(found).toMatchObject({
    fault: "pause",
    clients: 2,
    line,
    description: expect.stringMatching(/^No fault .*\. B believes/),
  });
  expect([found?.logs.length, found?.logs.at(-1)]).toEqual([20, { seconds: 2, client: "A", text: "25" }]);
});

it("errors that differ only in numbers count once for each run, and the most frequent is first", () => {
  const caught = (error: string): ClientTrouble => ({ client, ending: "error", error, line: 2 });
  const troubles: ClientTrouble[][] = [
    [{ client, ending: "never", error: null, isReleasing: true }],
    [caught("lease 1"), caught("lease 23")],
    [caught("lease 456"), caught("timeout")],
  ];
  expect(report(checked(troubles.map((some) => run({ troubles: some })))).errors).toEqual([
    { ending: "threw", message: expect.stringMatching(/^lease \d+$/), line: 2, runs: 2 },
    { ending: "never", message: "hangs in its release", line: null, runs: 1 },
    { ending: "threw", message: "timeout", line: 2, runs: 1 },
  ]);
});

const FUNCTIONS = {
  sound: checked([run()]),
  limited: checked([OVERLAP]),
  hidden: hidden([OVERLAP]),
  buggy: checked([mistaken("no-grant")]),
  allowed: checked([mistaken("never-released")]),
  untested: { source: "", problem },
};

it.each<[(keyof typeof FUNCTIONS)[], number, number, string[]]>([
  [["sound", "sound"], 0, 0, []],
  [["sound", "limited"], 1, 0, []],
  [["limited", "hidden"], 1, 2, []],
  [["sound", "untested"], 2, 2, []],
  [["limited", "untested"], 1, 2, []],
  [["untested", "sound", "buggy"], 1, 1, ["no-grant"]],
  [["allowed", "sound"], 0, 0, ["never-released"]],
  [["allowed", "buggy", "buggy"], 1, 1, ["never-released", "no-grant"]],
])("a module with the functions %j exits with %i, or with %i by its mistakes", (names, byCells, byMistakes, kinds) => {
  const functions = names.map((name) => ({ function: name, ...report(FUNCTIONS[name]) }));
  const codes = [true, false].map((failsOnCells) => exitCodeOf(moduleReportOf(functions, failsOnCells), failsOnCells));
  expect(codes).toEqual([byCells, byMistakes]);
  expect(moduleReportOf(functions, true)).toMatchObject({ functions, mistakes: kinds.map((kind) => ({ kind })) });
});
