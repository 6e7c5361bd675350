/**
 * Runs the fault matrix against a real etcd, to record it or to compare it with Lockstep. A condition is a cluster
 * state, such as a paused leader (see `conditions.ts`).
 *
 *     conformance etcd-faults --record [CONDITION…] [--runs N] [--release X]
 *     conformance etcd-faults --live [RUNS] [--release X]
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { RECORDINGS } from "../recordings.ts";
import { UsageError } from "../../../engine/node/usage.ts";
import { findEtcd, type InstalledEtcd } from "../etcd/installed.ts";
import { takeOption } from "../etcd/options.ts";
import { type MatrixCondition, CONDITIONS } from "./conditions.ts";
import type { Outcomes } from "./observe.ts";
import { observeReal } from "./real.ts";
import { formatRecording, parseRecording, type MatrixRecording } from "./recording.ts";
import { compare, describe, replay } from "./suite.ts";

const RECORDED_RUNS = 10;
/** A run can fail in its setup, and on a busy machine a call can be slow for no reason of etcd's. */
const RETRIES = 2;
/** The clusters mostly wait, so several run at once. Their bursts of calls should not coincide. */
const [CLUSTERS_MAX, STAGGER_MS] = [5, 3_000];

/** @returns the exit code */
export async function record(args: readonly string[]): Promise<number> {
  const names = [...args];
  const release = takeOption(names, "release");
  const runs = countOf(takeOption(names, "runs") ?? String(RECORDED_RUNS));
  const known = CONDITIONS.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new UsageError(`${unknown} is not a condition. Choose from: ${known.join(", ")}`);
  const etcd = findEtcd(release);
  if (etcd === null) return 1;
  mkdirSync(folderOf(etcd), { recursive: true });
  const chosen = CONDITIONS.filter(({ name }) => names.length === 0 || names.includes(name));
  const failed = await forEachCondition(chosen, async (condition) => {
    const text = formatRecording(condition, etcd.version, await observeRuns(etcd, condition, runs));
    writeFileSync(fileOf(etcd, condition), text);
    return null;
  });
  process.stdout.write(`${chosen.length - failed} recorded in ${folderOf(etcd)}, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

/** @returns the exit code */
export async function live(args: readonly string[]): Promise<number> {
  const rest = [...args];
  const release = takeOption(rest, "release");
  const runs = countOf(rest[0] ?? "1");
  const etcd = findEtcd(release);
  if (etcd === null) return 0;
  const failed = await forEachCondition(CONDITIONS, async (condition) => {
    const observed = await observeRuns(etcd, condition, runs);
    for (let retry = 0; ; retry += 1) {
      const fresh = parseRecording(formatRecording(condition, etcd.version, observed));
      const problems = compare(withKnownRaces(fresh, fileOf(etcd, condition)), await replay(fresh));
      if (problems.size === 0) return null;
      if (retry === RETRIES) return describe(problems);
      observed.push(...(await observeRuns(etcd, condition, 1)));
    }
  });
  process.stdout.write(`${CONDITIONS.length - failed} passed, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

/**
 * Adds the recorded outcomes of races, because a few fresh runs may miss some. If a cell shows any recorded outcome,
 * all of its recorded outcomes are accepted.
 */
function withKnownRaces(fresh: MatrixRecording, file: string): MatrixRecording {
  if (!existsSync(file)) return fresh;
  const recorded = parseRecording(readFileSync(file, "utf8")).cells;
  const cells = Array.from(fresh.cells, ([cell, outcomes]): [string, readonly string[]] => {
    const known = recorded.get(cell) ?? [];
    return [cell, outcomes.some((outcome) => known.includes(outcome)) ? known : outcomes];
  });
  return { ...fresh, cells: new Map(cells) };
}

async function observeRuns(etcd: InstalledEtcd, condition: MatrixCondition, count: number): Promise<Outcomes[]> {
  const runs: Outcomes[] = [];
  for (let failures = 0; runs.length < count;) {
    try {
      runs.push(await observeReal(etcd, condition));
    } catch (error) {
      failures += 1;
      if (failures > count + RETRIES) throw error;
      process.stderr.write(`${condition.name}: repeating a run that failed (${String(error)})\n`);
    }
  }
  return runs;
}

/**
 * @param work resolves to what went wrong, or to null
 * @returns the number of conditions that failed
 */
async function forEachCondition(
  conditions: readonly MatrixCondition[],
  work: (condition: MatrixCondition) => Promise<string | null>,
): Promise<number> {
  const left = conditions.values();
  let failed = 0;
  const worker = async (_: unknown, i: number): Promise<void> => {
    await sleep(i * STAGGER_MS);
    for (const condition of left) {
      const failure = await work(condition).catch(String);
      if (failure === null) continue;
      failed += 1;
      process.stdout.write(`FAILED ${condition.name}\n${failure}\n`);
    }
  };
  await Promise.all(Array.from({ length: CLUSTERS_MAX }, worker));
  return failed;
}

function countOf(text: string): number {
  if (!/^[1-9]\d{0,3}$/u.test(text)) throw new UsageError(`The number of runs must be from 1 to 9999, not "${text}".`);
  return Number(text);
}

function folderOf({ version }: InstalledEtcd): string {
  return join(RECORDINGS, "etcd-faults", version);
}

function fileOf(etcd: InstalledEtcd, { name }: MatrixCondition): string {
  return join(folderOf(etcd), `${name}.jsonl`);
}
