/** Makes the link of the run that is shown. Fetched when it is first shared. */
import type { Marked, Recording } from "../../engine/index.ts";
import { readWorld } from "./store/worlds.ts";
import type { LivePlayback } from "./live/controls.ts";
import type { Host } from "./live/host.ts";
import { encodeLink, type Outcome } from "../shared/link/link.ts";
import type { SharedView } from "../shared/link/link-body.ts";

/** @param address the page's, without its fragment */
export async function makeLink(
  player: Host,
  address: string,
  recording: Recording | null,
  tab: string | undefined,
): Promise<Outcome<string>> {
  if (recording === null) return { ok: false, problem: { why: "not-replayable", detail: "no run" } };
  const { speed, story } = readWorld(player.world);
  const view = { speed, tab, story };
  const whole = await encodeMarked(player, recording, view);
  // Whoever has gone back to share less is not refused for what lies ahead, or in other futures.
  const past = recording.commands.filter(({ n, at }) => n <= recording.n && at <= recording.at);
  const link = whole.ok ? whole : await encodeMarked(player, { ...recording, commands: past, futures: [] }, view);
  return link.ok ? { ok: true, value: `${address}#${link.value}` } : link;
}

/** Marks take a replay, so a run past a limit is refused before them. */
async function encodeMarked(player: Host, recording: Recording, view: SharedView): Promise<Outcome<string>> {
  const bare = await encodeLink({ ...recording, view });
  if (!bare.ok) return bare;
  return await encodeLink({ ...recording, commands: await marked(player, recording), view });
}

/** Where the program that marks cannot be fetched, the link goes without: its own engine needs none. */
export async function marked(player: LivePlayback, { spec, commands }: Recording): Promise<readonly Marked[]> {
  if (!commands.some(({ command }) => "message" in command)) return commands;
  const marks = await player.callEngine((engine) => engine.markMessages(spec, commands));
  return marks instanceof Error ? commands : marks;
}
