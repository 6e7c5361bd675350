/** The only module that reads or writes the page's URL parameters. `parameters.ts` validates their values. */
import { currentState, currentUrl, flush, replaceEntry } from "./history-writer.ts";

/** These are kept when the user moves to another page or another run. */
const APPEARANCE = ["lang", "theme"];

export type Params = Pick<URLSearchParams, "get" | "has" | "entries">;

/** @param texts query strings or fragments, with or without their first character. Earlier ones take precedence. */
export function parseParams(...texts: readonly string[]): Params {
  return new URLSearchParams(texts.map((text) => text.replace(/^[?#]/, "")).join("&"));
}

export function queryParam(name: string): string | null {
  return parseParams(new URL(currentUrl()).search).get(name);
}

/** Sets query parameters without adding a history entry. An empty value removes its parameter. */
export function setQuery(values: Readonly<Record<string, string>>): void {
  replaceEntry(currentState(), withQuery(currentUrl(), values));
}

export function setFragmentParam(name: string, value: string): void {
  const fragment = new URLSearchParams(new URL(currentUrl()).hash.slice(1));
  fragment.set(name, value);
  replaceEntry(currentState(), `#${String(fragment).replaceAll("%2C", ",")}`);
}

/** The URL of another run on this page. It keeps the language, the theme, large type and the whole-stack view. */
export function runUrl(run: Readonly<Record<string, string>>): string {
  const kept = [...parseParams(new URL(currentUrl()).search).entries()].filter(([name]) =>
    [...APPEARANCE, "present", "stack"].includes(name),
  );
  return `?${String(new URLSearchParams([...Object.entries(run), ...kept]))}`.replaceAll(/=(?=&|$)/g, "");
}

/** Takes effect at once, so the caller may reload or read `location` next. */
export function replaceUrl(url: string): void {
  replaceEntry(currentState(), url);
  flush();
}

/** An empty value removes its parameter. */
export function withQuery(href: string, values: Readonly<Record<string, string>>): string {
  const url = new URL(href, currentUrl());
  for (const [name, value] of Object.entries(values)) {
    if (value === "") url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  }
  return url.href;
}

/**
 * Changes the parameters that a query string or fragment has. Null removes one, and an empty value leaves its bare name.
 * The others keep their place and spelling, which `URLSearchParams` would not preserve.
 */
export function withChanged(text: string, changes: Readonly<Record<string, string | null>>): string {
  const changed = new Map(Object.entries(changes));
  const parts = text
    .slice(1)
    .split("&")
    .flatMap((part) => {
      const [name = ""] = part.split("=");
      const value = changed.get(name);
      if (value === undefined) return part;
      if (value === null) return [];
      return value === "" ? name : `${name}=${encodeURIComponent(value)}`;
    });
  return text.slice(0, 1) + parts.join("&");
}

/** Adds the language and theme that this page's URL names. */
export function withAppearance(href: string): string {
  const named = APPEARANCE.flatMap((name) => (queryParam(name) === null ? [] : [[name, queryParam(name)]]));
  return withQuery(href, Object.fromEntries(named));
}
