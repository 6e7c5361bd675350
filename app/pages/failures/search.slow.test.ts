import { describe, expect, it } from "vitest";
import { present, type ProcessId, SECOND } from "../../../engine/index.ts";
import {
  type CardRow,
  type FailureKind,
  failureIn,
  type LabFault,
  reportCardOf,
  searchedLab,
} from "../../../engine/api/fault-search.ts";
import {
  fencingOf,
  type LabConfig,
  labRunConfig,
  withClients,
  withFencing,
  withParams,
} from "../../../engine/api/lock-labs.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { ALL_STORIES } from "../../../engine/story/catalog.ts";
import { shrink } from "../../../engine/verify/search/lab/counterexamples.ts";
import { runTrial } from "../../../engine/verify/search/lab/trial.ts";
import { defaultLab } from "../../../engine/verify/search/default-search.ts";
import { resultsOf, searchOf } from "../../../engine/verify/search/testing.ts";
import { decodeLink } from "../../shared/link/link.ts";
import { lanesOf } from "../../views/stage/timeline/lanes.ts";
import { describeFailure, describeRun } from "../../views/report/describe.ts";
import { fixesFor, outlookOf } from "./fix-model.ts";
import { failureTitle, runTitle, summaryOf } from "../../views/report/headline.ts";
import { fragmentOf } from "./links.ts";
import { matrixOf } from "../../views/report/matrix-model.ts";
import { storyOf } from "./story.ts";

const labOf = (program: string): LabConfig => withClients(searchedLab(defaultLab(program, "off")), 2);

const specOf = (lab: LabConfig) => ({ seed: 1, config: labRunConfig(lab) });
const REDIS = "redis-token-published";

function fault(kind: LabFault["kind"], step: string, seconds: number | null, rest: Partial<LabFault> = {}): LabFault {
  const duration = seconds === null ? null : seconds * SECOND;
  return {
    kind,
    step,
    duration,
    client: "c1" as ProcessId,
    target: "client",
    program: REDIS,
    nth: 1,
    after: 0,
    ...rest,
  };
}

function failing(lab: LabConfig, kind: FailureKind, faults: readonly LabFault[]) {
  const run = runTrial(ALL_SYSTEMS, { spec: specOf(lab), faults });
  return { run, failure: present(failureIn(run, kind), kind) };
}

const overlap = "B takes the lock while A still believes that it holds it.";
const onServer = { target: "leader" } as const;
const COUNTED = "redis-token-counted";

it.each<readonly [string, LabConfig, FailureKind, readonly LabFault[], string, string, readonly string[]]>([
  [
    "A client’s pause loses an increment.",
    labOf(REDIS),
    "stale-write",
    [fault("pause", "write", 12)],
    "Client A pauses for 12 s at line 11. A’s lock expires.",
    "B increments the counter, and A then writes 1 although it should be 2.",
    [`tokens ${COUNTED}`, "other etcd-fair-mended"],
  ],
  [
    "A client’s pause loses an increment.",
    withFencing(labOf(COUNTED), "writes"),
    "stale-write",
    [fault("pause", "write", 5, { program: COUNTED })],
    "Client A pauses for 5 s at line 11. A’s lock expires.",
    "A writes between B’s read and its write, so B writes 1 although the counter should be 2.",
    [`fence ${COUNTED}`, "other etcd-fair-mended"],
  ],
  [
    "A restart of Redis gives this lock to two clients.",
    labOf(REDIS),
    "overlap",
    [fault("leader-crash", "compute", 1, onServer)],
    "The primary n1 crashes while client A is at line 10. The servers no longer list A.",
    overlap,
    [`wait ${REDIS}`, `tokens ${COUNTED}`, "other etcd-fair-mended"],
  ],
  [
    "A jump of Redis’s clock gives this lock to two clients.",
    labOf(COUNTED),
    "overlap",
    [fault("clock-jump", "compute", 12, onServer)],
    "The clock of n1 jumps forward by 12 s while client A is at line 10. A’s lock expires.",
    overlap,
    ["other etcd-fair-mended"],
  ],
  [
    "The work outlasts the lock, which is not renewed.",
    withParams(labOf(COUNTED), { work: 30 * SECOND }),
    "overlap",
    [],
    "A works for 30 s, but its lock has a TTL of 10 s and is not renewed. A’s lock expires.",
    overlap,
    [`shorter ${COUNTED}`, `longer ${COUNTED}`, `deadline ${COUNTED}`, "other etcd-fair-mended"],
  ],
])("%s (%#)", (title, lab, property, faults, cause, effect, fixes) => {
  const { run, failure } = failing(lab, property, faults);
  expect([failureTitle(run, failure, "en"), ...describeFailure(run, failure, "en")]).toEqual([title, cause, effect]);
  const offered = fixesFor(lab, run, property, lab.variant === "counted");
  expect(offered.map(([kind, { system, variant }]) => `${kind} ${system}-${variant}`)).toEqual(fixes);
  for (const [kind, next] of offered)
    expect(fencingOf(next)).toBe(kind === "fence" || kind === "tokens" ? "reads" : fencingOf(lab));
});

it("a story's captions lead from the fault to the failure, and its link keeps the counter", async () => {
  const { run, failure } = failing(withFencing(labOf(REDIS), "reads"), "stale-write", [fault("pause", "write", 12)]);
  const link = decodeLink(await fragmentOf(storyOf(run, failure, "Title", "en")));
  expect(link.ok && link.value.spec.config.lab).toMatchObject({ resource: "counter", fenced: true, fencedReads: true });
  expect(link.ok && link.value.story?.captions?.map(({ heading }) => heading)).toEqual([
    "The run starts.",
    "A reads 0.",
    "Client pause.",
    "A’s lock expires.",
    "A and B both think they have the lock.",
    "B reads 0.",
    "B writes 1.",
    "A resumes.",
    "The counter is wrong.",
  ]);
});

describe("a search that has run only the pauses before the write", () => {
  const lab = searchedLab(defaultLab("redlock-published"));
  const results = resultsOf(searchOf(lab), ({ kind, step }) => kind === "pause" && step === "write");

  it("shows a line that is switched off as off, and holds no cell whose runs are missing", () => {
    const rows = matrixOf(lab, results, "stale-write")[0]?.rows ?? [];
    const rowOf = (text: string) => rows.find((row) => row.text.includes(text));
    expect([rowOf("deadline")?.skipped, rowOf("while True")?.skipped]).toEqual(["off", "no-step"]);
    expect(
      rowOf("counter.write")
        ?.cells.slice(0, 2)
        .map(({ cell }) => cell?.verdict),
    ).toEqual(["violated", "not-tested"]);
  });
});

it.each(["pg-row-mended", "pg-advisory-mended"])(
  "%s: a paused holder loses its session to the idle timeout",
  (program) => {
    const { run, failure } = failing(labOf(program), "overlap", [fault("pause", "write", 30, { program })]);
    expect(describeFailure(run, failure, "en")[0]).toMatch(
      /The server’s idle timeout ends A’s session, and with it the lock\.$/,
    );
  },
);

const caseLab = (id: string) => searchedLab(ALL_STORIES.find((story) => story.id === id)!.spec.config.lab!);
const searched = new Map<string, ReturnType<typeof resultsOf>>();

/** Several tests read the same row, whose search takes seconds. */
function searchRow(lab: LabConfig, row: CardRow) {
  const key = JSON.stringify([lab, row]);
  if (!searched.has(key)) searched.set(key, resultsOf(searchOf(lab, { only: row === "none" ? [] : [row] })));
  return searched.get(key)!;
}

const rowOf = (lab: LabConfig, row: CardRow) => reportCardOf(searchRow(lab, row));

/** The run that the page shows for a cell. */
function shownFor(lab: LabConfig, row: CardRow, property: FailureKind) {
  const example = rowOf(lab, row).find((cell) => cell.row === row && cell.property === property)!.example!;
  const failure = failureIn(example, property);
  return runTrial(ALL_SYSTEMS, failure ? shrink(ALL_SYSTEMS, example.trial, failure) : example.trial);
}

it.each<[string, LabConfig, CardRow, FailureKind, RegExp]>([
  ["The work outlasts the lock, which is not renewed.", caseLab("failover-forgets"), "none", "overlap", /^A works for/],
  ["The work outlasts the server’s idle timeout.", caseLab("pg-row-idle"), "none", "overlap", /idle timeout ends A’s/],
  ["The lock runs out before it is renewed.", caseLab("timer-stuck-published"), "none", "overlap", /runs out after 16/],
  [
    "A restart of PostgreSQL gives this lock to two clients.",
    defaultLab("pg-row-published"),
    "leader-crash",
    "overlap",
    /^The primary n1 crashes/,
  ],
  [
    "A failover of PostgreSQL gives this lock to two clients.",
    caseLab("pg-table-lost-commit"),
    "leader-crash",
    "overlap",
    /^This run has a primary, and 2 replicas/,
  ],
  [
    "A restart of Redis gives this lock to two clients.",
    defaultLab("redlock-published"),
    "leader-crash",
    "overlap",
    /^A reaches only 3 of the 5 servers\. Server n1 crashes/,
  ],
  [
    "A client that never resumes leaves a client stuck waiting.",
    caseLab("pg-row-hangs"),
    "pause",
    "no-progress",
    /pauses for ever/,
  ],
  [
    "A partition makes a client throw.",
    defaultLab("etcd-txn-published"),
    "partition",
    "no-progress",
    /is cut off.* ends with the exception/,
  ],
])("%s (%#)", (title, lab, row, property, description) => {
  const run = shownFor(lab, row, property);
  expect(runTitle(run, property, "en")).toBe(title);
  expect(describeRun(run, failureIn(run, property), "en").join(" ")).toMatch(description);
  expect(
    [runTitle(run, property, "zh-CN"), ...describeRun(run, failureIn(run, property), "zh-CN")].join(""),
  ).not.toMatch(/undefined/);
});

it("does not blame a fault for what happens without it", () => {
  const card = rowOf(withParams(defaultLab("redlock-published"), { work: 20 * SECOND }), "lost-reply");
  const overlapIn = (row: CardRow) => card.find((cell) => cell.row === row && cell.property === "overlap");
  expect([overlapIn("none"), overlapIn("lost-reply")]).toMatchObject([
    { verdict: "violated" },
    { verdict: "not-tested", reason: "fails-anyway" },
  ]);
});

it.each<[string, LabConfig, CardRow, string]>([
  ["shorter", caseLab("failover-forgets"), "none", "removed"],
  ["longer", caseLab("failover-forgets"), "none", "removed"],
  ["deadline", defaultLab("redlock-published"), "delayed-request", "remains"],
  ["wait", { ...defaultLab(REDIS), servers: 3 }, "leader-crash", "removed"],
  ["tokens", { ...defaultLab(REDIS), servers: 3 }, "leader-crash", "remains"],
  ["synchronous", caseLab("pg-table-lost-commit"), "leader-crash", "removed"],
  ["deadline", defaultLab("etcd-mutex-3.5"), "partition", "removed"],
])("the card of the fix %s says what it does (%#)", (kind, lab, row, outlook) => {
  const run = shownFor(lab, row, "overlap");
  const [, fixed] = fixesFor(lab, run, "overlap", false).find((fix) => fix[0] === kind)!;
  expect(outlookOf(rowOf(fixed, row), run, "overlap").is).toBe(outlook);
});

describe("the fair lock from the article, beside a lock with a similar name", () => {
  const lab = defaultLab("etcd-fair-published");

  it("has a story that names both locks and the missing slash", () => {
    const run = shownFor(lab, "none", "overlap");
    const captions = storyOf(run, failureIn(run, "overlap"), "", "en").story?.captions ?? [];
    expect(captions.map(({ heading, text }) => `${heading} ${text}`).join("\n")).toMatch(
      /B takes the lock \/lock\/mylock2\. .*prefix \/lock\/mylock without a “\/”.*B releases \/lock\/mylock2\..*C mistakes the release of another lock/s,
    );
    const labels = lanesOf(run.account, run.recording.at, "en").flatMap(({ bands }) => bands.map(({ label }) => label));
    expect(labels).toContain("C: not the holder");
  });

  it("is offered its fixed program once", () => {
    const fixes = fixesFor(lab, shownFor(lab, "none", "overlap"), "overlap", true);
    expect(fixes.map(([kind]) => kind)).toEqual(["mended"]);
  });
});

it("a program that only throws says so, and its rivals are listed as giving up", () => {
  const lab = defaultLab("etcd-txn-published");
  const results = searchRow(lab, "partition");
  expect(summaryOf(reportCardOf(results), { ...results, status: "done" }, lab, "en")).toMatch(/throw/);
  expect(results.plan.baselines[0]?.troubles.map(({ ending }) => ending)).toEqual(["gave-up", "gave-up"]);
});
