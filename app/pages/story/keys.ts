/** The keys of a story, a clicker's among them. */
import { heardLeader, primaryAt } from "../../../engine/replay.ts";
import type { ReplayPlayer } from "../../playback/replay/replay-player.ts";

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

export function followKeys(player: ReplayPlayer): void {
  addEventListener("keydown", (event) => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
    if (ctrlKey || metaKey || altKey || isIn("dialog")) return;
    const { scene, replay, at } = player.state;
    const [step, leader] = [STEPS[key], heardLeader(replay, at)?.id ?? primaryAt(replay, at)];
    if (step !== undefined && !isIn("input")) void player.show(scene + step);
    else if (key === " " && !isIn("button, summary")) player.toggle();
    else if (key.toLowerCase() === "l" && leader !== null) void player.act({ type: "crash", process: leader });
    else return;
    event.preventDefault();
  });
}
