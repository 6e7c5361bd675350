/** The search gets each case's settings without its fault, and must find the case's failures with a fault of that kind. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { present } from "../../base/assert.ts";
import { LAB_STORIES } from "../../labs/all-stories.ts";
import { goalOf, isLock } from "../../labs/catalog.ts";
import type { LabStory, StoryAction } from "../../labs/story-data.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";
import { scenarioOf } from "../lab-story.ts";
import { run } from "../run.ts";
import { LabExecution } from "./lab-execution.ts";
import { faultsAt, shorterThan } from "./lab-plan.ts";
import { contendersOf } from "./lab-setups.ts";
import type { LabTrialResult } from "./lab-types.ts";
import { timingOf } from "./lab-timing.ts";

const REPAIRS = ["resume", "restart", "heal", "mend"];

function kindOf(action: StoryAction) {
  if (action.do === "delay") return "delayed-request";
  if (action.do === "drop") return action.message.answer ? "lost-reply" : "other";
  if (action.do === "to-leader") return action.type === "crash" ? "leader-crash" : "other";
  if (action.do === "leader-clock") return action.driftPpm === 0 ? "clock-jump" : "other";
  const { command } = action;
  if (REPAIRS.includes(command.type)) return [];
  if (command.type === "partition" || command.type === "cut") return "partition";
  if (command.type === "clock") return command.driftPpm === 0 ? "clock-jump" : "other";
  if (command.type === "pause") return command.process.startsWith("c") ? "pause" : "other";
  if (command.type === "crash") return command.process.startsWith("c") ? "crash" : "leader-crash";
  return "other";
}

/** Runs the case with its own fault, for long enough to tell whether a client waits for ever. */
function failuresOf(story: LabStory) {
  const { lab } = story;
  const scenario = scenarioOf(story);
  const within = timingOf(lab).turnBound * lab.clients.length;
  const isWaiting = run({ ...scenario, properties: [] }).lab?.clients.some(
    ({ state, liveness }) => liveness === "running" && ["waiting", "acquiring"].includes(state),
  );
  const { verdicts } = run({
    ...scenario,
    endsAt: scenario.endsAt + (isWaiting ? within : 0),
    properties: [
      ...(isLock(lab.system) ? ([{ is: "exclusion" }, { is: "lost-update" }] as const) : []),
      ...(goalOf(lab.system) === "version" ? ([{ is: "count" }] as const) : []),
      { is: "progress", within },
      { is: "no-exception" },
    ],
  });
  const names: Record<string, string> = { exclusion: "overlap", "lost-update": "stale-write", count: "stale-write" };
  const violated = verdicts.filter(
    ({ violation }) => violation && (!violation.process || contendersOf(lab).includes(violation.process)),
  );
  return [...new Set(violated.map(({ property }) => names[property.is] ?? "no-progress"))];
}

/** @param kind undefined for a case that has no fault */
function missedIn(story: LabStory, kind: string | undefined, failures: readonly string[]) {
  const missing = new Set(failures);
  const { spec } = scenarioOf(story);
  const note = ({ failures: found, troubles }: LabTrialResult): void => {
    for (const failure of found) missing.delete(failure.kind);
    if (troubles.some(({ error }) => error !== null)) missing.delete("no-progress");
  };
  const survey = new LabExecution(ALL_SYSTEMS, spec, { recordsVisits: true });
  note(survey.run([]));
  for (const fault of faultsAt(
    { name: "given", lab: story.lab },
    survey.recorder?.visits ?? [],
    survey.simulation.now,
  )) {
    if (missing.size === 0 || fault.kind !== kind) continue;
    const probe = new LabExecution(ALL_SYSTEMS, spec);
    note(probe.run([fault]));
    const history = probe.monitor.history(probe.simulation.now);
    for (const shorter of probe.injected.flatMap((one) => shorterThan(one, story.lab, history)))
      note(new LabExecution(ALL_SYSTEMS, spec).run([shorter]));
  }
  return [...missing].map((failure) => `${story.id}: ${failure}`);
}

const SEARCHED = LAB_STORIES.map((story) => ({ story, kinds: story.steps.flatMap(({ action }) => kindOf(action)) }))
  .filter(({ kinds }) => kinds.length <= 1 && kinds[0] !== "other")
  .map(({ story, kinds }) => ({ story, kind: kinds[0] }));

/** Each failing case with its failures, so that none can drop out of the search unnoticed. */
const PINNED: Record<string, string[]> = JSON.parse(
  readFileSync(new URL("failing-cases.json", import.meta.url), "utf8"),
);

it("every pinned case is searched", () => {
  expect(SEARCHED.map(({ story }) => story.id)).toEqual(expect.arrayContaining(Object.keys(PINNED)));
});

it.each(SEARCHED)("$story.id fails as pinned", ({ story }) => {
  expect(failuresOf(story), "its entry in failing-cases.json").toEqual(PINNED[story.id] ?? []);
});

/** One case for each kind of fault. The long tier sets SEARCH_CASES=all. */
const SAMPLE = [
  "pause-open-write",
  "waiter-dies-published",
  "cut-off-published",
  "pg-version-lost-reply",
  "missed-delete-published",
  "pg-row-failover",
  "fast-client-clock",
];

it.each(process.env["SEARCH_CASES"] === "all" ? Object.keys(PINNED) : SAMPLE)(
  "the search finds the failures of %s",
  { timeout: 600_000 },
  (id) => {
    const { story, kind } = present(
      SEARCHED.find((one) => one.story.id === id),
      id,
    );
    expect(missedIn(story, kind, present(PINNED[id], id))).toEqual([]);
  },
);
