/** Opens the run that a URL names. Most URLs have no parameters, so the code that parses them loads on demand. */
import type { LivePlayback } from "./controls.ts";
import type { UrlParts } from "./open-url.ts";
import { FIRST_SPEC } from "./subjects.ts";

/** @param plays whether a new run plays, if the URL has no `autoplay` */
export async function startRun(player: LivePlayback, url: UrlParts, plays = true): Promise<void> {
  const since = player.latestRequest;
  if (url.search + url.hash !== "") await (await import("./open-url.ts")).startFrom(player, url, plays, since);
  else if ((await player.restart(FIRST_SPEC)) && plays) player.play();
}
