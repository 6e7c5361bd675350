/** Finds, creates and compares the "What if" branches of a live run. Loaded on first use. */
import {
  type Branch,
  type Coordinator,
  divergenceOf,
  FILE_LIMITS,
  LINK_LIMITS,
  type Micros,
  type RunRecording,
  timingOf,
} from "../../../engine/index.ts";
import { type Alternative, type ComparedRuns, isFault, kindOf } from "../branching.ts";
import { patchRunState, readRunState, type RunState } from "../store/run-state.ts";
import { endOf } from "../store/selectors.ts";
import type { PlayerInternals } from "./host.ts";

type FullCoordinator = Required<Coordinator>;

export async function alternativesOf(player: PlayerInternals): Promise<Alternative[]> {
  const fault = (await player.recording())?.commands.find(({ command }) => isFault(kindOf(command)));
  const { view, loadedStory } = readRunState(player.runId);
  const resource = view.lab?.resource;
  const isLost = resource?.fenced === false && resource.writes.some(({ fate }) => fate === "stale");
  const scripted: Alternative[] = [
    ...(isLost ? [{ id: "fence", label: "addFence" } as const] : []),
    ...(view.settings.broken.length > 0 ? [{ id: "kept", label: "keepRule" } as const] : []),
  ].filter(({ id }) => loadedStory?.branchNames?.includes(id));
  return fault === undefined ? scripted : [...scripted, { id: fault.at, label: { without: kindOf(fault.command) } }];
}

export async function comparedRunsOf(player: PlayerInternals): Promise<ComparedRuns | null> {
  const run = await player.recording();
  const state = readRunState(player.runId);
  const other = run?.futures?.[state.compared ?? -1];
  if (run === null || other === undefined) return null;
  return { runs: [run, { ...other, spec: run.spec }], until: horizonOf(run, other, state), canSwitch: true };
}

export async function whatIf(player: PlayerInternals, change: Micros | string): Promise<void> {
  const { key } = player.connection;
  const run = await player.recording();
  if (run === null) return;
  const { headAt, recordEndsAt: at = headAt, story } = readRunState(player.runId);
  const made = await player
    .compute(async (engine) => {
      const commands = await (typeof change === "string"
        ? ofStory(engine, run, story, change)
        : without(engine, run, change));
      return await engine.rerunCommands({ spec: run.spec, commands, at, eventsMax: FILE_LIMITS.events });
    })
    .catch((error: unknown) => player.reportError(error));
  if (made === undefined) return;
  const { name, futures: others = [] } = (await player.recording()) ?? {};
  if (made === null || key !== player.connection.key) return;
  const known = others.findIndex(({ commands }) => divergenceOf(commands, made.commands) === null);
  if (known < 0) await player.setBranches({ name, futures: [...others, { commands: made.commands, n: made.n, at }] });
  patchRunState(player.runId, { compared: known < 0 ? others.length : known });
}

async function without(engine: FullCoordinator, { spec, commands }: RunRecording, at: Micros) {
  const marked = await engine.markMessages(spec, commands);
  return marked.map((recorded) =>
    recorded.at === at && recorded.command.type !== "outside"
      ? { at, command: recorded.command, skipped: true }
      : recorded,
  );
}

async function ofStory(
  engine: FullCoordinator,
  { spec, commands }: RunRecording,
  id: string | undefined,
  branch: string,
) {
  const { storyNamed, loadStory } = await import("./stories.ts");
  const story = storyNamed(id);
  return story === undefined ? commands : await engine.commandsOf({ ...loadStory(story, branch).plot, spec });
}

/** Branches that have just diverged run on for this many election timeouts, plus one lease TTL. */
const ELECTIONS = 4;

/** The time up to which two branches are compared: as far as either has run, and long enough to show an effect. */
function horizonOf({ spec, commands }: RunRecording, other: Branch, state: RunState): Micros {
  const { headAt, headN, loadedStory, recordEndsAt } = state;
  if (recordEndsAt !== undefined) return recordEndsAt;
  const { tick, electionTicks, electionSpreadTicks } = timingOf(spec.config);
  const settles = ELECTIONS * (electionTicks + electionSpreadTicks) * tick + (spec.config.lab?.params.ttl ?? 0);
  const { n = 0, at = 0 } = divergenceOf(commands, other.commands) ?? {};
  // A run file may name a divergence that would take minutes to reach.
  if (n > headN + LINK_LIMITS.events) return headAt;
  const storyEnds = loadedStory === undefined ? 0 : endOf(loadedStory.plot);
  return Math.max(headAt, other.at, storyEnds, at + settles);
}
