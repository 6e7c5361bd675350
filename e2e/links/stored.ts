/** Loads the links and files that release 2c5ae4ac wrote. The README in their folder lists the facts of each. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const storedPath = (name: string): string => fileURLToPath(new URL(`release-2c5ae4ac/${name}`, import.meta.url));

export const storedText = (name: string): string => readFileSync(storedPath(name), "utf8");

/** @returns the part of the URL that follows the site's root */
export const storedLink = (name: string): string => storedText(`${name}.link.txt`).trim();

/** Each has its file in `challenges/`, and a link to its solution in `solutions/`. */
export const RELEASED_CHALLENGES = readdirSync(storedPath("solutions")).map((name) => name.replace(".link.txt", ""));
