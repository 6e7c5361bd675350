/** Loads the links and files that a release wrote. The README in its folder lists the facts of each. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export type Release = "2c5ae4ac" | "17485662" | "b99a8e8b" | "d36cd551" | "4f1027d2" | "d7177fbf";

export function storedBy(release: Release) {
  const storedPath = (name: string): string => fileURLToPath(new URL(`release-${release}/${name}`, import.meta.url));
  const storedText = (name: string): string => readFileSync(storedPath(name), "utf8");
  const storedLines = (name: string): string[] => storedText(name).trim().split("\n");
  /** @returns the part of the URL that follows the site's root */
  const storedLink = (name: string): string => storedText(`${name}.link.txt`).trim();
  const storedLinks = (): { name: string; link: string }[] =>
    readdirSync(storedPath(""))
      .filter((name) => name.endsWith(".link.txt"))
      .map((name) => ({ name, link: storedText(name).trim() }));
  return { storedPath, storedText, storedLines, storedLink, storedLinks };
}

export const { storedPath, storedText, storedLink } = storedBy("2c5ae4ac");

/** Each has its file in `challenges/`, and a link to its solution in `solutions/`. */
export const RELEASED_CHALLENGES = readdirSync(storedPath("solutions")).map((name) => name.replace(".link.txt", ""));

interface OptionRun {
  /** The code that creates the Redis client. */
  readonly client: string;
  readonly fault: string;
  readonly states: readonly string[];
  readonly writes: readonly (readonly [client: string, value: number, at: number])[];
  readonly link: string;
}

const optionRunsOf = ({ storedLines }: ReturnType<typeof storedBy>): OptionRun[] =>
  storedLines("ioredis-options.jsonl").map((line) => JSON.parse(line));

export const RUNTIME_1_RUNS = optionRunsOf(storedBy("2c5ae4ac"));
export const RUNTIME_2_RUNS = optionRunsOf(storedBy("17485662"));
/**
 * The stand-in of runtime 1 sent a program's own AUTH and CLIENT SETNAME to the server, and restored a selected database
 * differently after a reconnection.
 */
export const DIVERGING_RUNS = RUNTIME_1_RUNS.filter(
  ({ client, fault }) => /auth|SETNAME/.test(client) || (client.includes("select") && fault === "crash"),
);
