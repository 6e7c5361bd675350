/** Runs an etcdctl session on a real or simulated cluster, to record its output or to compare it with a recording. */
import { type Micros, MS, SECOND } from "../../../engine/base/units.ts";
import { type Bytes, fromArray, fromText, toArray } from "../../../engine/systems/etcd/core/api/bytes.ts";
import type { Tool } from "../../../engine/systems/etcd/core/ctl/tree/index.ts";
import { positionalArgs } from "./arguments.ts";
import type { SessionEnvironment, SessionHead } from "./environment.ts";
import { type EtcdctlNormaliser, renormalise, withoutLog } from "./normaliser.ts";

/** Text that is not UTF-8 is in base64; a long input is a repeated word. */
type Recorded = string | { readonly b64: string } | { readonly repeat: readonly [string, number] };

export interface EtcdctlStep {
  /** Default: etcdctl */
  readonly tool?: Tool;
  readonly args?: readonly string[];
  readonly stdin?: Recorded;
  readonly start?: string;
  readonly send?: string;
  readonly wait?: string;
  readonly close?: string;
  readonly stop?: string;
  readonly end?: string;
  readonly vanish?: string;
  readonly pass?: number;
  readonly expire?: string;
  readonly kill?: string;
  readonly restart?: string;
  readonly join?: string;
  readonly note?: string;
  readonly stdout?: Recorded;
  readonly stderr?: string;
  readonly exit?: number;
}

export interface EtcdctlSession {
  readonly head: SessionHead;
  readonly steps: readonly EtcdctlStep[];
}

export function parseSession(text: string): EtcdctlSession {
  const [head, ...steps] = text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as unknown);
  return { head: head as SessionHead, steps: steps as readonly EtcdctlStep[] };
}

/**
 * The most consoles that a session uses at once, plus one for commands that run to completion. A console that vanishes
 * cannot be reused.
 */
export function consolesFor({ steps }: EtcdctlSession): number {
  return 1 + steps.filter(({ start }) => start !== undefined).length;
}

const COMMAND_LIMIT: Micros = 60 * SECOND;
/** The exit code that a shell reports for SIGKILL. */
const KILLED = 137;
/** How long a busy recorder may have taken between two steps. */
const RECORDER_LAG: Micros = 4 * SECOND;
const QUIET: Micros = 300 * MS;

interface RunningCommand {
  readonly console: number;
  readonly args: readonly string[];
  stdout: number;
  stderr: number;
}

/** A step's output and exit code. */
type StepOutput = Pick<EtcdctlStep, "stdout" | "stderr" | "exit">;
/** Null for a step without output, or a string that says why the step could not run. */
type StepResult = StepOutput | string | null;

class SessionRunner {
  readonly #environment: SessionEnvironment;
  readonly #normaliser: EtcdctlNormaliser;
  readonly #running = new Map<string, RunningCommand>();
  readonly #vanishedConsoles = new Set<number>();

  constructor(environment: SessionEnvironment, normaliser: EtcdctlNormaliser) {
    this.#environment = environment;
    this.#normaliser = normaliser;
  }

  async step(step: EtcdctlStep): Promise<StepResult> {
    const environment = this.#environment;
    if (step.args !== undefined && step.start === undefined) return this.#command(step, step.args);
    if (step.start !== undefined) return this.#start(step.start, step.args ?? []);
    if (step.pass !== undefined) await environment.until(() => false, step.pass * SECOND);
    if (step.kill !== undefined) await environment.kill(step.kill);
    if (step.restart !== undefined) await environment.restart(step.restart);
    if (step.join !== undefined) await environment.join(step.join);
    if (step.expire !== undefined) return this.#expire(step.expire);
    const name = step.send ?? step.wait ?? step.close ?? step.stop ?? step.end ?? step.vanish;
    if (name === undefined) return null;
    const running = this.#running.get(name);
    if (running === undefined) return `nothing runs under the name ${name}`;
    return this.#stepRunningCommand(step, name, running);
  }

  async #command(step: EtcdctlStep, args: readonly string[]): Promise<StepResult> {
    await this.#environment.settle();
    const running = this.#runStep(args, step.stdin === undefined ? "" : this.#input(step.stdin), step.tool);
    const ended = await this.#environment.until(() => this.#code(running) !== null, COMMAND_LIMIT);
    return ended
      ? this.#takeOutput(step, running)
      : `the command did not exit: ${JSON.stringify(this.#environment.printed(running.console))}`;
  }

  async #start(name: string, args: readonly string[]): Promise<null> {
    await this.#environment.settle();
    const typed = args.includes("-i") || args.includes("--interactive") || positionalArgs(args)[0] === "txn";
    this.#running.set(name, this.#runStep(args, typed ? null : ""));
    // Wait until the command has created its watch or requested its lock.
    await this.#environment.until(() => false, QUIET);
    return null;
  }

  async #stepRunningCommand(step: EtcdctlStep, name: string, running: RunningCommand): Promise<StepResult> {
    const environment = this.#environment;
    const { console } = running;
    if (step.send !== undefined) {
      environment.type(console, this.#normaliser.expand(step.stdin as string));
      await environment.until(() => false, QUIET);
      return null;
    }
    if (step.close !== undefined) {
      environment.end(console);
      return null;
    }
    if (step.wait !== undefined) {
      const lines = countLines(step.stdout) + countLines(step.stderr);
      await environment.until(() => this.#newLineCount(running) >= lines, COMMAND_LIMIT);
      await environment.until(() => false, lines === 0 ? QUIET : QUIET / 2);
      return this.#takeOutput(step, running);
    }
    if (step.stop !== undefined) {
      // A slow recorder may have let the command print more first.
      await environment.until(() => this.#newLineCount(running) >= countLines(step.stdout), RECORDER_LAG);
      environment.interrupt(console);
    }
    if (step.vanish !== undefined) {
      environment.vanish(console);
      this.#vanishedConsoles.add(console);
    } else if (!(await environment.until(() => this.#code(running) !== null, COMMAND_LIMIT))) return "does not end";
    this.#running.delete(name);
    return this.#takeOutput(step, running);
  }

  async #expire(lease: string): Promise<string | null> {
    const id = this.#normaliser.expand(lease);
    for (let waited = 0; !(await this.#environment.leaseGone(id)); waited += QUIET) {
      if (waited > COMMAND_LIMIT) return `${lease} does not expire`;
      await this.#environment.until(() => false, 50 * MS);
    }
    await this.#environment.until(() => false, 150 * MS);
    return null;
  }

  #runStep(args: readonly string[], stdin: Bytes | null, tool?: Tool): RunningCommand {
    const busy = new Set([...this.#running.values()].map(({ console }) => console));
    let console = 0;
    while (busy.has(console) || this.#vanishedConsoles.has(console)) console += 1;
    const { stdout, stderr } = this.#environment.printed(console);
    this.#environment.run(
      console,
      args.map((word) => this.#normaliser.expand(word)),
      stdin,
      tool,
    );
    return { console, args, stdout: stdout.length, stderr: stderr.length };
  }

  #code({ console }: RunningCommand): number | null {
    return this.#environment.printed(console).code;
  }

  #newLineCount({ console, stdout, stderr }: RunningCommand): number {
    const printed = this.#environment.printed(console);
    return countLines(printed.stdout.slice(stdout)) + countLines(withoutLog(printed.stderr.slice(stderr)));
  }

  #input(stdin: Recorded): Bytes {
    if (typeof stdin === "string") return fromText(this.#normaliser.expand(stdin));
    if ("b64" in stdin) return fromArray(new Uint8Array(Buffer.from(stdin.b64, "base64")));
    return stdin.repeat[0].repeat(stdin.repeat[1]);
  }

  /**
   * The command's output since the last call. All of it goes through the normaliser, which numbers values as it sees
   * them.
   */
  #takeOutput(step: EtcdctlStep, running: RunningCommand): StepOutput {
    const printed = this.#environment.printed(running.console);
    const out = printed.stdout.slice(running.stdout);
    const err = text(printed.stderr.slice(running.stderr));
    running.stdout = printed.stdout.length;
    running.stderr = printed.stderr.length;
    const plain = strictText(out);
    const stdout: Recorded =
      plain === null
        ? { b64: Buffer.from(toArray(out)).toString("base64") }
        : this.#normaliser.stdout(running.args, plain);
    const stderr = this.#normaliser.stderr(running.args, err);
    const exit = step.vanish === undefined ? printed.code : KILLED;
    return { stdout, stderr, ...(step.wait === undefined && exit !== null && { exit }) };
  }
}

function difference(step: EtcdctlStep, { stdout = "", stderr = "", exit }: StepOutput): string | null {
  const recorded = typeof step.stdout === "string" ? renormalise(step.args ?? [], step.stdout) : step.stdout;
  const problems = [
    describeMismatch("stdout", recorded ?? "", matchHelpMasking(step.stdout, stdout)),
    describeMismatch("stderr", step.stderr ?? "", matchHelpMasking(step.stderr, stderr)),
    step.exit === undefined ? null : describeMismatch("exit", step.exit, exit),
  ].filter((problem) => problem !== null);
  return problems.length === 0 ? null : problems.join("\n");
}

/** Help texts belong to their authors, so the committed recordings have this placeholder instead. */
const HELP = "<help>\n";

export function withoutHelp(text: string): string {
  // cobra's own help starts with a description.
  if (/^(?!Error: )[^]*\n\nUsage:\n|^The following options can/u.test(text)) return HELP;
  return text.replaceAll(/^(?:NAME|USAGE|Usage):\n[^]*?(?=^Error: |(?![^]))/gmu, HELP);
}

/** Removes help texts from the actual output if the recording omits them. */
function matchHelpMasking(recorded: Recorded | undefined, got: Recorded): Recorded {
  const isShort = typeof recorded === "string" && recorded.includes(HELP);
  return isShort && typeof got === "string" ? withoutHelp(got) : got;
}

const countLines = (printed: Recorded | undefined) =>
  typeof printed === "string" ? printed.split("\n").length - 1 : 0;
const text = (bytes: Bytes) => new TextDecoder().decode(toArray(bytes));

function strictText(bytes: Bytes): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(toArray(bytes));
  } catch {
    return null;
  }
}

function describeMismatch(what: string, wanted: unknown, got: unknown): string | null {
  const [a, b] = [describe(wanted), describe(got)];
  if (a.join("\n") === b.join("\n")) return null;
  const at = a.findIndex((line, i) => line !== b[i]);
  const from = at < 0 ? a.length : at;
  const part = (lines: readonly string[], mark: string) =>
    lines
      .slice(from, from + 6)
      .map((line) => `    ${mark} ${line}`)
      .join("\n");
  return `  ${what} differs from line ${from + 1} on\n${part(a, "-")}\n${part(b, "+")}`;
}

const describe = (value: unknown): readonly string[] =>
  (typeof value === "string" ? value : JSON.stringify(value ?? null)).split("\n");

/** Describes a step without its output. */
function describeStep(step: EtcdctlStep): string {
  return JSON.stringify(step, (key, value: unknown) =>
    ["stdout", "stderr", "exit", "log"].includes(key) ? undefined : value,
  );
}

/**
 * Returns the step's difference, or null. Whether a downgrade is refused depends on the cluster version, which the
 * leader updates on a timer, so a differing refusal is retried while that timer may still fire.
 */
async function replayStep(runner: SessionRunner, step: EtcdctlStep): Promise<string | null> {
  for (let waited = 0; ; waited += SECOND) {
    const taken = await runner.step(step);
    if (taken === null || typeof taken === "string") return taken;
    const problem = difference(step, taken);
    const mayPass = positionalArgs(step.args ?? [])[0] === "downgrade" && taken.exit === 1 && waited < RECORDER_LAG;
    if (problem === null || !mayPass) return problem;
    await runner.step({ pass: 1 });
  }
}

/** @returns the first difference from the recording, or null */
export async function replaySession(
  session: EtcdctlSession,
  environment: SessionEnvironment,
  normaliser: EtcdctlNormaliser,
): Promise<string | null> {
  const runner = new SessionRunner(environment, normaliser);
  for (const [at, step] of session.steps.entries()) {
    const problem = await replayStep(runner, step);
    if (problem === null) continue;
    return `step ${at + 1}: ${describeStep(step).slice(0, 400)}\n${problem}`;
  }
  return null;
}

/** Runs the steps and returns them with their output. A `wait` step waits for as many lines as it had before. */
export async function recordSteps(
  { steps }: EtcdctlSession,
  environment: SessionEnvironment,
  normaliser: EtcdctlNormaliser,
): Promise<readonly EtcdctlStep[]> {
  const runner = new SessionRunner(environment, normaliser);
  const recorded: EtcdctlStep[] = [];
  for (const step of steps) {
    const taken = await runner.step(step);
    if (typeof taken === "string") throw new Error(`${describeStep(step)}: ${taken}`);
    recorded.push({ ...(JSON.parse(describeStep(step)) as EtcdctlStep), ...taken });
  }
  return recorded;
}

/** Serialises a session for the repository, without help texts. */
export function sessionText({ head, steps }: EtcdctlSession): string {
  const short = (key: string, value: unknown) =>
    (key === "stdout" || key === "stderr") && typeof value === "string" ? withoutHelp(value) : value;
  return [head, ...steps].map((line) => `${JSON.stringify(line, short)}\n`).join("");
}
