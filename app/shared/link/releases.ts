/**
 * The way to the page of an older engine. A link names the engine that made its run; where this build holds that engine's
 * page (`v7/`), it shows the run, and here nothing is started or drawn.
 *
 * `#anew&s=…` stays: it is for today's engine, whoever made it. That stands in the fragment, since the rest of the address
 * gets into the links that are shared from it.
 */
import { isLink, readFragment } from "./fragment.ts";

export { isLink };

/** What this build holds, and which of its two pages this is. */
export interface Build {
  readonly releases: readonly number[];
  readonly single: boolean;
}

const THIS_BUILD: Build = {
  releases: import.meta.env["LOCKSTEP_RELEASES"] ?? [],
  single: import.meta.env.MODE === "single",
};

/**
 * Where a link is shown that another engine made; null when it is shown here.
 *
 * @param href the page's whole address
 */
export function releaseUrl(href: string, { releases, single }: Build): URL | null {
  const address = new URL(href);
  // From a disk, or from another page's text, the single file stands alone.
  if (!/^https?:$/.test(address.protocol) || address.hash.startsWith("#anew&")) return null;
  const found = readFragment(address.hash);
  if (found === null || !found.run || found.engine === null || !releases.includes(found.engine)) return null;
  const page = single ? "embed.html" : address.pathname.endsWith("/index.html") ? "index.html" : "";
  const there = new URL(`v${found.engine}/${page}`, address);
  there.search = address.search;
  there.hash = found.link;
  return there;
}

/** Goes there, in place of this page: the way back leads past it. False when the link is to be opened here. */
export async function goesToRelease(): Promise<boolean> {
  const there = releaseUrl(window.location.href, THIS_BUILD);
  if (there === null || (THIS_BUILD.single && !(await isServed(there)))) return false;
  window.location.replace(there);
  return true;
}

/** The single file may have been copied without what stood beside it. Of all that could be asked, the policy allows a picture. */
function isServed(there: URL): Promise<boolean> {
  return new Promise((resolve) => {
    const sign = new Image();
    sign.onload = () => resolve(true);
    sign.onerror = () => resolve(false);
    sign.src = new URL("here.gif", there).href;
  });
}
