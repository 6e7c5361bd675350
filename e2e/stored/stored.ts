/** Loads the links and files that a release wrote. The README in its folder lists the facts of each. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export type Release = "runtime-1" | "runtime-2" | "engine-10-stacks" | "engine-11" | "engine-12" | "engine-13";

export function storedBy(release: Release) {
  const storedPath = (name: string): string => fileURLToPath(new URL(`${release}/${name}`, import.meta.url));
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

export const { storedPath, storedText, storedLink } = storedBy("runtime-1");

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

export const RUNTIME_1_RUNS = optionRunsOf(storedBy("runtime-1"));
export const RUNTIME_2_RUNS = optionRunsOf(storedBy("runtime-2"));
/**
 * The stand-in of runtime 1 sent a program's own AUTH and CLIENT SETNAME to the server, and restored a selected database
 * differently after a reconnection.
 */
export const DIVERGING_RUNS = RUNTIME_1_RUNS.filter(
  ({ client, fault }) => /auth|SETNAME/.test(client) || (client.includes("select") && fault === "crash"),
);
