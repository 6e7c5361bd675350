/** Repairs URLs that a chat, mail client or Markdown renderer has mangled. The first page does not load this. */

/** A link at the end of a sentence often takes the full stop or bracket with it. No story's id ends in either. */
export const withoutPunctuation = (id: string): string => /^([a-z0-9.,-]*[a-z0-9])[^\p{L}\p{N}]+$/u.exec(id)?.[1] ?? id;

/** @returns null if there is nothing to repair */
export function repairedUrl(href: string): string | null {
  const url = new URL(href);
  const [, folder, fragment] = /^(.*?\/(?:index\.html)?)%23(.*s(?:=|%3D).*)$/i.exec(url.pathname) ?? [];
  if (folder !== undefined) return `${url.origin}${folder}${url.search}#${fragment}`;
  const [, story, file = "", rest = ""] =
    /^(.*\/story\/[a-z0-9.-]*[a-z0-9])(?:\/(zh\.html|index\.html))?(.*)$/.exec(url.pathname) ?? [];
  if (/^(?:[^\w%]|%[0-9A-F]{2})+$/i.test(rest) && rest !== "/") url.pathname = `${story}/${file}`;
  const id = url.searchParams.get("story");
  if (id !== null && id !== withoutPunctuation(id)) url.searchParams.set("story", withoutPunctuation(id));
  return url.href === new URL(href).href ? null : url.href;
}

/** Replaces the history entry, so that Back skips the mangled URL. @returns false if the page stays */
export function redirectToRepairedUrl(): boolean {
  const repaired = repairedUrl(location.href);
  if (repaired !== null) location.replace(repaired);
  return repaired !== null;
}
