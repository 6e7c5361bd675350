/** The parts of `--live` and `--record` that several conformance suites share. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { removeSync } from "./remove.ts";
import { findServer, type Installed, type RealSystem, releaseAmong } from "./real-system.ts";
import { RECORDINGS } from "./recordings.ts";
import { type TraceLine, linesOf, releasesIn, textOf } from "./trace-lines.ts";
import { UsageError } from "../../engine/node/usage.ts";

const COUNT = "100";

/**
 * @param compare returns the difference, or null
 * @param atOnce the concurrency, for programs that mostly sleep
 * @returns the exit code
 */
export async function compareSeeds(
  system: RealSystem,
  args: readonly string[],
  compare: (server: Installed, seed: number) => Promise<string | null>,
  atOnce = 1,
): Promise<number> {
  const { release, rest } = releaseAmong(args);
  const [count, first] = [Number(rest[0] ?? COUNT), Number(rest[1] ?? "1")];
  if (!Number.isSafeInteger(count) || !Number.isSafeInteger(first) || count < 1 || rest.length > 2)
    throw new UsageError(`usage: conformance ${system.name} --live COUNT [FIRST] [--release X]`);
  const server = findServer(system, release);
  if (server === null) return 0;
  let failed = 0;
  for (let from = first; from < first + count; from += atOnce) {
    const seeds = Array.from({ length: Math.min(atOnce, first + count - from) }, (_, i) => from + i);
    const differences = await Promise.all(seeds.map((seed) => compare(server, seed).catch(String)));
    for (const [i, difference] of differences.entries()) {
      if (difference === null) continue;
      failed += 1;
      process.stdout.write(`FAILED seed ${from + i}: ${difference}\n`);
    }
  }
  process.stdout.write(`${count - failed} passed, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

/**
 * Records the oldest recording of each name again, using its requests as the program.
 *
 * @param record returns the same trace with this server's responses
 * @returns the exit code
 */
export async function recordAgain(
  system: RealSystem,
  args: readonly string[],
  record: (server: Installed, program: readonly TraceLine[]) => Promise<readonly TraceLine[]>,
): Promise<number> {
  const { release, rest } = releaseAmong(args);
  const root = join(RECORDINGS, system.name);
  const known = new Set(
    foldersIn(root).flatMap((folder) => readdirSync(folder).map((file) => basename(file, ".jsonl"))),
  );
  const unknown = rest.find((name) => !known.has(name));
  if (unknown !== undefined) throw new UsageError(`${system.name} has no recording named ${unknown}`);
  const server = findServer(system, release);
  if (server === null) return 1;
  let code = 0;
  for (const name of rest.length > 0 ? rest : known) {
    try {
      const lines = await record(server, read(filesOf(root, name)[0] as string));
      process.stdout.write(`${name}: ${saveRecording(root, name, server.release, lines)}\n`);
    } catch (error) {
      code = 1;
      process.stdout.write(`FAILED ${name}: ${String(error)}\n`);
    }
  }
  return code;
}

/**
 * Writes a recording. If another release gave identical responses, adds this release to that file's header instead.
 *
 * @returns a description of what was done
 */
export function saveRecording(
  root: string,
  name: string,
  release: string,
  [head, ...steps]: readonly TraceLine[],
): string {
  const own = join(root, release, `${name}.jsonl`);
  const { same: _same, ...about } = head as TraceLine;
  const text = textOf([{ ...about, server: `${basename(root)} ${release}` }, ...steps]);
  const files = filesOf(root, name);
  const twin = files.find((file) => isDeepStrictEqual(read(file).slice(1), linesOf(text).slice(1)));
  for (const file of files) if (file !== own) markSame(file, release, file === twin);
  if (twin === undefined) {
    mkdirSync(dirname(own), { recursive: true });
    writeFileSync(own, text);
    return "written";
  }
  if (twin !== own) removeSync(own);
  return `the same as ${basename(dirname(twin))}`;
}

function markSame(file: string, release: string, isSame: boolean): void {
  const [head, ...steps] = read(file);
  const same = new Set(releasesIn(head, "").slice(1));
  if (isSame) same.add(release);
  else same.delete(release);
  writeFileSync(file, textOf([{ ...(head as TraceLine), same: same.size > 0 ? [...same] : undefined }, ...steps]));
}

const read = (file: string): readonly TraceLine[] => linesOf(readFileSync(file, "utf8"));

/** The oldest release first. */
function foldersIn(root: string): readonly string[] {
  return readdirSync(root)
    .sort(new Intl.Collator("en", { numeric: true }).compare)
    .map((release) => join(root, release));
}

function filesOf(root: string, name: string): readonly string[] {
  return foldersIn(root)
    .map((folder) => join(folder, `${name}.jsonl`))
    .filter((file) => existsSync(file));
}
