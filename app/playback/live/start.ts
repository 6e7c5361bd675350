/** Starts the sandbox's first run. Most URLs have no parameters, so the code that parses them loads on demand. */
import type { LivePlayback } from "./controls.ts";
import { FIRST_SPEC } from "./subjects.ts";
import type { UrlParts } from "./open-url.ts";

/** @param plays whether a new run plays, if the URL has no `autoplay` */
export async function startRun(player: LivePlayback, url: UrlParts, plays = true): Promise<void> {
  if (url.search + url.hash !== "") await (await import("./open-url.ts")).startFrom(player, url, plays);
  else if ((await player.restart(FIRST_SPEC)) && plays) player.play();
}

/** Opens links that are entered later. Entering the same link again fires `popstate`, but not `hashchange`. */
export function followLinks(player: LivePlayback): void {
  addEventListener("popstate", () => void followLink(player));
}

async function followLink(player: LivePlayback): Promise<void> {
  const { redirectToRelease, isLink } = await import("../../shared/link/releases.ts");
  if (isLink(location.hash) && !(await redirectToRelease())) await player.loadLink(location.hash);
}
