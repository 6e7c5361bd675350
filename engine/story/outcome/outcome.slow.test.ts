import { expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import { A, at } from "../../labs/cases/parts.ts";
import { caseNamed } from "../cases.ts";
import { NARRATED_STORIES } from "../catalog.ts";
import { plotOf, type Story } from "../story.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import type { CaseOutcome, StoryEnding, StoryOutcome } from "./outcome.ts";
import { outcomeOf } from "./run.ts";

const run = (story: Story) => outcomeOf(story, replayOf) as CaseOutcome;

it.each<[string, Partial<StoryEnding>]>([
  ["pause-open-write", { is: "lost-update" }],
  ["pause-fenced-write", { is: "fenced", who: "A" }],
  ["container-number", { is: "holder-refused", who: "C" }],
  ["lost-heartbeat-published", { is: "overlap", count: 2 }],
  ["lost-heartbeat-mended", { is: "in-turn", gaveUp: ["A"] }],
  ["no-heartbeat", { is: "without-lock", who: "C" }],
  ["closed-channel-published", { is: "fails", who: "A" }],
  ["watchdog-outlives", { is: "stuck", who: "B" }],
  ["neighbour-published", { is: "own-lock", who: "B" }],
  ["event-before-latch-published", { is: "own-lock", who: "B" }],
  ["ghost-fair", { is: "own-lock", who: "A" }],
  ["lost-reply-redis", { is: "own-lock", who: "A" }],
  ["holder-dies-txn-published", { is: "no-successor" }],
  ["service-no-lease", { is: "manual-lock-expired" }],
  ["txn-herd", { is: "in-turn", herd: 6 }],
  ["late-release-published", { is: "overlap", times: 2 }],
  ["late-release-mended", { is: "overlap", times: 1 }],
  // A remedy that works ends well.
  ["failover-wait", { is: "in-turn" }],
  ["watchdog-stops-mended", { is: "in-turn" }],
  ["redlock-majority-forgets-durable", { is: "in-turn" }],
  // Who waits behind one that works is not stuck, nor is an observer; another lock is no false belief.
  ["redlock-one-forgets", { is: "in-turn" }],
  ["election-resigns", { is: "in-turn" }],
  ["neighbour-mended", { is: "in-turn" }],
  ["overflow-mended", { is: "in-turn" }],
  ["server-clock-back", { is: "in-turn" }],
  ["discovery-published", { is: "not-found", who: "A" }],
  ["discovery-mended", { is: "all-found" }],
  ["optimistic-pause", { is: "counted", value: 4 }],
  ["optimistic-lost-reply", { is: "miscounted", value: 3, expected: 2 }],
  ["paused-leader", { is: "stale-read" }],
])("%s ends as its text says: %o", (id, ending) => {
  expect(run(caseNamed(id)).ending).toMatchObject(ending);
});

it("the ending depends on the run: other steps in the same lab change it", () => {
  const story = caseNamed("pause-open-write");
  expect(run({ ...story, steps: [] }).ending.is).toBe("in-turn");
  expect(run({ ...story, ...plotOf(story, "fence") }).ending.is).toBe("fenced");
  const rule = caseNamed("paused-leader");
  expect(run({ ...rule, ...plotOf(rule, "kept") }).ending.is).toBe("no-harm");
  const steps = [at(0.5, { type: "crash", process: A })];
  expect(run({ ...story, steps, endsAt: 10 }).ending).toEqual({ is: "stuck", who: "B" });
  expect(run({ ...caseNamed("configuration"), endsAt: 15 }).ending.is).not.toBe("all-found");
});

it("a holder becomes stale when the lock passes to the other client", () => {
  const long = run(caseNamed("lost-heartbeat-heeded"))
    .account.spans.filter(({ process, from, to }) => process.startsWith("c") && (to ?? 48 * SECOND) - from > SECOND)
    .map(({ process, kind, from }) => `${process} ${kind} from ${Math.round(from / SECOND)}`);
  expect(long).toEqual(["c1 holder from 0", "c2 waiting from 1", "c1 stale-holder from 16", "c2 holder from 16"]);
});

it.each(NARRATED_STORIES)("$id: reaches every scene, including those after the user's turn", (story) => {
  const { chapters } = outcomeOf(story, replayOf) as StoryOutcome;
  expect(chapters.flatMap(({ scenes }) => scenes.flatMap(({ index }) => index ?? []))).toEqual([
    ...story.script.scenes.keys(),
  ]);
});

it.each([
  ["pg-row-nowait", "could not obtain lock on row"],
  ["kube-conflict", "the object has been modified"],
  ["missed-delete-compacted", "required revision has been compacted"],
  ["closed-channel-published", "nil pointer dereference"],
  ["lost-reply-zookeeper-published", /^ConnectionLoss$/],
  ["three-clients-zookeeper", /^$/],
])("%s keeps the errors that its clients received", (id, message) => {
  expect(run(caseNamed(id)).errors?.join()).toMatch(message);
});
