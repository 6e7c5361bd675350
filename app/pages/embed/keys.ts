/** After a click into the frame, the keys are here. A deck gets them back, so that its clicker goes on working. */
import { crashLeader } from "../../playback/playback.ts";
import { directionOf, isBrowserShortcut } from "../talk/keys.ts";
import { begin, emit, hold, play, useFrame } from "./state.ts";

export function followKeys(): void {
  /** reveal.js says when a slide starts and stops, and takes keys, without any plugin. */
  let inPlainDeck = false;
  addEventListener("message", ({ source, data }) => {
    if (source !== window.parent || useFrame.getState().emit !== null) return;
    inPlainDeck ||= data === "slide:start";
    if (data === "slide:stop") hold("hidden");
    if (data === "slide:start" && useFrame.getState().held === "hidden") void play();
  });
  addEventListener("keydown", (event) => {
    const { asked, show, emit: host } = useFrame.getState();
    const { key, keyCode } = event;
    const isTalk = asked.size === "talk" || inPlainDeck;
    if (show === null || isBrowserShortcut(event) || isControls(event, isTalk)) return;
    const way = directionOf(event);
    if (isTalk && key.toLowerCase() === "l" && (asked.act ?? "all") === "all") crashLeader(show.playback);
    else if (asked.keys === "own" || (isTalk && window.parent === window)) {
      if (way === undefined) return;
      event.preventDefault();
      void begin(show).then(() => show[way]());
    } else if (host !== null) emit({ type: "key", key, keyCode });
    else if (isTalk) window.parent.postMessage(JSON.stringify({ method: "triggerKey", args: [keyCode] }), "*");
    if (isTalk && way !== undefined) event.preventDefault();
  });
}

/** In a talk, Space is the clicker's even where a click has left the focus on a button. */
function isControls({ key, target, defaultPrevented }: KeyboardEvent, isTalk: boolean): boolean {
  if (isTalk && key.startsWith("Page")) return false;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  if (defaultPrevented || ["Tab", "Enter", "Shift"].includes(key) || isIn("input, select, [role=menu]")) return true;
  return key === " " && !isTalk && isIn("button");
}
