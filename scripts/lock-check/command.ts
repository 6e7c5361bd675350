/** `lockstep check FILE`. */
import { resolve } from "node:path";
import { faultTitle } from "../../app/pages/search/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../app/pages/search/messages.ts";
import { present } from "../../engine/base/assert.ts";
import { Progress } from "../../engine/node/explore/progress.ts";
import { checkWritable, readCommandLine } from "../../engine/node/flags.ts";
import { saveRun } from "../../engine/node/save.ts";
import { readTextFile } from "../../engine/node/text-file.ts";
import { UsageError } from "../../engine/node/usage.ts";
import { headlineCell, reportCardOf, type SearchResults } from "../../engine/verify/search/report-card.ts";
import { type Report, reportOf } from "./report.ts";
import { check, type Checked } from "./search.ts";
import { problemText, reportText } from "./text.ts";

const HELP = `Usage: lockstep check FILE [--json] [--out FILE]

Runs your lock as competing clients of a simulated Redis or etcd, tries faults at each of its steps,
and prints a report card with the smallest counterexample.

FILE is one JavaScript or TypeScript module. Its default export is a client, which calls critical()
from lockstep/lab while it holds the lock. It may import ioredis, redlock, redis-semaphore or etcd3.
docs/guides/check-your-lock.md has an example.

  --json       print the report as JSON
  --out FILE   save the counterexample as a run file, with the source and the libraries' versions
  -h, --help   print this help

Exit code: 0 if no cell is violated, 1 if one is, 2 if the program could not be tested.`;

const FLAGS = { json: { type: "boolean" }, out: { type: "string" }, help: { type: "boolean", short: "h" } } as const;
const EXIT_CODES: Readonly<Record<Report["verdict"], number>> = { "no-violation": 0, violated: 1, "not-tested": 2 };

/** @param assets the folder of the worker and the runtime */
export async function checkCommand(args: readonly string[], assets: string): Promise<number> {
  try {
    // Flags may come before and after the file.
    const before = readCommandLine<typeof FLAGS>(args, FLAGS);
    const [file, ...rest] = before.command;
    const after = readCommandLine<typeof FLAGS>(rest, FLAGS);
    const { json, out, help } = { ...before.flags, ...after.flags };
    if (help) return (console.log(HELP), 0);
    if (file === undefined || after.command.length > 0) throw new UsageError(`Name one file.\n\n${HELP}`);
    if (out !== undefined) checkWritable(out, "--out");
    if (out !== undefined && resolve(out) === resolve(file)) throw new UsageError("--out would overwrite the program.");
    return await checkFile(file, assets, json === true, out);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    return EXIT_CODES["not-tested"];
  }
}

async function checkFile(file: string, assets: string, isJson: boolean, out: string | undefined): Promise<number> {
  let source = "";
  let checked: Checked;
  const progress = new Progress(process.stderr);
  try {
    source = readTextFile(file, "Cannot read");
    checked = await check(source, assets, progressOn(progress));
  } catch (error) {
    if (!(error instanceof UsageError) || !isJson) throw error;
    checked = { problem: { untested: error.message, line: 0 } };
  } finally {
    progress.erase();
  }
  const recording = checked.searched?.examples[0]?.run.recording;
  if (out !== undefined && recording === undefined) console.error(`There is no counterexample to save in ${out}.`);
  const saved = out !== undefined && recording && (await saveRun(recording, { out }, console.error));
  const report = reportOf(file, checked, saved ? saved.runFile : null);
  process.stderr.write(problemText(report, source));
  process.stdout.write(isJson ? `${JSON.stringify(report, null, 2)}\n` : reportText(report, source));
  return EXIT_CODES[report.verdict];
}

/** Announces the first violation at once, because the whole card takes longer. */
function progressOn(progress: Progress): (results: SearchResults) => void {
  const words = SEARCH_MESSAGES.en;
  let isAnnounced = false;
  return (results) => {
    const cell = isAnnounced ? undefined : headlineCell(reportCardOf(results));
    if (cell?.verdict === "violated") {
      const fault = faultTitle(words, present(cell.example?.trial.spec.config.lab, "a lab"), cell.row).toLowerCase();
      progress.erase();
      console.error(`Found a counterexample to “${words.properties[cell.property]}” (fault: ${fault}).`);
      isAnnounced = true;
    }
    progress.show(`Searching: ${results.jobs.filter(Boolean).length} of ${results.jobs.length} faults`);
  };
}
