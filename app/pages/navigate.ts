import { siteUrl } from "../shared/url/site.ts";

/** Loads a page of the site. A browser would not do so if only the fragment differs from the current URL. */
export function navigate(path: string): void {
  const url = new URL(siteUrl(path));
  const isSamePage = url.pathname === location.pathname && url.search === location.search;
  location.assign(url);
  if (isSamePage) location.reload();
}
