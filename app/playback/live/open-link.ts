/**
 * Opens a link or run file. Its run is replayed from the start, which may take many seconds. A long run is shown at its
 * start meanwhile, and the user can play and seek in the part that is loaded. This module is loaded on first use.
 */
import {
  ENGINE_VERSION,
  type Goal,
  HASH_RECIPE,
  LINK_LIMITS,
  type RunId,
  type SkippedCommand,
} from "../../../engine/index.ts";
import { decodeLink, type LinkResult, type SharedRun } from "../../shared/link/link.ts";
import { decodeFile } from "../../shared/link/run-file.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { needsApproximateReplay } from "../approximate.ts";
import { EngineFailure, messageOf, PROGRESS_INTERVAL_MS, withTimeout } from "../engine/engine.ts";
import type { Compute } from "../playback.ts";
import { type LoadedStory, patchRunState, readRunState } from "../store/run-state.ts";
import type { PlayerInternals } from "./host.ts";
import { earliestOf } from "./lab-run.ts";

/** A shared run whose commands this engine version can replay. */
interface Playable extends SharedRun {
  readonly loadedStory?: LoadedStory | undefined;
  readonly isEdited?: boolean;
  /** The current version of the run's story. */
  readonly currentPlot?: LoadedStory["plot"];
  /** The commands that were skipped. Only set for an approximate replay. */
  readonly leftOut?: readonly SkippedCommand[];
}

interface Arrival {
  /** The hash at the link's position. */
  readonly hash: string;
  /** False if the user took over while the run loaded. */
  readonly isShown: boolean;
}

/** @param requestId the player's `latestRequest` when this link was requested */
export async function openLink(
  player: PlayerInternals,
  requestId: number,
  source: string | Blob,
  plays: boolean,
): Promise<LinkProblem | null> {
  const file = typeof source !== "string";
  const decoded = await withStory(file ? await decodeFile(source) : decodeLink(source));
  const run = decoded.ok ? await playableHere(player, decoded.value) : decoded;
  if (requestId !== player.latestRequest) return null;
  // Clear the errors of earlier links.
  patchRunState(player.runId, { problems: readRunState(player.runId).problems.filter(({ kind }) => kind !== "link") });
  const problem = run.ok ? await show(player, run.value, plays) : run.problem;
  if (problem !== null)
    player.report({ kind: "link", link: problem, kept: player.connection.key !== null, ...(file && { file }) });
  return problem;
}

/** If the story is unknown or cannot be loaded, the run opens without it. */
async function withStory(decoded: LinkResult<SharedRun>): Promise<LinkResult<Playable>> {
  if (!decoded.ok || decoded.value.view.story === undefined) return decoded;
  const { spec, commands, view } = decoded.value;
  const stories = await import("./stories.ts").catch(() => null);
  const story = stories?.storyNamed(view.story);
  if (stories === null || story === undefined) return decoded;
  return {
    ok: true,
    value: {
      ...decoded.value,
      isEdited: !stories.isAsWritten(story, spec, commands),
      loadedStory: stories.storyForLink(story, spec, commands),
      currentPlot: stories.loadStory(story).plot,
    },
  };
}

async function playableHere(player: PlayerInternals, run: Playable): Promise<LinkResult<Playable>> {
  const compute: Compute = (task) => player.compute(task);
  try {
    return (await needsApproximateReplay(run, compute)) ? await reinterpret(run, compute) : { ok: true, value: run };
  } catch (error) {
    return { ok: false, problem: notReplayable(player, error as Error) };
  }
}

async function reinterpret(run: Playable, compute: Compute): Promise<LinkResult<Playable>> {
  const { spec, commands, at, currentPlot } = run;
  const rerunResult = await compute(async (engine) => {
    const story = currentPlot && { spec: currentPlot.spec, commands: await engine.commandsOf(currentPlot) };
    return await engine.rerunCommands({ spec, commands, at, story, eventsMax: LINK_LIMITS.events });
  });
  if (rerunResult === null)
    return { ok: false, problem: { why: "too-large", of: "events", limit: LINK_LIMITS.events } };
  return { ok: true, value: { ...run, ...rerunResult } };
}

async function show(player: PlayerInternals, run: Playable, plays: boolean): Promise<LinkProblem | null> {
  const { connection } = player;
  const { spec, commands, n, at, hash, version, recipe, view, leftOut } = run;
  const opened = await player.open(
    spec,
    commands,
    { n, at },
    { ...view, loadedStory: run.loadedStory, isEdited: run.isEdited },
  );
  if (opened instanceof Error) return notReplayable(player, opened);
  // An approximate replay has no branches.
  if (leftOut === undefined && (run.futures ?? run.name) !== undefined)
    await player.setBranches({ name: run.name, futures: run.futures });
  // Older links name the log as their panel instead.
  patchRunState(player.runId, {
    linkTab: { id: view.tab },
    isStack: view.stack ?? view.tab === "log",
    focus: view.focus,
  });
  if (leftOut !== undefined)
    player.report({ kind: "retold", by: version > ENGINE_VERSION ? "newer" : "older", leftOut });
  const there =
    opened.update.goal === null
      ? { hash: opened.update.hash, isShown: true }
      : await load(player, opened.key, { n, at });
  if (there instanceof Error) {
    // Restore the previous run, which was kept open for this case.
    connection.retire(connection.swap(opened.before));
    player.invalidate();
    return notReplayable(player, there);
  }
  // If the engine failed, both runs are already gone.
  if (connection.key !== null) connection.retire(opened.before);
  if (there === null) return null;
  const comparable = leftOut === undefined && recipe === HASH_RECIPE;
  if (comparable && there.hash !== hash) player.report({ kind: "diverged", n, expected: hash, actual: there.hash });
  if (!there.isShown) return null;
  if (view.compared !== undefined && view.compared < readRunState(player.runId).branches) player.compare(view.compared);
  else if (plays) player.play();
  return null;
}

/** Loads the rest of a run, and moves to the link's position unless the user has played, stepped or sought. */
async function load(player: PlayerInternals, key: RunId, goal: Goal): Promise<Arrival | Error | null> {
  const state = () => readRunState(player.runId);
  if (earliestOf(state()) > 0) await player.seek(0);
  const start = state().view;
  let isShown = true;
  const unsubscribe = player.subscribe(() => {
    const { playing, view } = state();
    if (!isShown || !(playing || view.n !== start.n || view.at !== start.at)) return;
    isShown = false;
    player.acceptTyped();
  });
  const hash = await loadInSteps(player, key, goal);
  unsubscribe();
  if (typeof hash !== "string") return hash;
  if (isShown) await player.seek(goal.at);
  return { hash, isShown };
}

/** @returns the hash at the link's position, or null if the loading was stopped or another run replaced this one */
async function loadInSteps(player: PlayerInternals, key: RunId, goal: Goal): Promise<string | Error | null> {
  const { connection } = player;
  // This call bypasses the connection's queue, where it would hold up playback.
  const step = async (): Promise<string | Error | null> => {
    const { engine } = connection;
    if (engine === null || connection.key !== key) return null;
    return await withTimeout(engine.coordinator.load(key, PROGRESS_INTERVAL_MS), engine.lastError).catch(
      (error: Error) => error,
    );
  };
  let loadedAt = 0;
  for (let stepping = step(); ;) {
    const hash = await stepping;
    if (connection.key !== key) return null;
    if (hash instanceof Error) return hash;
    const isStopped = hash === null && readRunState(player.runId).goal === null;
    // The engine continues while the page draws the progress.
    if (hash === null && !isStopped) stepping = step();
    const update = await connection.call((coordinator, shown) => coordinator.loaded(shown));
    if (update !== null) player.show(update);
    if (connection.key !== key) return null;
    if (hash !== null) return hash;
    // After a command, the head is that of the new branch.
    const { origin, end } = player.position();
    loadedAt = Math.max(loadedAt, end);
    if (isStopped) {
      player.report({ kind: "partly-loaded", loaded: Math.max(0, loadedAt - origin), of: goal.at - origin });
      return null;
    }
  }
}

function notReplayable({ connection }: PlayerInternals, error: Error): LinkProblem {
  if (error instanceof EngineFailure) connection.fail(error);
  return { why: "not-replayable", detail: messageOf(error) };
}
