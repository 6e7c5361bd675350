import { parseParams } from "../../../shared/url/location.ts";
import { all, one } from "./document.ts";

/**
 * The 404 page is built for `story/ID/` but served at any URL, so its links and search term are derived from the URL.
 */
export function adaptToUrl(): void {
  const known = one(".missing").dataset["root"] ?? "/";
  const [, root = known, id = ""] = /^(.*\/)(?:story|stories|compare)(?:\/([^/]*)|$)/.exec(location.pathname) ?? [];
  for (const link of all<HTMLAnchorElement>("a:not([lang])"))
    link.href = new URL(link.getAttribute("href") ?? "", `${location.origin}${root}story/id/`).href;
  if (id === "") return;
  for (const element of all("[data-swap]")) element.toggleAttribute("hidden");
  const search = one("a[data-swap]") as HTMLAnchorElement;
  search.search = `q=${id}`;
  one("q").textContent = parseParams(search.search).get("q");
}
