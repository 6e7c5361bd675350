/** `lockstep etcd`: runs a simulated cluster for the duration of a command. It logs to stderr. */
import { setFlagsFromString } from "node:v8";
import type { Report } from "../../bin/etcd.mjs";
import { atomsOf } from "../gateway/faults/conditions.ts";
import { type ParsedFault, hasNoFaults, readFaults } from "../gateway/faults/file.ts";
import { vocabulary } from "../gateway/faults/grammar.ts";
import { FaultProblem } from "../gateway/faults/problem.ts";
import { unreachableFaults } from "../gateway/faults/unreachable.ts";
import { gatewaySpec } from "../gateway/spec.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../run/config.ts";
import type { RunToShare } from "../run/run-file.ts";
import { clientStopOf } from "../verify/fault.ts";
import { isClient } from "../verify/target.ts";
import { UsageError } from "./usage.ts";
import { runChild } from "./child.ts";
import { stopObstacles } from "./client-signals.ts";
import { HeadlessCluster } from "./cluster.ts";
import {
  type CommandLine,
  faultSources,
  type Flags,
  helpText,
  optionsOf,
  readCommandLine,
  timeoutIn,
} from "./flags.ts";
import { lockstepLines } from "./launcher.ts";
import { count, eventLogger, findings, lastLine, whyUntested } from "./log.ts";
import { checkOptions } from "./options.ts";
import { ProcessTree } from "./process-tree.ts";
import { type Saved, saveRun } from "./save.ts";
import { Secrets } from "./secrets.ts";
import { labelled } from "./shell.ts";

const EXIT = { violation: 1, usage: 2, strict: 3 } as const;

/**
 * On a machine with much memory, V8 lets the heap grow to four times its live size between full collections. Only the
 * command sets this limit, because `startEtcd` runs in its caller's process.
 */
const HEAP_GROWTH_PERCENT = 25;

/** @returns the exit code */
export async function etcdCommand(args: readonly string[], version: string): Promise<number> {
  try {
    const line = readCommandLine(args);
    const { help, "list-faults": lists } = line.flags;
    if (!help && !lists && !line.flags.version) return await run(line);
    if (lists && !help) {
      const { seed, ports } = checkOptions(optionsOf(line.flags));
      readFaults(faultSources(line), gatewaySpec(seed, ports).config);
    }
    await write(process.stdout, help ? helpText() : lists ? listOfFaults() : version);
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof FaultProblem)) throw error;
    await write(process.stderr, `lockstep: ${error.message}`);
    return EXIT.usage;
  }
}

async function run(line: CommandLine): Promise<number> {
  const { flags, command } = line;
  const options = checkOptions({ ...optionsOf(flags), onEvent: eventLogger(log) });
  const { faults, warnings } = checkedFaults(line, gatewaySpec(options.seed, options.ports).config);
  const timeout = flags.timeout === undefined ? null : timeoutIn(flags.timeout);
  if (timeout !== null && command.length === 0) throw new UsageError("--timeout limits a command, and none is given.");
  limitHeapGrowth();
  const tree = ProcessTree.forCommand();
  const cluster = await HeadlessCluster.start(options, faults, command.length === 0 ? null : tree);
  // A closed pipe, as with `| head`, must not prevent the run file from being written.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
  // The first line tells scripts that the ports are open, so the signal handlers are installed in the same tick.
  log(`etcd at ${cluster.endpoints.join()}`);
  const commandExitCode = await runChild(command, {
    env: cluster.env,
    keepsStdoutFree: flags.json === true,
    tree,
    mayBePaused: faults.some(pausesClient),
    log,
    timeout,
  });
  const report = await cluster.stop();
  for (const finding of findings(report)) log(finding);
  const saved = await save(report, cluster.record, flags);
  const isTest = command.length > 0 || faults.length > 0 || flags.strict === true;
  const shortfall = shortfallOf(report, isTest, flags.strict);
  const exitCode = exitCodeOf(commandExitCode, report, shortfall);
  if (commandExitCode === 0 && exitCode === EXIT.strict) log(`exit code ${exitCode}, because ${shortfall}`);
  await write(process.stderr, `lockstep: ${lastLine(report, isTest)}`);
  if (flags.json) {
    const facts = { exitCode, commandExitCode, testedNothing: whyUntested(report, isTest), warnings };
    await write(process.stdout, JSON.stringify({ ...facts, ...report, ...saved }));
  }
  return exitCode;
}

function checkedFaults(line: CommandLine, config: RunConfig): { faults: ParsedFault[]; warnings: string[] } {
  const sources = faultSources(line);
  const parsed = readFaults(sources, config);
  const faults = line.flags.mask === false ? parsed : withoutValues(parsed);
  const empty = sources.filter(({ text }) => hasNoFaults(text));
  const warnings = [
    ...empty.map(({ name }) => `${name} contains no faults.`),
    ...unreachableFaults(faults, config.members, stopObstacles(line.command.length > 0)),
  ];
  if (line.flags.strict !== false && warnings.length > 0)
    throw new UsageError(`${warnings.join("\nlockstep: ")} Correct the faults, or add --no-strict to run anyway.`);
  for (const warning of warnings) log(`warning: ${warning}`);
  return { faults, warnings };
}

/** The log and the report repeat a fault's line, and "key KEY is VALUE" in it names a value of the clients. */
function withoutValues(faults: readonly ParsedFault[]): ParsedFault[] {
  const atoms = faults.flatMap(({ trigger }) => (trigger.on === "state" ? atomsOf(trigger.predicate) : []));
  const values = atoms.flatMap((atom) => (atom.is === "key" ? (atom.value ?? []) : []));
  const secrets = new Secrets();
  secrets.add({ values: new Set(values), passwords: new Set() });
  return faults.map((fault) => ({ ...fault, label: secrets.redact(fault.label) }));
}

function pausesClient({ action }: ParsedFault): boolean {
  return "target" in action && isClient(action.target) && clientStopOf(action) === "pause";
}

/**
 * Why the run fails even if its command succeeded, and what to do about that. Null if there is no such reason.
 *
 * @param strict undefined if neither `--strict` nor `--no-strict` is given
 */
export function shortfallOf(report: Report, isTest: boolean, strict: boolean | undefined): string | null {
  if (!isTest || strict === false) return null;
  const optOut = "or add --no-strict to accept such a run";
  if (report.clients.length === 0) return `no client connected: connect to the members in ETCD_ENDPOINTS, ${optOut}`;
  if (report.untriggered.length > 0)
    return `${count(report.untriggered.length, "fault", "faults")} never triggered: compare each trigger with the keys, names and times of the run, ${optOut}`;
  return strict && report.isFull ? "the recording hit its size limit: shorten the test, or leave out --strict" : null;
}

export function exitCodeOf(commandExitCode: number, report: Report, shortfall: string | null): number {
  if (commandExitCode !== 0) return commandExitCode;
  if (report.violation !== null) return EXIT.violation;
  return shortfall === null ? 0 : EXIT.strict;
}

async function save(report: Report, record: RunToShare, flags: Flags): Promise<Saved> {
  if (flags.mask === false) log("with --no-mask, the replay holds everything that the clients sent, passwords too");
  const saved = await saveRun(record, { ...flags, mask: flags.mask !== false }, log);
  if (saved.link !== null) log(`replay: ${saved.link}`);
  if (saved.runFile !== null) {
    log(`to replay the run, drop this file on the page: ${saved.runFile}`);
    for (const line of labelled("or open it with", lockstepLines("open", saved.runFile))) log(line);
  }
  if (saved.link === null && saved.runFile === null) return saved;
  const [first] = report.events.filter(({ time }) => time > 0);
  if (first !== undefined)
    log(`the page's timeline is ${(first.seconds - first.time).toFixed(3)} s ahead of the times above`);
  if (flags.mask !== false)
    log("values and passwords are masked in the replay (--no-mask keeps them), but keys are not");
  return saved;
}

export function limitHeapGrowth(): void {
  setFlagsFromString(`--heap-growing-percent=${HEAP_GROWTH_PERCENT}`);
  // A young generation that stays at its current size saves about 30 MB, and costs no throughput.
  setFlagsFromString("--semi-space-growth-factor=1");
}

function listOfFaults(): string {
  const lists = Object.entries(vocabulary(DEFAULT_CONFIG)).map(([rule, forms]) => [rule, ...forms].join("\n  "));
  const intro = `A line is "TRIGGER, FAULT" or "TRIGGER, FAULT for TIME", optionally with "or until TAKEOVER".
A TIME is 200ms, 1.5s or 2min, and an ID is n1, n2 …
A METHOD is an etcd call such as Txn, Range, LeaseKeepAlive or Watch. NTH is 1st, 2nd … In a CALL, * matches any text.
Case, articles and the comma are optional. docs/reference/faults.md lists the synonyms.`;
  return [intro, ...lists].join("\n\n");
}

/** Resolves once the text is flushed, because the process exits next and a pipe can be slow. */
export function write(stream: NodeJS.WriteStream, text: string): Promise<void> {
  return new Promise((resolve) => void stream.write(`${text}\n`, () => resolve()));
}

function log(line: string): void {
  process.stderr.write(`lockstep: ${line}\n`);
}
