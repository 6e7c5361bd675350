/**
 * Starts `embed.html`. It must work in a frame that only allows scripts, and from a local file. It stores nothing and
 * never takes the focus.
 */
import { currentLang } from "../../i18n/store.ts";
import type { Answer } from "../../sdk/protocol.ts";
import { isLink } from "../../shared/link/find.ts";
import { loadPlayerFile, storedFilePath } from "../../shared/player/files.ts";
import { bytesOf } from "../../shared/base64.ts";
import { parseParams } from "../../shared/url/location.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { applyAppearance, hasSite } from "./appearance.ts";
import { watchSlot } from "./engine-slot.ts";
import { engine } from "./engine.ts";
import { Frame } from "./frame.tsx";
import { HANDSHAKE_MS } from "./host-blocks.ts";
import { pauseWhenHidden } from "./in-view.ts";
import { listenForKeys } from "./keys.ts";
import { MESSAGES } from "./messages.ts";
import { fileIn, notLoaded, NotOpenedError } from "./not-opened.ts";
import { openEmbed } from "./open.ts";
import { type EmbedOptions, readOptions, withLinkBody } from "./options.ts";
import { waitForFile, waitForHandshake } from "./port.ts";
import { pauseFor, useFrame } from "./state.ts";

/** @param defaults the options that apply unless the URL sets them */
export async function startEmbed(root: HTMLElement, defaults: EmbedOptions = {}): Promise<void> {
  // Listen before the first await, because the host sends its handshake as soon as the frame has loaded.
  const handshake = waitForHandshake();
  watchSlot(releaseEngine);
  listenForKeys();
  if (await redirectToRelease()) return;
  const opening = openFromUrl(defaults, handshake);
  renderRoot(root, <Frame />);
  pauseWhenHidden();
  addEventListener(
    "popstate",
    () => void redirectToRelease().then((left) => (left ? null : openFromUrl(defaults, handshake))),
  );
  const [failure, port] = [await opening, await handshake];
  if (failure === null) (await import("./host.ts")).serve(port);
  else port.postMessage({ type: "refused", id: null, ...failure.refusal, message: failure.message } satisfies Answer);
}

/** If the code that reads a link fails to load, opening that link tries again and reports the failure. */
async function redirectToRelease(): Promise<boolean> {
  const releases = isLink(location.hash) ? await import("../../shared/link/releases.ts").catch(() => null) : null;
  return releases !== null && (await releases.redirectToRelease());
}

/** The frame displays a failure itself, because there may be no host page to do so. */
async function openFromUrl(defaults: EmbedOptions, handshake: Promise<MessagePort>): Promise<NotOpenedError | null> {
  const { options: given, invalidOptions } = readOptions(location, isLink(location.hash));
  const options = { ...defaults, ...given };
  applyAppearance(options);
  try {
    const file = options.src === undefined ? null : ((await storedFile(options.src)) ?? (await fileFrom(handshake)));
    await openEmbed(await withLinkBody({ ...options, ...(file && { file }) }), invalidOptions);
    return null;
  } catch (error) {
    const failure = error instanceof NotOpenedError ? error : notLoaded(currentLang(), error);
    useFrame.setState({ failure: failure.message });
    return failure;
  }
}

/** A page on disk cannot fetch a story file, and a plain iframe has no page to fetch it. A kit has a copy for both. */
async function storedFile(src: string): Promise<Blob | null> {
  // The element and `mount` always add this parameter.
  const isFetched = parseParams(location.hash).has("anew") && location.protocol !== "file:";
  if (hasSite() || isFetched) return null;
  try {
    const name = decodeURIComponent(src.replace(/.*\//, ""));
    return new Blob([bytesOf(String(await loadPlayerFile(storedFilePath(name))))]);
  } catch {
    return null;
  }
}

async function fileFrom(handshake: Promise<MessagePort>): Promise<Blob> {
  const timer = setTimeout(() => useFrame.setState({ failure: MESSAGES[currentLang()].noHost }), HANDSHAKE_MS);
  const port = await handshake;
  clearTimeout(timer);
  useFrame.setState({ failure: null });
  return await fileIn(currentLang(), await waitForFile(port));
}

/** A replay needs no engine, so only a live run is paused. */
function releaseEngine(): void {
  if (useFrame.getState().show?.playback.position().event !== null) pauseFor("crowded");
  void engine.sleep();
}
