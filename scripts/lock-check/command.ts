/** `lockstep check FILE`. */
import { resolve } from "node:path";
import { DIAGNOSIS_MESSAGES } from "../../app/pages/search/diagnosis-messages.ts";
import { SECOND } from "../../engine/base/units.ts";
import { Progress } from "../../engine/node/explore/progress.ts";
import { checkWritable, readCommandLine, secondsIn } from "../../engine/node/flags.ts";
import { saveRun } from "../../engine/node/save.ts";
import { readTextFile } from "../../engine/node/text-file.ts";
import { UsageError } from "../../engine/node/usage.ts";
import { diagnosisOf, MISTAKE_KINDS } from "../../engine/verify/search/diagnosis.ts";
import type { MistakeKind } from "../../engine/verify/search/lab-types.ts";
import type { OwnOptions } from "../../engine/verify/search/own-lab.ts";
import type { SearchResults } from "../../engine/verify/search/report-card.ts";
import { withInstalledRedlock } from "./installed-redlock.ts";
import { type Report, reportOf } from "./report.ts";
import { check, type Checked } from "./search.ts";
import { problemText, reportText } from "./text.ts";

const HELP = `Usage: lockstep check FILE [flags]

Runs your lock as competing clients of a simulated Redis or etcd, tries faults at each of its steps,
and prints its mistakes, the limits of every lock of its kind, and a table of the faults.

FILE is one JavaScript or TypeScript module. Its default export is a client, which calls critical()
from lockstep/lab while it holds the lock. It may import ioredis, redis, redlock, redis-semaphore,
etcd3 or pg. docs/guides/check-your-lock.md has an example.

  --fail-on WHAT   "violations" (default): a mistake or any violated cell; "mistakes": only a mistake
  --allow KIND     accept a deliberate mistake, such as never-released; repeatable
  --work TIME      the least time that work() must be able to take, such as 30s (default: 500ms)
  --json           print the report as JSON
  --out FILE       save the first mistake's run, or else the smallest counterexample, as a run file
  -h, --help       print this help

Exit code: 0 if the lock passes, 1 if it fails, 2 if it could not be tested to the end.`;

const FLAGS = {
  "fail-on": { type: "string" },
  allow: { type: "string", multiple: true },
  work: { type: "string" },
  json: { type: "boolean" },
  out: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;
const NOT_TESTED = 2;

interface Options {
  readonly failsOnCells: boolean;
  readonly allowed: readonly MistakeKind[];
  readonly program: OwnOptions;
  readonly isJson: boolean;
  readonly out: string | undefined;
}

function oneOf<Choice extends string>(flag: string, given: string, choices: readonly Choice[]): Choice {
  const choice = choices.find((one) => one === given);
  if (choice === undefined) throw new UsageError(`${flag} ${given}: choose from ${choices.join(", ")}.`);
  return choice;
}

function exitCodeOf({ verdict, mistakes, allowed }: Report, failsOnCells: boolean): number {
  if (verdict === "not-tested") return NOT_TESTED;
  return Number(failsOnCells ? verdict === "violated" : mistakes.some(({ kind }) => !allowed.includes(kind)));
}

/** @param assets the folder of the worker and the runtime */
export async function checkCommand(args: readonly string[], assets: string): Promise<number> {
  try {
    // Flags may come before and after the file.
    const before = readCommandLine<typeof FLAGS>(args, FLAGS);
    const [file, ...rest] = before.command;
    const after = readCommandLine<typeof FLAGS>(rest, FLAGS);
    const { json, out, work, help, "fail-on": failOn = "violations" } = { ...before.flags, ...after.flags };
    if (help) return (console.log(HELP), 0);
    if (file === undefined || after.command.length > 0) throw new UsageError(`Name one file.\n\n${HELP}`);
    if (out !== undefined) checkWritable(out, "--out");
    if (out !== undefined && resolve(out) === resolve(file)) throw new UsageError("--out would overwrite the program.");
    const failsOnCells = oneOf("--fail-on", failOn, ["violations", "mistakes"]) === "violations";
    const allowed = [before, after]
      .flatMap(({ flags }) => flags.allow ?? [])
      .flatMap((kinds) => kinds.split(","))
      .map((kind) => oneOf("--allow", kind, MISTAKE_KINDS));
    const program = { work: work === undefined ? undefined : Math.round(secondsIn("--work", work, 1) * SECOND) };
    return await checkFile(file, assets, { failsOnCells, allowed, program, isJson: json === true, out });
  } catch (error) {
    // Node would exit with 1 after an error of ours, which CI would take for a verdict.
    console.error(error instanceof UsageError ? error.message : error);
    return NOT_TESTED;
  }
}

async function checkFile(
  file: string,
  assets: string,
  { failsOnCells, allowed, program, isJson, out }: Options,
): Promise<number> {
  let source = "";
  let checked: Checked;
  const progress = new Progress(process.stderr);
  try {
    source = withInstalledRedlock(readTextFile(file, "Cannot read"), file);
    checked = await check(source, assets, progressOn(progress), program);
  } catch (error) {
    if (!(error instanceof UsageError) || !isJson) throw error;
    checked = { problem: { untested: error.message, line: 0 } };
  } finally {
    progress.erase();
  }
  const recording = checked.searched?.recording;
  if (out !== undefined && recording === undefined) console.error(`There is no counterexample to save in ${out}.`);
  const saved = out !== undefined && recording && (await saveRun(recording, { out }, console.error));
  const report = reportOf(file, checked, saved ? saved.runFile : null, allowed);
  process.stderr.write(problemText(report, source));
  process.stdout.write(isJson ? `${JSON.stringify(report, null, 2)}\n` : reportText(report, source, failsOnCells));
  return exitCodeOf(report, failsOnCells);
}

/** Announces the first mistake at once, because the whole card takes longer. */
function progressOn(progress: Progress): (results: SearchResults) => void {
  let isAnnounced = false;
  return (results) => {
    const [mistake] = isAnnounced ? [] : diagnosisOf(results).mistakes;
    if (mistake !== undefined) {
      const { title } = DIAGNOSIS_MESSAGES.en.mistakes[mistake.kind];
      progress.erase();
      console.error(`Found a mistake${mistake.line > 0 ? ` at line ${mistake.line}` : ""}. ${title}.`);
      isAnnounced = true;
    }
    progress.show(`Searching: ${results.jobs.filter(Boolean).length} of ${results.jobs.length} faults`);
  };
}
