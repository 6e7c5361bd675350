/** The story page's keyboard shortcuts, including those of presentation clickers. */
import { crashLeader } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

export function listenForKeys(player: ReplayPlayback): void {
  addEventListener("keydown", (event) => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
    if (ctrlKey || metaKey || altKey || isIn("dialog")) return;
    const step = STEPS[key];
    if (step !== undefined && !isIn("input")) void player.show(player.state.scene + step);
    else if (key === " " && !isIn("button, summary")) player.toggle();
    else if (key.toLowerCase() === "l") crashLeader(player);
    else return;
    event.preventDefault();
  });
}
