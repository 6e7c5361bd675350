/**
 * Starts `embed.html`. It must work in a frame that only allows scripts, and from a local file. It stores nothing and
 * never takes the focus.
 */
import { isLink } from "../../shared/link/fragment.ts";
import { redirectToRelease } from "../../shared/link/releases.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { crashLeader } from "../../playback/playback.ts";
import { directionOf, isBrowserShortcut } from "../talk/keys.ts";
import { watchSlot } from "./engine-slot.ts";
import { engine } from "./engine.ts";
import { Frame } from "./frame.tsx";
import { pauseWhenHidden } from "./in-view.ts";
import { openEmbed } from "./open.ts";
import { readOptions } from "./options.ts";
import { waitForHandshake } from "./port.ts";
import { begin, emit, hold, play, useFrame } from "./state.ts";

export async function startEmbed(root: HTMLElement): Promise<void> {
  // Listen before the first await, because the host sends its handshake as soon as the frame has loaded.
  const handshake = waitForHandshake();
  watchSlot(releaseEngine);
  listenForKeys();
  if (!(await openFromUrl())) return;
  renderRoot(root, <Frame />);
  pauseWhenHidden();
  addEventListener("popstate", () => void openFromUrl());
  const port = await handshake;
  (await import("./host.ts")).serve(port);
}

/** @returns false if the link was redirected to an older release */
async function openFromUrl(): Promise<boolean> {
  if (await redirectToRelease()) return false;
  const { options, invalidOptions } = readOptions(location, isLink(location.hash));
  await openEmbed(options, invalidOptions);
  return true;
}

/** A replay needs no engine, so only a live run is paused. */
function releaseEngine(): void {
  if (useFrame.getState().show?.playback.position().event !== null) hold("crowded");
  void engine.sleep();
}

/** A click gives the frame the keyboard focus, so keys are forwarded to keep a slide deck's clicker working. */
function listenForKeys(): void {
  /** Even without a plugin, reveal.js announces when a slide starts and stops, and accepts forwarded keys. */
  let inPlainDeck = false;
  addEventListener("message", ({ source, data }) => {
    if (source !== window.parent || useFrame.getState().emit !== null) return;
    inPlainDeck ||= data === "slide:start";
    if (data === "slide:stop") hold("hidden");
    if (data === "slide:start" && useFrame.getState().pausedBy === "hidden") void play();
  });
  addEventListener("keydown", (event) => {
    const { options, show, emit: host } = useFrame.getState();
    const { key, keyCode } = event;
    const isTalk = options.size === "talk" || inPlainDeck;
    if (show === null || isBrowserShortcut(event) || isControls(event, isTalk)) return;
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
function isControls({ key, target, defaultPrevented }: KeyboardEvent, isTalk: boolean): boolean {
  if (isTalk && key.startsWith("Page")) return false;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  if (defaultPrevented || ["Tab", "Enter", "Shift"].includes(key) || isIn("input, select, [role=menu]")) return true;
  return key === " " && !isTalk && isIn("button");
}
