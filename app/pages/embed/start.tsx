/**
 * Starts `embed.html`. It must work in a frame that only allows scripts, and from a local file. It stores nothing and
 * never takes the focus.
 */
import { isLink } from "../../shared/link/fragment.ts";
import { redirectToRelease } from "../../shared/link/releases.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { watchSlot } from "./engine-slot.ts";
import { engine } from "./engine.ts";
import { Frame } from "./frame.tsx";
import { pauseWhenHidden } from "./in-view.ts";
import { listenForKeys } from "./keys.ts";
import { openEmbed } from "./open.ts";
import { type EmbedOptions, readOptions } from "./options.ts";
import { waitForHandshake } from "./port.ts";
import { pauseFor, useFrame } from "./state.ts";

/** @param defaults the options that apply unless the URL sets them */
export async function startEmbed(root: HTMLElement, defaults: EmbedOptions = {}): Promise<void> {
  // Listen before the first await, because the host sends its handshake as soon as the frame has loaded.
  const handshake = waitForHandshake();
  watchSlot(releaseEngine);
  listenForKeys();
  if (!(await openFromUrl(defaults))) return;
  renderRoot(root, <Frame />);
  pauseWhenHidden();
  addEventListener("popstate", () => void openFromUrl(defaults));
  const port = await handshake;
  (await import("./host.ts")).serve(port);
}

/** @returns false if the link was redirected to an older release */
async function openFromUrl(defaults: EmbedOptions): Promise<boolean> {
  if (await redirectToRelease()) return false;
  const { options, invalidOptions } = readOptions(location, isLink(location.hash));
  await openEmbed({ ...defaults, ...options }, invalidOptions);
  return true;
}

/** A replay needs no engine, so only a live run is paused. */
function releaseEngine(): void {
  if (useFrame.getState().show?.playback.position().event !== null) pauseFor("crowded");
  void engine.sleep();
}
