/** `lockstep check FILE`. */
import { DIAGNOSIS_MESSAGES } from "../../views/report/diagnosis-messages.ts";
import { SECOND } from "../../../engine/base/units.ts";
import { Progress } from "../../../engine/node/explore/progress.ts";
import { oneOf, readArguments } from "../../../engine/node/arguments.ts";
import { secondsIn } from "../../../engine/node/flags.ts";
import { checkWritable, RUN_FILE } from "../../../engine/node/output-file.ts";
import { saveRun } from "../../../engine/node/save.ts";
import { UsageError } from "../../../engine/node/usage.ts";
import { diagnosisOf, MISTAKE_KINDS } from "../../../engine/verify/search/diagnosis.ts";
import type { MistakeKind } from "../../../engine/verify/search/lab-types.ts";
import type { LockFunction } from "../../../engine/verify/search/own/draft.ts";
import type { SearchResults } from "../../../engine/verify/search/report-card.ts";
import { installRuntime } from "../runtime.ts";
import { importedBy } from "./imported.ts";
import { installedFor } from "./installed.ts";
import { maskedReport, type Printable } from "./masked.ts";
import { exitCodeOf, type FunctionReport, moduleReportOf, NOT_TESTED, type Report, reportOf } from "./report.ts";
import { check, type Checked, type CheckOptions, draft } from "./search.ts";
import { locate, type Paths, readSource } from "./source.ts";
import { atLine, functionHeading, functionsSummary, printable, problemText, reportText } from "./text.ts";

/** The benchmarks time the search without the report. */
export { check };

const HELP = `Usage: lockstep check FILE [flags]

Runs your lock as competing clients of a simulated Redis, etcd or PostgreSQL, tries faults at each
step, and prints its mistakes, the limits of every lock of its kind, and a table of the faults.

FILE is your lock module in JavaScript or TypeScript. Lockstep drafts a driver that calls it, and
prints the driver's guesses. A file whose default export calls critical() from lockstep/lab needs no
driver. Either may use ioredis, redis, redlock, redis-semaphore, etcd3 or pg.
If several functions of a module take a lock, each is tested, and the module fails if one does.
docs/guides/check-your-lock.md has examples.

  --print-driver   print the drafted driver, and do not search
  --driver FILE    call the module with this driver, whose guesses then count as facts
  --fail-on WHAT   "mistakes" (default): only a mistake; "violations": also any violated cell
  --allow KIND     accept a deliberate mistake, such as never-released; repeatable
  --work TIME      the least time that work() must be able to take, such as 30s (default: 500ms)
  --json           print the report as JSON
  --out FILE       save the first mistake's run, or else the smallest counterexample, as a run file
  --no-mask        keep the program's credentials in the report and the run file
  -h, --help       print this help

Exit code: 0 if the lock passes, 1 if it fails, 2 if it could not be tested to the end. By default,
a lock passes if it has no mistake, and the limits of its kind explain the violated cells.`;

const FLAGS = {
  "print-driver": { type: "boolean" },
  driver: { type: "string" },
  "fail-on": { type: "string" },
  allow: { type: "string", multiple: true },
  work: { type: "string" },
  json: { type: "boolean" },
  out: { type: "string" },
  mask: { type: "boolean", negatable: true },
  help: { type: "boolean", short: "h" },
} as const;

interface Options {
  readonly failsOnCells: boolean;
  readonly allowed: readonly MistakeKind[];
  readonly program: CheckOptions;
  readonly isJson: boolean;
  readonly out: string | undefined;
  readonly mask: boolean;
}

/** @param assets the folder of the worker and the runtime */
export async function checkCommand(args: readonly string[], assets: string): Promise<number> {
  try {
    const { flags: given, operands } = readArguments(args, FLAGS);
    const [file] = operands;
    const { json, out, mask = true, work, help, driver: driverFile, "fail-on": failOn = "mistakes" } = given;
    if (help) return (console.log(HELP), 0);
    if (file === undefined || operands.length > 1) throw new UsageError(`Name one file.\n\n${HELP}`);
    if (out !== undefined) checkWritable(out, "--out", RUN_FILE);
    const failsOnCells = oneOf("--fail-on", failOn, ["mistakes", "violations"]) === "violations";
    const allowed = (given.allow ?? [])
      .flatMap((kinds) => kinds.split(","))
      .map((kind) => oneOf("--allow", kind, MISTAKE_KINDS));
    const program = {
      work: work === undefined ? undefined : Math.round(secondsIn("--work", work, 1) * SECOND),
      installed: installedFor(file),
    };
    const paths = { file, driverFile };
    if (given["print-driver"]) {
      const other = (["driver", "json", "out"] as const).find((flag) => given[flag] !== undefined);
      if (other !== undefined) throw new UsageError(`--print-driver cannot be combined with --${other}.`);
      return await printDriver(paths, assets, program);
    }
    return await checkFile(paths, assets, { failsOnCells, allowed, program, isJson: json === true, out, mask });
  } catch (error) {
    // Node would exit with 1 after an error of ours, which CI would take for a verdict.
    console.error(error instanceof UsageError ? error.message : error);
    return NOT_TESTED;
  }
}

/** A draft that does not run is printed too, for the user to finish. */
async function printDriver(paths: Paths, assets: string, options: CheckOptions): Promise<number> {
  const text = readSource(paths);
  const checked = await draft(text, assets, { ...options, imported: importedBy(text, paths.file) });
  const report = reportOf(paths, checked, null, [], {});
  if (report.driver === null && report.problem === null)
    throw new UsageError(`${paths.file} is already a client, and needs no driver.`);
  process.stderr.write(problemText(report, checked.source));
  process.stdout.write(printable(report.driver?.text ?? ""));
  return report.problem === null ? 0 : NOT_TESTED;
}

async function checkFile(paths: Paths, assets: string, options: Options): Promise<number> {
  const { failsOnCells, isJson } = options;
  const checked = await checkOne(paths, assets, options);
  if (checked.lockFunctions) return checkFunctions(paths, assets, options, checked.lockFunctions);
  const { report, source } = reportFor(paths, checked, options, await save(checked, assets, options));
  process.stderr.write(problemText(report, source));
  process.stdout.write(isJson ? jsonOf(report) : reportText(report, source, failsOnCells));
  return exitCodeOf(report, failsOnCells);
}

/** Each function has a driver, a search and a report of its own, and its report is printed as soon as it is ready. */
async function checkFunctions(
  paths: Paths,
  assets: string,
  options: Options,
  lockFunctions: readonly LockFunction[],
): Promise<number> {
  const { failsOnCells, isJson } = options;
  const results: { readonly checked: Checked; readonly report: FunctionReport }[] = [];
  for (const [i, only] of lockFunctions.entries()) {
    if (!isJson) process.stdout.write(functionHeading(only.place, i, lockFunctions.length));
    const checked = await checkOne(paths, assets, options, only);
    const { report: own, source } = reportFor(paths, checked, options, null);
    const report = { function: only.place, ...own };
    process.stderr.write(problemText(report, source));
    if (!isJson) process.stdout.write(reportText(report, source, failsOnCells));
    results.push({ checked, report });
  }
  const toSave =
    results.find(({ report }) => report.mistakes.length > 0) ??
    results.find(({ checked }) => checked.searched?.recording);
  const runFile = await save(toSave?.checked, assets, options);
  const functions = results.map((one) => (one === toSave ? { ...one.report, runFile } : one.report));
  const report = moduleReportOf(functions, failsOnCells);
  process.stdout.write(isJson ? jsonOf(report) : functionsSummary(functions, failsOnCells));
  return exitCodeOf(report, failsOnCells);
}

async function checkOne(
  paths: Paths,
  assets: string,
  { program, isJson }: Options,
  only?: LockFunction,
): Promise<Checked> {
  const progress = new Progress(process.stderr);
  try {
    const text = readSource(paths);
    return await check(text, assets, progressOn(progress), {
      ...program,
      imported: importedBy(text, paths.file),
      only,
    });
  } catch (error) {
    if (!(error instanceof UsageError) || !isJson) throw error;
    return { source: "", problem: { untested: error.message, line: 0 } };
  } finally {
    progress.erase();
  }
}

/** @returns the run file, or null if none was saved */
async function save(checked: Checked | undefined, assets: string, { out, mask }: Options): Promise<string | null> {
  if (out === undefined) return null;
  const recording = checked?.searched?.recording;
  if (recording === undefined) console.error(`There is no counterexample to save in ${out}.`);
  // Masking replays the run in this thread.
  else if (mask) await installRuntime(assets);
  const saved = recording && (await saveRun(recording, { out, mask }, console.error));
  return saved ? saved.runFile : null;
}

function reportFor(
  paths: Paths,
  checked: Checked,
  { allowed, program, mask }: Options,
  runFile: string | null,
): Printable {
  const make = (one: Checked): Report => reportOf(paths, one, runFile, allowed, program.installed ?? {});
  return mask ? maskedReport(checked, make) : { report: make(checked), source: checked.source };
}

const jsonOf = (report: Report): string => `${JSON.stringify(report, null, 2)}\n`;

/** Announces the first mistake at once, because the whole card takes longer. */
function progressOn(progress: Progress): (results: SearchResults, source: string) => void {
  let isAnnounced = false;
  return (results, source) => {
    const [mistake] = isAnnounced ? [] : diagnosisOf(results).mistakes;
    if (mistake !== undefined) {
      const { title } = DIAGNOSIS_MESSAGES.en.mistakes[mistake.kind];
      progress.erase();
      console.error(`Found a mistake${atLine(locate(source, mistake.line))}. ${title}.`);
      isAnnounced = true;
    }
    progress.show(`Searching: ${results.jobs.filter(Boolean).length} of ${results.jobs.length} faults`);
  };
}
