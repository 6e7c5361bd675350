/** Has a story recorded, opens it and plays it. Fetched with the first story. */
import type { Micros, RecordedStory, Story, Telling } from "../../engine/index.ts";
import { patchWorld, readWorld } from "../store/worlds.ts";
import type { Host } from "./host.ts";

/** How long before its first client a lock story is shown. */
const STORY_LEAD: Micros = 300_000;
/** What comes before a lock story is not worth a longer wait: from there on it is seen. */
const LEAD_BUDGET_MS = 60_000;

/** @param ticket `runsAsked` when it was asked for */
export async function tell(player: Host, ticket: number, story: Story, telling: Telling): Promise<boolean> {
  const { line } = player;
  const recorded = await line.ask(line.engine?.name ?? "register", ({ coordinator }) =>
    coordinator.recordStory(story, telling),
  );
  if (!(await start(player, ticket, story.id, recorded))) return false;
  player.play();
  return true;
}

export async function tellLab(player: Host, ticket: number, id: string): Promise<boolean> {
  const recorded = await player.line.ask("systems", ({ coordinator }) => coordinator.recordLabStory(id));
  if (!(await start(player, ticket, id, recorded))) return false;
  // The cluster finds its leader before the story begins: nobody need wait for that.
  const from = (readWorld(player.world).spec.config.lab?.warmUp ?? 0) - STORY_LEAD;
  if (from > 0) await player.jump((coordinator, key) => coordinator.advance(key, from, LEAD_BUDGET_MS));
  player.setSpeed(1);
  player.play();
  return true;
}

/** False when there is no such story, when it does not stand, and when something else was asked for meanwhile. */
async function start(
  player: Host,
  ticket: number,
  id: string,
  recorded: RecordedStory | Error | null,
): Promise<boolean> {
  if (recorded instanceof Error) return player.line.notStarted(recorded);
  if (recorded === null || ticket !== player.runsAsked) return false;
  if (!(await player.start(recorded.spec, recorded.commands)) || ticket !== player.runsAsked) return false;
  patchWorld(player.world, { story: id });
  return true;
}
