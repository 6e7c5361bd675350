/**
 * Opens a link or run file. Its run is replayed from the start, which may take many seconds. Progress is shown
 * meanwhile, and a seek ends the replay early. Loaded on first use.
 */
import {
  type Coordinator,
  ENGINE_VERSION,
  HASH_RECIPE,
  LINK_LIMITS,
  present,
  replaysExactly,
  type RunUpdate,
  type SkippedCommand,
  type RunId,
} from "../../../engine/index.ts";
import { decodeLink, type LinkResult, type SharedRun } from "../../shared/link/link.ts";
import { decodeFile } from "../../shared/link/run-file.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { EngineFailure, messageOf, PROGRESS_INTERVAL_MS } from "../engine/engine.ts";
import { type LoadedStory, patchRunState, readRunState } from "../store/run-state.ts";
import type { PlayerInternals } from "./host.ts";

/** A shared run whose commands this engine version can replay. */
interface Playable extends SharedRun {
  readonly loadedStory?: LoadedStory | undefined;
  readonly isEdited?: boolean;
  /** The current version of the run's story. */
  readonly currentPlot?: LoadedStory["plot"];
  /** The commands that were skipped. Only set for a run from another engine version. */
  readonly leftOut?: readonly SkippedCommand[];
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
  const run = decoded.ok && !replaysExactly(decoded.value.version) ? await reinterpret(player, decoded.value) : decoded;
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

async function reinterpret(player: PlayerInternals, run: Playable): Promise<LinkResult<Playable>> {
  const { spec, commands, at, currentPlot } = run;
  const rerunResult = await player.connection.ask("systems", async ({ coordinator }) => {
    const story = currentPlot && { spec: currentPlot.spec, commands: await coordinator.commandsOf(currentPlot) };
    return await present(
      coordinator.rerunCommands?.({ spec, commands, at, story, eventsMax: LINK_LIMITS.events }),
      "a program that tells anew",
    );
  });
  if (rerunResult instanceof Error) return { ok: false, problem: notReplayable(player, rerunResult) };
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
  // Branches recorded by another engine version cannot be replayed.
  if (leftOut === undefined && (run.futures ?? run.name) !== undefined)
    await player.setBranches({ name: run.name, futures: run.futures });
  patchRunState(player.runId, { linkTab: { id: view.tab } });
  if (leftOut !== undefined)
    player.report({ kind: "retold", by: version < ENGINE_VERSION ? "older" : "newer", leftOut });
  const there = await replay(player, { ...opened.update, branches: readRunState(player.runId).branches });
  if (there instanceof Error) {
    // Restore the previous run, which was kept open for this case.
    connection.retire(connection.swap(opened.before));
    player.invalidate();
    return notReplayable(player, there);
  }
  // If the engine failed, both runs are already gone.
  if (connection.key !== null) connection.retire(opened.before);
  if (there?.delta.n !== n) return null;
  const comparable = replaysExactly(version) && recipe === HASH_RECIPE;
  if (comparable && there.hash !== hash) player.report({ kind: "diverged", n, expected: hash, actual: there.hash });
  if (view.compared !== undefined && view.compared < readRunState(player.runId).branches) player.compare(view.compared);
  else if (plays) player.play();
  return null;
}

/** Replays in steps until the run reaches its goal or is moved. Returns null if another run replaces it. */
async function replay(player: PlayerInternals, opened: RunUpdate): Promise<RunUpdate | Error | null> {
  const { key } = player.connection;
  const advanceReplay = async (coordinator: Coordinator, shown: RunId): Promise<RunUpdate | Error | null> =>
    shown === key ? await coordinator.replay(key, PROGRESS_INTERVAL_MS).catch((error: Error) => error) : null;
  let update = opened;
  while (update.goal !== null) {
    const asking = player.connection.call(advanceReplay);
    // The engine continues while the page draws its progress. Other calls can run between the steps.
    player.show(update);
    // oxlint-disable-next-line no-await-in-loop
    const next = await asking;
    if (next === null) return null;
    if (next instanceof Error) return next;
    update = next;
  }
  player.show(update);
  return update;
}

function notReplayable({ connection }: PlayerInternals, error: Error): LinkProblem {
  if (error instanceof EngineFailure) connection.fail(error);
  return { why: "not-replayable", detail: messageOf(error) };
}
