/**
 * Opens what a link or a run file describes. A link holds no picture: its run is replayed from the start, which may take many seconds.
 * The run is shown on its way, and whoever moves it meanwhile has it there. Fetched with the first link.
 */
import {
  type Coordinator,
  ENGINE_VERSION,
  HASH_RECIPE,
  type LeftOut,
  LINK_LIMITS,
  type Moment,
  present,
  replaysExactly,
  type WorldId,
} from "../../../engine/index.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { patchWorld, readWorld, type LoadedStory } from "../store/worlds.ts";
import { EngineFailure, messageOf, PICTURE_MS } from "../engine/engine.ts";
import type { Host } from "./host.ts";
import { decodeLink, type Outcome, type SharedRun } from "../../shared/link/link.ts";
import { decodeFile } from "../../shared/link/run-file.ts";

/** With a record that this engine can replay. */
interface Playable extends SharedRun {
  readonly told?: LoadedStory | undefined;
  readonly isEdited?: boolean;
  /** Its story as it goes today. */
  readonly today?: LoadedStory["plot"];
  /** Only of another engine's. */
  readonly leftOut?: readonly LeftOut[];
}

/** @param ticket `runsAsked` when it was asked for */
export async function openLink(
  player: Host,
  ticket: number,
  source: string | Blob,
  plays: boolean,
): Promise<LinkProblem | null> {
  const file = typeof source !== "string";
  const decoded = await withStory(file ? await decodeFile(source) : decodeLink(source));
  const run = decoded.ok && !replaysExactly(decoded.value.version) ? await toldAnew(player, decoded.value) : decoded;
  if (ticket !== player.runsAsked) return null;
  // What was wrong with an earlier link is not said of this one.
  patchWorld(player.world, { problems: readWorld(player.world).problems.filter(({ kind }) => kind !== "link") });
  const problem = run.ok ? await show(player, run.value, plays) : run.problem;
  if (problem !== null)
    player.report({ kind: "link", link: problem, kept: player.line.key !== null, ...(file && { file }) });
  return problem;
}

/** A story that is not known, or cannot be fetched, leaves a run like any other. */
async function withStory(decoded: Outcome<SharedRun>): Promise<Outcome<Playable>> {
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
      told: stories.toldInLink(story, spec, commands),
      today: stories.loadStory(story).plot,
    },
  };
}

async function toldAnew(player: Host, run: Playable): Promise<Outcome<Playable>> {
  const { spec, commands, at, today } = run;
  const retold = await player.line.ask("systems", async ({ coordinator }) => {
    const story = today && { spec: today.spec, commands: await coordinator.perform(today) };
    return await present(
      coordinator.retell?.({ spec, commands, at, story, eventsMax: LINK_LIMITS.events }),
      "a program that tells anew",
    );
  });
  if (retold instanceof Error) return { ok: false, problem: notReplayable(player, retold) };
  if (retold === null) return { ok: false, problem: { why: "too-large", of: "events", limit: LINK_LIMITS.events } };
  return { ok: true, value: { ...run, ...retold } };
}

async function show(player: Host, run: Playable, plays: boolean): Promise<LinkProblem | null> {
  const { line } = player;
  const { spec, commands, n, at, hash, version, recipe, view, leftOut } = run;
  const opened = await player.open(
    spec,
    commands,
    { n, at },
    { ...view, loadedStory: run.told, isEdited: run.isEdited },
  );
  if (opened instanceof Error) return notReplayable(player, opened);
  // Records of another engine fit no run of this one.
  if (leftOut === undefined && (run.futures ?? run.name) !== undefined)
    await player.setBranches({ name: run.name, futures: run.futures });
  patchWorld(player.world, { linkTab: { id: view.tab } });
  if (leftOut !== undefined)
    player.report({ kind: "retold", by: version < ENGINE_VERSION ? "older" : "newer", leftOut });
  const there = await replay(player, { ...opened.moment, branches: readWorld(player.world).branches });
  if (there instanceof Error) {
    // The run before was kept for this, and goes on where it was.
    line.retire(line.swap(opened.before));
    player.invalidate();
    return notReplayable(player, there);
  }
  // An engine that failed has taken both with it.
  if (line.key !== null) line.retire(opened.before);
  if (there?.delta.n !== n) return null;
  const comparable = replaysExactly(version) && recipe === HASH_RECIPE;
  if (comparable && there.hash !== hash) player.report({ kind: "diverged", n, expected: hash, actual: there.hash });
  if (view.compared !== undefined && view.compared < readWorld(player.world).branches) player.compare(view.compared);
  else if (plays) player.play();
  return null;
}

/** Picture after picture, until the run is at its moment or was moved elsewhere. Null when another one is shown. */
async function replay(player: Host, opened: Moment): Promise<Moment | Error | null> {
  const { key } = player.line;
  const goOn = async (coordinator: Coordinator, shown: WorldId): Promise<Moment | Error | null> =>
    shown === key ? await coordinator.replay(key, PICTURE_MS).catch((error: Error) => error) : null;
  let moment = opened;
  while (moment.goal !== null) {
    const asking = player.line.call(goOn);
    // The engine goes on while the page draws where it was. Other calls have their turn in between.
    player.show(moment);
    // oxlint-disable-next-line no-await-in-loop
    const next = await asking;
    if (next === null) return null;
    if (next instanceof Error) return next;
    moment = next;
  }
  player.show(moment);
  return moment;
}

function notReplayable({ line }: Host, error: Error): LinkProblem {
  if (error instanceof EngineFailure) line.fail(error);
  return { why: "not-replayable", detail: messageOf(error) };
}
