/** `npm test`, `npm run test:full` and `npm run test:long`: one line per stage, and a stage's output if it fails. */
import { join } from "node:path";
import { UserError } from "../bin/errors.mjs";
import { remove, ROOT } from "./lib/files.ts";
import { parseFlags } from "./lib/flags.ts";
import { stopwatch } from "./lib/log.ts";
import { format, hasFailures, result, sum, summarize } from "./test/results.ts";
import type { Outcome, Runner } from "./test/runners.ts";
import { selectStages, STAGES } from "./test/stages.ts";

const USAGE = `Usage: npm test -- [WORD] [--stage NAME] [--verbose]

Runs the quick tier, or the stages with WORD in their name. --stage selects one stage of the tier by its whole name.
See also npm run test:full and npm run test:long.

${STAGES.map((stage) => `  ${stage.name.padEnd(34)}${["quick", "full", "long"].filter((tier) => tier in stage).join(", ")}`).join("\n")}`;

const SWITCH = { type: "boolean" } as const;

export async function main(args: string[]) {
  const { values, positionals } = parseFlags(
    {
      args,
      allowPositionals: true,
      options: { full: SWITCH, long: SWITCH, verbose: SWITCH, stage: { type: "string" } },
    },
    USAGE,
  );
  const tier = values.long ? "long" : values.full ? "full" : "quick";
  const stages = selectStages(tier, positionals).filter(({ name }) => name === (values.stage ?? name));
  if (stages.length === 0)
    throw new UserError(`No stage matches "${values.stage ?? positionals.join(" ")}".\n\n${USAGE}`);
  // Vitest and the development server would otherwise inherit NODE_ENV=production from the user's shell.
  delete process.env["NODE_ENV"];
  const verbose = Boolean(values.verbose || values.long);
  console.log(`Stages to run: ${stages.length}. Each reports when it ends; --verbose shows their progress.`);
  const elapsed = stopwatch();
  const installing = installTools(verbose ? [] : stages);
  // Most stages use one core, so two workers take them from one queue.
  const queue = stages.filter(({ alone }) => !alone).values();
  const results = await Promise.all(Array.from({ length: verbose ? 1 : 2 }, () => runStages(queue, verbose)));
  await installing;
  results.push(
    await runStages(
      stages.filter(({ alone }) => alone),
      verbose,
    ),
  );
  const { text, exitCode } = summarize(sum(results));
  console.log(`\nThe stages took ${elapsed()}.\n${text}`);
  process.exitCode = exitCode;
}

/**
 * Installs the stages' tools one after another, because apt allows one installation at a time. Failures are ignored
 * here: a stage whose tools are still missing tries again, and reports the result.
 */
async function installTools(stages: ReturnType<typeof selectStages>) {
  for (const { install } of stages) await install?.().catch(() => undefined);
}

async function runStages(stages: Iterable<ReturnType<typeof selectStages>[number]>, verbose: boolean) {
  const results = [];
  for (const { name, run } of stages) results.push(await runStage(name, run, verbose));
  return sum(results);
}

async function runStage(name: string, run: Runner, verbose: boolean) {
  const report = join(ROOT, ".tmp/test", `${name.replaceAll(/\W+/g, "-")}.json`);
  await remove(report);
  if (verbose) console.log(`...  ${name}`);
  const elapsed = stopwatch();
  const outcome: Outcome = await run({ report, output: verbose ? "both" : "keep" }).catch((error) => {
    console.error(error instanceof UserError ? error.message : error);
    return result({ failed: 1 });
  });
  if (hasFailures(outcome) && outcome.output !== undefined) console.log(outcome.output);
  const status = hasFailures(outcome) ? "FAIL" : outcome.passed === 0 ? "skip" : "ok  ";
  console.log(`${status} ${name}: ${format(outcome)} (${elapsed()})`);
  return outcome;
}
