import { describe, expect, it } from "vitest";
import { present, type ProcessId, SECOND } from "../../../engine/index.ts";
import {
  type FailureKind,
  failureIn,
  fencingOf,
  type LabConfig,
  type LabFault,
  labRunConfig,
  reportCardOf,
  searchedLab,
  withClients,
  withFencing,
  withParams,
} from "../../../engine/lab-stories.ts";
import { ALL_SYSTEMS } from "../../../engine/scenario/systems.ts";
import { runTrial } from "../../../engine/verify/search/lab-trial.ts";
import { defaultLab, resultsOf, searchOf } from "../../../engine/verify/search/testing.ts";
import { decodeLink } from "../../shared/link/link.ts";
import { describeFailure } from "./describe.ts";
import { fixesFor } from "./fixes.tsx";
import { failureTitle, headlineOf } from "./headline.ts";
import { fragmentOf } from "./links.ts";
import { matrixOf } from "./matrix-model.ts";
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
    [`wait ${REDIS}`, `tokens ${COUNTED}`],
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
    "Contention alone gives this lock to two clients.",
    withParams(labOf(COUNTED), { work: 30 * SECOND }),
    "overlap",
    [],
    "No fault is needed with these settings. A’s lock expires.",
    overlap,
    [`deadline ${COUNTED}`, "other etcd-fair-mended"],
  ],
])("%s (%#)", (title, lab, property, faults, cause, effect, fixes) => {
  const { run, failure } = failing(lab, property, faults);
  expect([failureTitle(run.trial, failure, "en"), ...describeFailure(run, failure, "en")]).toEqual([
    title,
    cause,
    effect,
  ]);
  const offered = fixesFor(lab, { example: run, property }, lab.variant === "counted");
  expect(offered.map(([kind, { system, variant }]) => `${kind} ${system}-${variant}`)).toEqual(fixes);
  for (const [kind, next] of offered) expect(fencingOf(next)).toBe(kind === "fence" ? "reads" : fencingOf(lab));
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

  it("has the violation as its headline, although it was cancelled", () => {
    expect(headlineOf(reportCardOf(results), { ...results, status: "cancelled" }, labOf(REDIS), "en")).toBe(
      "A client’s pause loses an increment.",
    );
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

it.each([
  ["etcd-txn-published", true],
  ["etcd-txn-retry", false],
])("%s throws when it is cut off: %s", (program, throws) => {
  const lab = searchedLab(defaultLab(program));
  const run = runTrial(ALL_SYSTEMS, { spec: specOf(lab), faults: [fault("partition", "compute", 20, { program })] });
  const card = [
    { row: "partition", property: "overlap", verdict: "held", runs: 1, failures: 0, example: run },
  ] as const;
  expect(headlineOf(card, { status: "done", plan: null, jobs: [[run]] }, lab, "en").includes("throw")).toBe(throws);
});
