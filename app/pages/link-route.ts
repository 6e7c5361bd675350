import { STORY_FILE } from "../shared/link/file-handoff.ts";
import { isChallengeLink, isLink, isStoryLink } from "../shared/link/fragment.ts";
import { redirectToRelease } from "../shared/link/releases.ts";
import { queryParam } from "../shared/url/location.ts";
import { siteUrl } from "../shared/url/site.ts";

/** Which page opens the run in the URL's fragment. Null if there is none. */
export async function routeOfLink(): Promise<"own" | "challenge" | "sandbox" | "redirected" | null> {
  const { hash } = location;
  if (hash.startsWith(STORY_FILE)) return "own";
  if (!isLink(hash)) return null;
  if (isChallengeLink(hash)) return "challenge";
  if (queryParam("annotate") !== null) return "own";
  if (isFramedStory(hash)) {
    location.replace(playerUrl(hash));
    return "redirected";
  }
  if (queryParam("play") !== null) return "own";
  if (await redirectToRelease()) return "redirected";
  return isStoryLink(hash) && queryParam("sandbox") === null ? "own" : "sandbox";
}

/** A wiki puts a pasted link into a small frame, where the site's page would not fit. */
function isFramedStory(hash: string): boolean {
  const asksForPage = queryParam("sandbox") !== null || queryParam("present") !== null;
  return window.parent !== window && !asksForPage && isStoryLink(hash);
}

function playerUrl(hash: string): string {
  const scene = /^\d\d?$/.exec(queryParam("scene") ?? "");
  return siteUrl(`player.html${scene === null ? "" : `?at=scene:${scene[0]}&start=still`}${hash}`);
}
