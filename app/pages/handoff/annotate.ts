/** The Annotate buttons of the sandbox and the story page. */
import { currentLang } from "../../i18n/store.ts";
import type { Playback } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { goTo } from "./source.ts";
import { fromSandbox, fromStory } from "./starting-point.ts";

export async function annotateRun(playback: Playback): Promise<void> {
  playback.pause();
  await goTo("annotate", await fromSandbox(playback), (task) => playback.compute(task));
}

export async function annotateStory(player: ReplayPlayback): Promise<void> {
  player.pause();
  await goTo("annotate", await fromStory(player, currentLang()), (task) => player.compute(task));
}
