/**
 * Makes the link of a run, and opens what one describes. A link holds no picture: its run is replayed from the start,
 * which may take many seconds. The run is shown on its way, and whoever moves it meanwhile has it there. Fetched with the
 * first link.
 */
import {
  type Coordinator,
  ENGINE_VERSION,
  type Goal,
  type Moment,
  type Recorded,
  type Recording,
  type RunSpec,
  type WorldId,
} from "../../engine/index.ts";
import type { LinkProblem, Problem } from "../store/problem.ts";
import type { WorldState } from "../store/worlds.ts";
import { type Engine, EngineFailure, messageOf, PICTURE_MS } from "./engine.ts";
import { decodeLink, encodeLink, type Outcome } from "./link.ts";
import type { SharedView } from "./link-body.ts";

/** What stands on the page, and where it runs. */
export interface Shown {
  readonly engine: Engine | null;
  readonly key: WorldId | null;
  readonly world: Partial<WorldState>;
}

/** A run that was opened, and the one that it took the place of. */
export interface Opened {
  readonly moment: Moment;
  readonly before: Shown;
}

/** What a link needs of the player. */
export interface LinkHost {
  linkTab: string | null;
  /** The coordinator's name of the run that is shown; null when there is none. */
  readonly key: WorldId | null;
  open(spec: RunSpec, commands: readonly Recorded[], goal: Goal, view: SharedView): Promise<Opened | Error>;
  call<T>(call: (coordinator: Coordinator, key: WorldId) => Promise<T>): Promise<T | null>;
  show(moment: Moment): void;
  swap(shown: Shown): Shown;
  retire(shown: Shown): void;
  fail(error: unknown): void;
  report(problem: Problem): void;
  invalidate(): void;
  play(): void;
}

/** @param address the page's, without its fragment */
export async function makeLink(
  address: string,
  recording: Recording | null,
  view: SharedView,
): Promise<Outcome<string>> {
  if (recording === null) return { ok: false, problem: { why: "not-replayable", detail: "no run" } };
  const fragment = await encodeLink({ ...recording, view });
  return fragment.ok ? { ok: true, value: `${address}#${fragment.value}` } : fragment;
}

export async function openLink(player: LinkHost, text: string, plays: boolean): Promise<LinkProblem | null> {
  const decoded = await decodeLink(text);
  if (!decoded.ok) return refuse(player, decoded.problem);
  const { spec, commands, n, at, hash, version, view } = decoded.value;
  player.linkTab = view.tab ?? null;
  const opened = await player.open(spec, commands, { n, at }, view);
  if (opened instanceof EngineFailure) player.fail(opened);
  if (opened instanceof Error) return refuse(player, { why: "not-replayable", detail: messageOf(opened) });
  const there = await replay(player, opened.moment);
  if (there instanceof Error) {
    // The run before was kept for this, and goes on where it was.
    player.retire(player.swap(opened.before));
    player.invalidate();
    return refuse(player, { why: "not-replayable", detail: messageOf(there) });
  }
  // An engine that failed has taken both with it.
  if (player.key !== null) player.retire(opened.before);
  if (there?.delta.n !== n) return null;
  if (there.hash !== hash)
    player.report({ kind: "diverged", n, expected: hash, actual: there.hash, theirs: version, ours: ENGINE_VERSION });
  if (plays) player.play();
  return null;
}

/** Picture after picture, until the run is at its moment or was moved elsewhere. Null when another one is shown. */
async function replay(player: LinkHost, opened: Moment): Promise<Moment | Error | null> {
  const { key } = player;
  const goOn = async (coordinator: Coordinator, shown: WorldId): Promise<Moment | Error | null> =>
    shown === key ? await coordinator.replay(key, PICTURE_MS).catch((error: Error) => error) : null;
  let moment = opened;
  while (moment.goal !== null) {
    const asking = player.call(goOn);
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

function refuse(player: LinkHost, problem: LinkProblem): LinkProblem {
  player.report({ kind: "link", link: problem, kept: player.key !== null });
  return problem;
}
