/** `embed.html`. It runs in a frame that may run scripts and nothing more, or from a disk; it remembers nothing and never takes the focus. */
import { isLink } from "../../shared/link/fragment.ts";
import { goesToRelease } from "../../shared/link/releases.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { watchSlot } from "./engine-slot.ts";
import { engine } from "./engine.ts";
import { Frame } from "./frame.tsx";
import { followView } from "./in-view.ts";
import { followKeys } from "./keys.ts";
import { openAsked } from "./open.ts";
import { readOptions } from "./options.ts";
import { hello } from "./port.ts";
import { hold, useFrame } from "./state.ts";

export async function startEmbed(root: HTMLElement): Promise<void> {
  // Before anything is waited for: a host greets when the frame has loaded.
  const greeted = hello();
  watchSlot(giveWay);
  followKeys();
  if (!(await openAddress())) return;
  renderRoot(root, <Frame />);
  followView();
  addEventListener("popstate", () => void openAddress());
  const port = await greeted;
  (await import("./host.ts")).serve(port);
}

/** False when it is for the page of an older engine. */
async function openAddress(): Promise<boolean> {
  if (await goesToRelease()) return false;
  const { asked, mistakes } = readOptions(location, isLink(location.hash));
  await openAsked(asked, mistakes);
  return true;
}

/** A film plays on without its engine. */
function giveWay(): void {
  if (useFrame.getState().show?.playback.position().event !== null) hold("crowded");
  void engine.sleep();
}
