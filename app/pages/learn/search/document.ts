/** Finds the page's elements and query parameters. */
import { present } from "../../../../engine/index.ts";
import { queryParam } from "../../../shared/url/location.ts";

export function all<Found extends Element = HTMLElement>(selector: string, within: ParentNode = document): Found[] {
  return [...within.querySelectorAll<Found>(selector)];
}

export function one(selector: string, within: ParentNode = document): HTMLElement {
  return present(all(selector, within)[0], selector);
}

export function queryValue(name: string): string {
  return queryParam(name) ?? "";
}
