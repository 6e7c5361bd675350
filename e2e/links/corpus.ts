/** Links that released pages gave out, with what they showed. None is ever recorded again to make it pass. */
import { existsSync, readdirSync, readFileSync } from "node:fs";

export interface Released {
  readonly name: string;
  readonly address: string;
  readonly locale: string;
  readonly shown: { readonly facts: Readonly<Record<string, unknown>> };
}

const FOLDER = new URL("corpus/", import.meta.url);

export function linkNamed(name: string): Released {
  return JSON.parse(readFileSync(new URL(`${name}.json`, FOLDER), "utf8")) as Released;
}

export const CORPUS = readdirSync(FOLDER).map((file) => linkNamed(file.replace(/\.json$/, "")));

/** After `npm run build -- --releases`. */
export const HAS_V7 = existsSync(new URL("../../dist/v7", import.meta.url));
