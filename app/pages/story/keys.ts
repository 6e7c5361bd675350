/** The keys of a story, a clicker's among them. */
import { heardLeader, primaryAt } from "../../../engine/replay.ts";
import type { Narrator } from "../../playback/replay/replay-player.ts";

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

export function followKeys(narrator: Narrator): void {
  addEventListener("keydown", (event) => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
    if (ctrlKey || metaKey || altKey || isIn("dialog")) return;
    const { scene, film, at } = narrator.state;
    const [step, leader] = [STEPS[key], heardLeader(film, at)?.id ?? primaryAt(film, at)];
    if (step !== undefined && !isIn("input")) void narrator.show(scene + step);
    else if (key === " " && !isIn("button, summary")) narrator.toggle();
    else if (key.toLowerCase() === "l" && leader !== null) void narrator.act({ type: "crash", process: leader });
    else return;
    event.preventDefault();
  });
}
