/**
 * Benchmarks `lockstep explore` on the examples, and on a Go module of planted bugs if LOCK_BUGS names its folder.
 *
 * That module builds one program. Its argument is `correct` or the name of a bug, and its usage line ends with all
 * those names, separated by `|`.
 */
import { spawnSync } from "node:child_process";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { type Measurement, stopwatch } from "./benchmark.ts";
import type { Log } from "./build.ts";
import type { Benchmark, Measure, Trial } from "./definition.ts";

const EXAMPLES = fileURLToPath(new URL("../../examples", import.meta.url));
const COMPLETE_SEARCHES = 3;
/** The runs mostly sleep, so a complete search can have more jobs than the machine has cores. */
const JOBS = "4";
const OVERHEAD_RUNS = "10";

type Programs = ReadonlyMap<string, readonly string[]>;

interface Search {
  readonly exitCode: number;
  readonly error: string | null;
  readonly runs: number;
  readonly commandSeconds: number;
  readonly results: readonly { readonly status: string }[];
}

export function exploreBenchmarks(): readonly Benchmark[] {
  return [
    // The baseline has no `explore` to compare with.
    { name: "explore-overhead", unit: "ms", budget: null, target: 300, better: "lower", measure: overhead },
    { name: "explore-runs-to-bug", unit: "runs", budget: 30, better: "lower", measure: withPrograms(runsToBug) },
    { name: "explore-false-alarms", unit: "failures", budget: 0, better: "lower", measure: withPrograms(falseAlarms) },
  ];
}

function nodeExample(variant: string): string[] {
  return [process.execPath, join(EXAMPLES, "javascript/guest-list/test.mjs"), variant];
}

function search(lockstep: string, flags: readonly string[], command: readonly string[]): Search {
  const args = [lockstep, "explore", "--json", ...flags, "--", ...command];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  const report = stdout === "" ? null : (JSON.parse(stdout) as Search);
  if (report === null || report.error !== null) throw new Error(`the search could not run: ${stderr}`);
  return report;
}

/** Everything but the command's own time, including Lockstep's start-up. */
async function overhead({ build }: Trial): Promise<Measurement> {
  const lockstep = await build.command();
  const elapsed = stopwatch();
  const { runs, commandSeconds } = search(lockstep, ["--max-runs", OVERHEAD_RUNS], nodeExample("fixed"));
  return { value: (elapsed() - 1_000 * commandSeconds) / runs, note: `mean of ${runs} runs` };
}

function runsToBug(lockstep: string, programs: Programs, log: Log): Measurement {
  const counts = [...programs]
    .filter(([name]) => !isCorrect(name))
    .map(([name, command]) => {
      const { exitCode, runs } = search(lockstep, [], command);
      if (exitCode !== 1) throw new Error(`the search did not find the bug in ${name}`);
      log(`${name}: ${runs} runs`);
      return runs;
    });
  return { value: Math.max(...counts), note: `the worst of ${counts.length} bugs, with the clean run and the reruns` };
}

function falseAlarms(lockstep: string, programs: Programs, log: Log): Measurement {
  const correct = [...programs].filter(([name]) => isCorrect(name));
  const statuses = correct.flatMap(([name, command]) =>
    Array.from({ length: COMPLETE_SEARCHES }, () => {
      const { results } = search(lockstep, ["--all", "--jobs", JOBS], command);
      log(`${name}: ${results.filter(({ status }) => status === "passed").length} of ${results.length} passed`);
      return results.map(({ status }) => status);
    }).flat(),
  );
  return {
    value: statuses.filter((status) => status === "failed").length,
    note: `${statuses.length} faults, in ${COMPLETE_SEARCHES} searches of each of ${correct.length} programs`,
  };
}

function isCorrect(name: string): boolean {
  return /\b(?:correct|fixed)$/.test(name);
}

function withPrograms(measure: (lockstep: string, programs: Programs, log: Log) => Measurement): Measure {
  return async ({ build, log }) => {
    const lockstep = await build.command();
    await using temporary = await mkdtempDisposable(join(tmpdir(), "lockstep-bench-"));
    const folder = temporary.path;
    const node = ["buggy", "fixed"].map((variant) => [`Node, ${variant}`, nodeExample(variant)] as const);
    return measure(lockstep, new Map([...node, ...goExamples(folder, log), ...plantedBugs(folder, log)]), log);
  };
}

function goExamples(folder: string, log: Log): Programs {
  if (spawnSync("go", ["version"]).error !== undefined) {
    log("skipped the Go example: go is not installed");
    return new Map();
  }
  const program = join(folder, "guestlist.exe");
  go("test", "-C", join(EXAMPLES, "go"), "-c", "-o", program, "./guestlist");
  return new Map(["Buggy", "Fixed"].map((test) => [`Go, ${test.toLowerCase()}`, [program, "-test.run", test]]));
}

function plantedBugs(folder: string, log: Log): Programs {
  const source = process.env["LOCK_BUGS"] ?? "";
  if (source === "") {
    log("skipped the planted bugs: LOCK_BUGS is not set");
    return new Map();
  }
  const program = join(folder, "planted.exe");
  go("build", "-C", resolve(source), "-buildvcs=false", "-o", program, ".");
  const names = /\S+\|\S+/.exec(spawnSync(program, { encoding: "utf8" }).stderr)?.[0].split("|");
  if (names === undefined) throw new Error(`the program in ${source} does not list its bugs in its usage line`);
  return new Map(names.map((name) => [name, [program, name]]));
}

function go(...args: readonly string[]): void {
  const { status, stderr, error } = spawnSync("go", args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`go ${args.join(" ")} failed: ${error?.message ?? stderr}`);
}
