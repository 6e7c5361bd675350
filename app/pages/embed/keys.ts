/** The keyboard inside an embed. */
import { crashLeader } from "../../playback/playback.ts";
import { directionOf, isBrowserShortcut } from "../talk/keys.ts";
import { begin, emit, pauseFor, play, useFrame } from "./state.ts";

/** A click gives the frame the keyboard focus, so keys are forwarded to keep a slide deck's clicker working. */
export function listenForKeys(): void {
  /** Even without a plugin, reveal.js announces when a slide starts and stops, and accepts forwarded keys. */
  let inPlainDeck = false;
  addEventListener("message", ({ source, data }) => {
    if (source !== window.parent || useFrame.getState().emit !== null) return;
    inPlainDeck ||= data === "slide:start";
    if (data === "slide:stop") pauseFor("hidden");
    if (data === "slide:start" && useFrame.getState().pausedBy === "hidden") void play();
  });
  addEventListener("keydown", (event) => {
    const { options, show, emit: host } = useFrame.getState();
    const { key, keyCode } = event;
    const isTalk = options.size === "talk" || inPlainDeck;
    if (show === null || isBrowserShortcut(event) || belongsToControl(event, isTalk)) return;
    const direction = directionOf(event);
    if (isTalk && key.toLowerCase() === "l" && (options.act ?? "all") === "all") crashLeader(show.playback);
    else if (options.keys === "own" || (isTalk && window.parent === window)) {
      if (direction === undefined) return;
      event.preventDefault();
      void begin(show).then(() => show[direction]());
    } else if (host !== null) emit({ type: "key", key, keyCode });
    else if (isTalk) window.parent.postMessage(JSON.stringify({ method: "triggerKey", args: [keyCode] }), "*");
    if (isTalk && direction !== undefined) event.preventDefault();
  });
}

/** Whether the focused control needs this key. In a talk, Space advances even if a button has the focus. */
function belongsToControl({ key, target, defaultPrevented }: KeyboardEvent, isTalk: boolean): boolean {
  if (isTalk && key.startsWith("Page")) return false;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  if (defaultPrevented || ["Tab", "Enter", "Shift"].includes(key) || isIn("input, select, [role=menu]")) return true;
  return key === " " && !isTalk && isIn("button");
}
