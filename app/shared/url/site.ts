/** Which addresses are a story's, and the ways from one to the rest of the site. */

/** With any of these the address asks for the instrument. */
const OF_THE_SANDBOX = ["sandbox", "members", "timing", "seed", "speed", "present"];

/**
 * The story that an address names, if it is one of `course`; null for the sandbox, which also tells the cases.
 *
 * @param own the story whose built page this is
 */
export function storyAt(search: string, course: readonly string[], own?: string): string | null {
  if (own !== undefined) return own;
  const given = new URLSearchParams(search);
  if (OF_THE_SANDBOX.some((name) => given.has(name))) return null;
  const id = given.get("story") ?? (given.has("autoplay") ? null : course[0]);
  return course.find((known) => known === id) ?? null;
}

/** A path from the site's root, in the language and theme that this address names. */
export function siteUrl(path: string): string {
  const root = document.documentElement.dataset["story"] === undefined ? "./" : "../../";
  const address = new URL(root + path, location.href);
  for (const [name, value] of new URLSearchParams(location.search))
    if (name === "lang" || name === "theme") address.searchParams.set(name, value);
  return address.href;
}

/** From the site's root to the page of a story whose preview in a chat is in this language. */
export function storyPath(id: string, lang: string): string {
  return `story/${id}/${lang === "en" ? "" : "zh.html"}`;
}
