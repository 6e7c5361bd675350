/** The only module that reads or writes the page's URL parameters. `parameters.ts` validates their values. */

/** These are kept when the user moves to another page or another run. */
const APPEARANCE = ["lang", "theme"];

export type Params = Pick<URLSearchParams, "get" | "has" | "entries">;

/** @param texts query strings or fragments, with or without their first character. Earlier ones take precedence. */
export function parseParams(...texts: readonly string[]): Params {
  return new URLSearchParams(texts.map((text) => text.replace(/^[?#]/, "")).join("&"));
}

export function queryParam(name: string): string | null {
  return parseParams(location.search).get(name);
}

/** Sets query parameters without adding a history entry. An empty value removes its parameter. */
export function setQuery(values: Readonly<Record<string, string>>): void {
  replaceUrl(withQuery(location.href, values));
}

export function setFragmentParam(name: string, value: string): void {
  const fragment = new URLSearchParams(location.hash.slice(1));
  fragment.set(name, value);
  replaceUrl(`#${String(fragment).replaceAll("%2C", ",")}`);
}

/** The URL of another run on this page. It keeps the language, the theme and large type. */
export function runUrl(run: Readonly<Record<string, string>>): string {
  const kept = [...parseParams(location.search).entries()].filter(([name]) =>
    [...APPEARANCE, "present"].includes(name),
  );
  return `?${String(new URLSearchParams([...Object.entries(run), ...kept]))}`;
}

export function replaceUrl(url: string): void {
  history.replaceState(history.state, "", url);
}

/** An empty value removes its parameter. */
export function withQuery(href: string, values: Readonly<Record<string, string>>): string {
  const url = new URL(href, location.href);
  for (const [name, value] of Object.entries(values)) {
    if (value === "") url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  }
  return url.href;
}

/** Adds the language and theme that this page's URL names. */
export function withAppearance(href: string): string {
  const named = APPEARANCE.flatMap((name) => (queryParam(name) === null ? [] : [[name, queryParam(name)]]));
  return withQuery(href, Object.fromEntries(named));
}
