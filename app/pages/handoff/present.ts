/** The Present buttons of a story's page. */
import { outgoingRun, withSecrets } from "../../playback/outgoing.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { navigate } from "../navigate.ts";
import { goTo } from "./source.ts";

export async function presentStory(player: ReplayPlayback): Promise<void> {
  player.pause();
  const { story } = player.info().view;
  const { control } = player.story.script;
  if (control !== undefined) navigate(`?present&control=${control.name}`);
  else if (story === undefined) await goTo("present", await outgoingRun(player, withSecrets).story());
  else navigate(`?present&story=${story}`);
}
