/** Runs a story or case to find out how its program fails, and under which row of the report card that belongs. */
import { goalOf, isLock } from "../labs/catalog.ts";
import { chosenRelease } from "../labs/config.ts";
import type { LabCase, StoryAction } from "../labs/story.ts";
import type { CaseOutcome, StoryEnding } from "../story/outcome/outcome.ts";
import { outcomeOf } from "../story/outcome/run.ts";
import type { ReplaySource } from "../story/solved.ts";
import type { Story } from "../story/story.ts";
import type { LabClientView } from "../trace/lab-view.ts";
import { scenarioOf } from "../verify/lab-case.ts";
import { run } from "../verify/run.ts";
import type { FailingCase } from "../verify/search/failing-cases.ts";
import { contendersOf, isRenewing, withOneTurn } from "../verify/search/lab/setups.ts";
import { timingOf } from "../verify/search/lab/timing.ts";
import { defaultLab } from "../verify/search/default-search.ts";

type Row = FailingCase["row"];
type Failure = FailingCase["fails"][number];

/** The nearest kind of fault that the card has. A lost request, for example, is one that is delayed for ever. */
function rowOf(action: StoryAction): Row[] {
  if (action.do === "delay") return ["delayed-request"];
  if (action.do === "drop") return [action.message.answer ? "lost-reply" : "delayed-request"];
  if (action.do === "to-leader") return action.type === "resume" ? [] : ["leader-crash"];
  if (action.do === "leader-clock") return ["clock-jump"];
  const { command } = action;
  if (command.type === "partition" || command.type === "cut") return ["partition"];
  if (command.type === "clock") return ["clock-jump"];
  if (command.type === "link") return ["delayed-request"];
  if (command.type === "hold-back") return ["pause"];
  if (command.type !== "pause" && command.type !== "crash") return [];
  return [command.process.startsWith("c") ? command.type : "leader-crash"];
}

/** Several faults count as the first, except that a partition before a server's crash only makes a server lag. */
function rowOfCase({ steps }: LabCase): Row {
  const rows = steps.flatMap(({ action }) => rowOf(action));
  return rows[0] === "partition" && rows.includes("leader-crash") ? "leader-crash" : (rows[0] ?? "none");
}

/** Runs for long enough to tell whether a client waits for ever, also behind a fault that never ends. */
function failuresIn(story: LabCase): Failure[] {
  const { lab, steps } = story;
  const [scenario, contenders] = [scenarioOf(story), contendersOf(lab)];
  const within = timingOf(lab).turnBound * lab.clients.length;
  const waiters = (clients: readonly LabClientView[] = []): LabClientView[] =>
    clients.filter(
      ({ id, state, liveness }) =>
        contenders.includes(id) && liveness === "running" && (state === "waiting" || state === "acquiring"),
    );
  const isWaiting = waiters(run({ ...scenario, properties: [] }).lab?.clients).length > 0;
  const { verdicts, lab: end } = run({
    ...scenario,
    endsAt: scenario.endsAt + (isWaiting ? within : 0),
    properties: [
      ...(isLock(lab.system) ? ([{ is: "exclusion" }, { is: "lost-update" }] as const) : []),
      ...(goalOf(lab.system) === "version" ? ([{ is: "count" }] as const) : []),
      { is: "no-exception" },
    ],
  });
  const names: Readonly<Record<string, Failure>> = {
    exclusion: "overlap",
    "no-exception": steps.length > 0 ? "throws" : "no-progress",
  };
  const violated = verdicts.flatMap(({ property, violation }) =>
    violation && (!violation.process || contenders.includes(violation.process))
      ? (names[property.is] ?? "stale-write")
      : [],
  );
  // Without a server, no lock can make progress.
  const isStuck = waiters(end?.clients).length > 0 && !endsWithoutServers(story);
  return [...new Set<Failure>([...violated, ...(isStuck ? (["no-progress"] as const) : [])])];
}

function endsWithoutServers({ lab, steps }: LabCase): boolean {
  const count = (type: string): number =>
    steps
      .flatMap(({ action }) => (action.do === "command" ? action.command : []))
      .filter((command) => command.type === type && "process" in command && command.process.startsWith("n")).length;
  return count("crash") - count("restart") >= lab.servers;
}

/** The catalogue's endings that no property of a scenario covers. A token that does not grow fences nothing. */
const BY_ENDING: Partial<Record<StoryEnding["is"], Failure>> = {
  "not-found": "no-progress",
  "holder-refused": "stale-write",
};

/** Undefined if the story has no lock program, or if that does not fail in it. */
export function failingCaseOf(given: Story, replayOf: ReplaySource): FailingCase | undefined {
  const { script: _, ...asCase } = given;
  const { id, spec, steps, endsAt } = asCase;
  const { lab } = spec.config;
  if (lab === undefined) return undefined;
  const story = { id, lab: withOneTurn(lab), seed: spec.seed, steps, endsAt, expect: [] };
  const { ending } = outcomeOf(asCase, replayOf) as CaseOutcome;
  const fails = [...new Set([...failuresIn(story), BY_ENDING[ending.is] ?? []].flat())];
  if (fails.length === 0) return undefined;
  const anyway = steps.length === 0 ? [] : failuresIn({ ...story, steps: [] });
  const release = chosenRelease(lab);
  const renews = isRenewing(lab, 0) && !isRenewing(defaultLab(`${lab.system}-${lab.variant}`), 0);
  return {
    row: rowOfCase(story),
    fails,
    ...(steps.length > 0 && fails.every((kind) => anyway.includes(kind)) && { failsAnyway: true }),
    ...(fails.join() === "stale-write" && isLock(lab.system) && !lab.fenced && { isUnfenced: true }),
    ...(release !== undefined && { release }),
    ...(renews && { renews }),
  };
}
