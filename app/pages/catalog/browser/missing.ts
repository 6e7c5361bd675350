import { parseParams } from "../../../shared/url/location.ts";
import { all, one } from "./document.ts";

/** The 404 page is written for `story/ID/`, and served at any address: that tells where the site is, and what was meant. */
export function fitToAddress(): void {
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
