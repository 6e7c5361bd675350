import { describe, expect, it } from "vitest";
import { present, type ProcessId, SECOND } from "../../../engine/index.ts";
import {
  ALL_STORIES,
  DECLARED,
  type FailureKind,
  type LabConfig,
  type LabFault,
  type LabPlan,
  labRunConfig,
  type LabTrialResult,
  withParams,
  withProgram,
} from "../../../engine/lab-stories.ts";
import { ALL_SYSTEMS } from "../../../engine/scenario/systems.ts";
import { runTrial } from "../../../engine/verify/search/lab-trial.ts";
import { decodeLink } from "../../shared/link/link.ts";
import { describeFailure } from "./describe.ts";
import { fragmentOf } from "./links.ts";
import { matrixOf } from "./matrix-model.ts";
import { failureIn, NO_RESULTS, type Results } from "./results.ts";
import { storyOf } from "./story.ts";

const BASE = present(ALL_STORIES.find(({ id }) => id === "three-clients-mended")?.spec.config.lab, "a lab");

function labOf(program: string): LabConfig {
  const declared = DECLARED.find(({ lock, variant }) => `${lock.id}-${variant}` === program);
  return withProgram({ ...BASE, clients: BASE.clients.slice(0, 2) }, present(declared, program));
}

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

describe("a counterexample's sentences", () => {
  const overlap = "B takes the lock while A still believes that it holds it.";
  const stale = "B takes the lock and writes, and A then overwrites B’s update with stale data.";
  const second = { client: "c2" as ProcessId };
  it.each<readonly [string, LabConfig, FailureKind, readonly LabFault[], string]>([
    [
      "an expiry",
      labOf(REDIS),
      "stale-write",
      [fault("pause", "write", 12)],
      `Client A pauses for 12 s at line 9. A’s lock expires. ${stale}`,
    ],
    [
      "a lock that is lost without expiring",
      labOf(REDIS),
      "overlap",
      [fault("leader-crash", "write", 1, { target: "leader" })],
      `The primary n1 crashes while client A is at line 9. The servers no longer list A. ${overlap}`,
    ],
    [
      "a server's clock",
      labOf(REDIS),
      "overlap",
      [fault("clock-jump", "write", 12, { target: "leader" })],
      `The clock of n1 jumps forward by 12 s while client A is at line 9. A’s lock expires. ${overlap}`,
    ],
    [
      "two faults",
      labOf(REDIS),
      "stale-write",
      [fault("pause", "write", 12), fault("partition", "begin", 1, second)],
      `Client A pauses for 12 s at line 9, and client B is cut off from Redis for 1 s at line 1. A’s lock expires. ${stale}`,
    ],
    [
      "no fault",
      withParams(labOf(REDIS), { work: 30 * SECOND, beatFirst: null }),
      "overlap",
      [],
      `No fault is needed with these settings. A’s lock expires. ${overlap}`,
    ],
    [
      "a waiter's mistake, with nothing expired",
      labOf("zookeeper-published"),
      "overlap",
      [fault("pause", "write", 32, { program: "zookeeper-published" })],
      "Client A pauses for 32 s at line 9. B mistakes a timeout for its turn, and acts as the holder at the same time as A.",
    ],
  ])("describe %s", (_name, lab, kind, faults, expected) => {
    const { run, failure } = failing(lab, kind, faults);
    expect(describeFailure(run, failure, "en").join(" ")).toBe(expected);
  });
});

it("a story's captions lead from the fault to the failure, and fit into a link", async () => {
  const { run, failure } = failing(labOf(REDIS), "stale-write", [fault("pause", "write", 12)]);
  const link = decodeLink(await fragmentOf(storyOf(run, failure, "Title", "en")));
  expect(link.ok && link.value.story?.captions?.map(({ heading }) => heading)).toEqual([
    "The run starts.",
    "A gets the lock.",
    "Client pause.",
    "A’s lock expires.",
    "A and B both think they have the lock.",
    "B writes the file.",
    "A resumes.",
    "A stale write gets through.",
  ]);
});

describe("a cell with two planned runs", () => {
  const resultOf = (status: LabTrialResult["status"]): LabTrialResult => ({
    trial: { spec: specOf(labOf(REDIS)), faults: [fault("pause", "write", 1)] },
    status,
    failures:
      status === "failed" ? [{ kind: "overlap", at: 0, client: "c1" as ProcessId, other: null, cause: "" }] : [],
  });
  const plan: LabPlan = {
    baseline: resultOf("passed"),
    kinds: ["pause", "lost-reply"],
    checked: ["overlap"],
    reached: [{ program: REDIS, step: "write" }],
    cells: [{ program: REDIS, step: "write", kind: "pause", runs: 2 }],
    runs: 2,
    possibleRuns: 2,
    victims: [],
    durations: [],
    progressBound: 0,
  };
  it.each<readonly [string, Results["status"], readonly LabTrialResult["status"][]]>([
    ["pending", "running", ["passed"]],
    ["not-tested", "cancelled", ["passed"]],
    ["not-tested", "done", ["not-tested", "not-tested"]],
    ["safe", "done", ["passed", "passed"]],
    ["violated", "cancelled", ["failed"]],
  ])("is %s if the search is %s with %j", (state, status, results) => {
    const singles = { ...NO_RESULTS, status, trials: results.map(resultOf) };
    const rows = matrixOf({ singles }, plan, "overlap")[0]?.rows ?? [];
    expect(rows[8]?.cells.map((cell) => cell.state)).toEqual([state, "no-request"]);
    expect([rows[0]?.cells[0]?.state, rows[1]?.cells[0]?.state]).toEqual(["not-reached", "no-step"]);
  });
});
