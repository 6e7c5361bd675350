/** `lockstep explore`: searches for a single fault that makes a command fail. */
import { writeFile } from "node:fs/promises";
import { limitHeapGrowth, write } from "../command.ts";
import { checkReplaceable } from "../output-file.ts";
import { SIGNALS } from "../signals.ts";
import { reasonOf } from "../text-file.ts";
import { UsageError } from "../usage.ts";
import { jsonReport } from "./json.ts";
import { junitReport } from "./junit.ts";
import { Progress } from "./progress.ts";
import { EXIT } from "./results.ts";
import { SearchSession } from "./session.ts";
import { helpText, JUNIT_FILE, readExploreLine, type Settings, settingsOf } from "./settings.ts";
import { outputBlock, summaryLines } from "./text.ts";

/** @returns the exit code */
export async function exploreCommand(args: readonly string[], version: string): Promise<number> {
  try {
    const line = readExploreLine(args);
    if (!line.flags.help && !line.flags.version) return await explore(settingsOf(line));
    await write(process.stdout, line.flags.help ? helpText() : version);
    return 0;
  } catch (error) {
    // Node's exit code for an uncaught error is 1, which would mean a confirmed failure.
    const message = error instanceof UsageError ? error.message : error instanceof Error ? error.stack : error;
    await write(process.stderr, `lockstep: ${String(message)}`);
    return EXIT.couldNotRun;
  }
}

async function explore(settings: Settings): Promise<number> {
  const { json, junit } = settings.flags;
  const [stream, progress] = [json ? process.stderr : process.stdout, new Progress(process.stderr)];
  const print = (text: string): void => {
    progress.erase();
    stream.write(`${text}\n`);
  };
  const session = new SearchSession(settings, { print, log: (line) => print(`lockstep: ${line}`), progress });
  const { findings } = session;

  limitHeapGrowth();
  // Each concurrent run listens for this process's exit and signals.
  process.setMaxListeners(0);
  // A closed pipe, as with `| head`, must not leave the command running.
  for (const output of [process.stdout, process.stderr]) output.on("error", () => undefined);
  // The handlers stay until this process exits, so that a second signal does not cut the reports short.
  for (const signal of SIGNALS)
    process.on(signal, () => {
      findings.isInterrupted = true;
      session.stop(`The search was interrupted by ${signal}.`);
    });
  process.on("uncaughtException", (error) => session.stop(`Lockstep failed: ${error.stack ?? error.message}`));
  await session.run();
  progress.erase();

  const { seconds, errorOutput } = session;
  if (junit !== undefined)
    try {
      // The command may have written this file since the start.
      checkReplaceable(junit, "--junit", JUNIT_FILE);
      await writeFile(junit, junitReport(findings, seconds));
    } catch (error) {
      findings.error ??= error instanceof UsageError ? error.message : `--junit ${junit}: ${reasonOf(error)}.`;
    }
  const summary = findings.planned === 0 ? [] : summaryLines(findings, seconds);
  if (summary.length > 0) await write(stream, summary.map((line) => `lockstep: ${line}`).join("\n"));
  if (findings.error !== null)
    await write(
      process.stderr,
      [`lockstep: ${findings.error}`, ...(errorOutput ? outputBlock(errorOutput) : [])].join("\n"),
    );
  if (json) await write(process.stdout, jsonReport(findings, seconds));
  return findings.exitCode;
}
