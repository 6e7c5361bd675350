/**
 * Redirects a link from an older engine to that engine's page (`v7/`), if this build includes it. A fragment that
 * starts with `#anew&` always opens in the current engine. That flag is in the fragment, because the rest of the URL is
 * copied into shared links.
 */
import { isLink, readFragment } from "./fragment.ts";

export { isLink };

/** The older engines that this build includes, and whether it is the single-file build. */
export interface BuildInfo {
  readonly releases: readonly number[];
  readonly single: boolean;
}

const THIS_BUILD: BuildInfo = {
  releases: import.meta.env["LOCKSTEP_RELEASES"] ?? [],
  single: import.meta.env.MODE === "single",
};

/** The URL of the older page that opens this link, or null if this page opens it. */
export function releaseUrl(href: string, { releases, single }: BuildInfo): URL | null {
  const url = new URL(href);
  // The single file has no neighbouring pages when it is opened from disk or inlined in another page.
  if (!/^https?:$/.test(url.protocol) || url.hash.startsWith("#anew&")) return null;
  const found = readFragment(url.hash);
  if (found === null || !found.run || found.engine === null || !releases.includes(found.engine)) return null;
  const page = single ? "embed.html" : url.pathname.endsWith("/index.html") ? "index.html" : "";
  const there = new URL(`v${found.engine}/${page}`, url);
  there.search = url.search;
  there.hash = found.link;
  return there;
}

/** Replaces the history entry, so that Back skips this page. @returns false if this page opens the link */
export async function redirectToRelease(): Promise<boolean> {
  const there = releaseUrl(window.location.href, THIS_BUILD);
  if (there === null || (THIS_BUILD.single && !(await isServed(there)))) return false;
  window.location.replace(there);
  return true;
}

/** The single file may have been copied alone. The probe is an image, because the policy allows no other request. */
function isServed(there: URL): Promise<boolean> {
  return new Promise((resolve) => {
    const sign = new Image();
    sign.onload = () => resolve(true);
    sign.onerror = () => resolve(false);
    sign.src = new URL("here.gif", there).href;
  });
}
