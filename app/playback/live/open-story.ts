/** Has a story performed, opens it at its start and plays it. */
import type { Speed } from "../../shared/speed.ts";
import { programFor } from "../engine/engine.ts";
import { readWorld } from "../store/worlds.ts";
import type { Host } from "./host.ts";
import { loadStory, storyNamed } from "./stories.ts";

/** What comes before a lock story is not worth a longer wait: from there on it is seen. */
const LEAD_BUDGET_MS = 60_000;

/** The player's `runsAsked` and speed when the story was asked for. */
interface Asked {
  readonly ticket: number;
  readonly speed: Speed;
}

/** False when there is no such story, when it does not stand, and when something else was asked for meanwhile. */
export async function openStory(player: Host, { ticket, speed }: Asked, id: string, future?: string): Promise<boolean> {
  const { line } = player;
  const story = storyNamed(id);
  if (story === undefined) {
    player.report({ kind: "parameter", name: "story", value: id });
    return false;
  }
  const { spec, startsAt } = story;
  const told = loadStory(story, future);
  const isEdited = told.plot.steps !== story.steps;
  const commands = await line.ask(programFor(spec), ({ coordinator }) => coordinator.perform(told.plot));
  if (commands instanceof Error) return line.notStarted(commands);
  if (ticket !== player.runsAsked) return false;
  if (!(await player.start(spec, commands, { story: id, loadedStory: told, isEdited })) || ticket !== player.runsAsked)
    return false;
  // The cluster finds its leader before a lock story begins: nobody need wait for that.
  if (startsAt > 0) await player.jump((coordinator, key) => coordinator.advance(key, startsAt, LEAD_BUDGET_MS));
  const isChosen = speed === "auto" || readWorld(player.world).speed !== speed;
  if (spec.config.lab !== undefined && !isChosen) player.setSpeed(1);
  player.play();
  return true;
}
