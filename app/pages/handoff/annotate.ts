/** The Annotate buttons of the sandbox and the story page. */
import { currentLang } from "../../i18n/store.ts";
import type { SharedRecording } from "../../playback/outgoing.ts";
import type { Playback } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { goTo } from "./source.ts";
import { fromSandbox, fromStory } from "./starting-point.ts";

/** @param drafted the run with the story of its figure */
export async function annotateRun(playback: Playback, drafted?: SharedRecording): Promise<void> {
  playback.pause();
  await goTo("annotate", drafted ?? (await fromSandbox(playback)), (task) => playback.compute(task));
}

export async function annotateStory(player: ReplayPlayback, drafted?: SharedRecording): Promise<void> {
  player.pause();
  await goTo("annotate", drafted ?? (await fromStory(player, currentLang())), (task) => player.compute(task));
}
