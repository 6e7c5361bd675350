import { STORY_FILE } from "../shared/link/file-handoff.ts";
import { isChallengeLink, isLink, isStoryLink } from "../shared/link/fragment.ts";
import { redirectToRelease } from "../shared/link/releases.ts";
import { queryParam } from "../shared/url/location.ts";

/** Which page opens the run in the URL's fragment. Null if there is none. */
export async function routeOfLink(): Promise<"own" | "challenge" | "sandbox" | "redirected" | null> {
  const { hash } = location;
  if (hash.startsWith(STORY_FILE)) return "own";
  if (!isLink(hash)) return null;
  if (isChallengeLink(hash)) return "challenge";
  if (queryParam("annotate") !== null || queryParam("play") !== null) return "own";
  if (await redirectToRelease()) return "redirected";
  return isStoryLink(hash) && queryParam("sandbox") === null ? "own" : "sandbox";
}
