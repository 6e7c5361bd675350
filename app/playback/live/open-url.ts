/** What an address asks for: the fragment's link if it opens, else the story or the run that the parameters name. */
import type { RunSpec } from "../../../engine/index.ts";
import { parseParams } from "../../shared/url/location.ts";
import { type Parameters, readParameters } from "../../shared/url/parameters.ts";
import { patchWorld, readWorld } from "../store/worlds.ts";
import type { LivePlayback } from "./controls.ts";
import { FIRST_SPEC } from "./first-spec.ts";
import { FIRST_LOCK_STORY, SUBJECT_SPECS, SUBJECT_SPEEDS } from "./subjects.ts";

export interface Address {
  /** With its question mark, or empty. */
  readonly search: string;
  /** With its hash sign, or empty. */
  readonly hash: string;
}

/**
 * Opens the world, and plays it when `autoplay` says so; without that parameter a new run plays if `plays`, and a
 * link's run waits at its moment. What does not validate is reported to the store and left out of account. A reader who
 * was quicker, and asked for another run meanwhile, has that one.
 */
export async function startFrom(player: LivePlayback, { search, hash }: Address, plays: boolean): Promise<void> {
  const { values, problems } = readParameters(parseParams(search));
  for (const problem of problems) player.report(problem);
  await openParameters(player, values, hash, plays);
}

/** As `startFrom`, for parameters that are already validated. */
export async function openParameters(
  player: LivePlayback,
  values: Parameters,
  hash: string,
  plays: boolean,
): Promise<void> {
  const file = hash === "#file" ? await (await import("../../shared/link/file-handoff.ts")).takeOver() : null;
  const linked = file !== null || (hash !== "" && (await import("../../shared/link/releases.ts")).isLink(hash));
  if (player.runsAsked > 0) return;
  if (values.speed !== undefined) player.setSpeed(values.speed);
  const done = linked
    ? (await player.loadLink(file ?? hash, values.autoplay)) === null
    : await tellNamed(player, values, plays);
  if (done || player.runsAsked > 1) return;
  if (values.sandbox === "etcd") player.setSpeed(values.speed ?? SUBJECT_SPEEDS.etcd);
  const stands = await player.restart(specOf(values, FIRST_SPEC.seed));
  if (stands && (values.autoplay ?? plays)) player.play();
}

/** The run that the parameters ask for; `seed` where they name none. */
export function specOf(values: Parameters, seed: number): RunSpec {
  const { config } = SUBJECT_SPECS[values.sandbox === "etcd" ? "etcd" : "raft"];
  const { members = config.members, timing = config.timing } = values;
  return { seed: values.seed ?? seed, config: { ...config, members, timing } };
}

/** False when no story is named, or one that does not exist. */
async function tellNamed(player: LivePlayback, values: Parameters, plays: boolean): Promise<boolean> {
  const { sandbox, story: id = sandbox === "locks" ? FIRST_LOCK_STORY : undefined, speed, autoplay } = values;
  if (id === undefined) return false;
  const stands = await player.openStory(id);
  if (player.runsAsked > 1) return true;
  if (!stands) return false;
  // There it is told what the rule is for that the story begins by switching off.
  const first = readWorld(player.world).loadedStory?.plot.steps[0]?.deed;
  if (first?.do === "command" && first.command.type === "settings")
    patchWorld(player.world, { linkTab: { id: "cases" } });
  if (speed !== undefined) player.setSpeed(speed);
  if (!(autoplay ?? plays)) player.pause();
  return true;
}
