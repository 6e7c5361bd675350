/** The page's elements, and its address. */
import { present } from "../../../../engine/index.ts";

export function all<Found extends Element = HTMLElement>(selector: string, within: ParentNode = document): Found[] {
  return [...within.querySelectorAll<Found>(selector)];
}

export function one(selector: string, within: ParentNode = document): HTMLElement {
  return present(all(selector, within)[0], selector);
}

export function asked(name: string): string {
  return new URLSearchParams(location.search).get(name) ?? "";
}

/** Empty values are taken out. */
export function putInAddress(values: Readonly<Record<string, string>>): void {
  const address = new URL(location.href);
  for (const [name, value] of Object.entries(values)) {
    if (value === "") address.searchParams.delete(name);
    else address.searchParams.set(name, value);
  }
  history.replaceState(null, "", address);
}
