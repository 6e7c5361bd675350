/**
 * The console's shell. `CommandReader` finds the commands in what was typed or pasted, `Runner` runs their lists and
 * pipelines, and `Router` delivers their output. The console supplies the tools.
 */
import type { Micros } from "../../../../base/units.ts";
import type { Bytes } from "../api/bytes.ts";
import { CommandReader } from "./command-reader.ts";
import { Commands, type ToolCall } from "./commands.ts";
import { CURRENT_RULES, type EngineRules } from "./engine-rules.ts";
import type { Variables } from "./expand.ts";
import type { Files } from "./files.ts";
import { END, InputBuffer, type InputChunk } from "./input-buffer.ts";
import { chainOf, type Job, jobOf, pipeOf, type Signal, withAlias } from "./job.ts";
import { LeaseIds, type LeaseIdsState } from "./lease-ids.ts";
import type { ShellParts } from "./parts.ts";
import { takeInput } from "./pasted-input.ts";
import { Router, type RouterState } from "./router.ts";
import { Runner, type RunnerState } from "./runner.ts";
import type { ScopeState } from "./scope.ts";
import { type Keyboard, Stdin } from "./stdin.ts";
import { pipelineOf } from "./syntax.ts";
import type { OutputStream, ShellOutput, Tools } from "./tools.ts";
import { Values } from "./values.ts";
import { stripWrappers } from "./wrappers.ts";

export const PASTED_LINES_MAX = 10_000;
const SHOWN_ERROR_MAX = 1_000;

/** Pasted lines on their way to another terminal, with the variables and lease IDs that they may name. */
export interface MovedLines extends ScopeState {
  readonly chunks: readonly InputChunk[];
  readonly leases: LeaseIdsState;
  readonly aliases?: readonly (readonly [string, string])[];
}

interface Saved {
  readonly typed: readonly InputChunk[];
  readonly open: string;
  readonly lastOutput: Bytes;
  readonly scope: ScopeState;
  readonly runner: RunnerState;
  readonly router: RouterState;
  readonly aliases: readonly (readonly [string, string])[];
  readonly awaited: AwaitedInput;
  readonly code: number;
  readonly leases: LeaseIdsState;
}

/** What the running program waits for at the keyboard. */
type AwaitedInput = "password" | "text" | null;

export class Shell {
  readonly #parts: ShellParts;
  readonly #input: CommandReader;
  readonly #router: Router;
  readonly #runner: Runner;
  #awaited: AwaitedInput = null;

  constructor(tools: Tools, output: ShellOutput, files: Files, rules: EngineRules = CURRENT_RULES) {
    const screen: ShellOutput = {
      ...output,
      write: (stream, text) => {
        this.#input.onOutput(text, this.#runner.state.isRunning);
        output.write(stream, text);
      },
    };
    const values = new Values(rules, tools.preset, screen.say);
    const parts: ShellParts = { rules, tools, screen, files, values, leases: new LeaseIds(), aliases: new Map() };
    const router = new Router(parts);
    const commands = new Commands(parts, router);
    const recognizer = {
      rules,
      knows: commands.knows,
      isSubcommand: (word: string) => tools.toolFor(word, false) !== null,
      isAlias: (word: string) => parts.aliases.has(word) || values.scope.isRefused(`${word}()`),
      isVariable: (name: string) => values.scope.get(name) !== undefined || values.scope.isRefused(name),
    };
    this.#parts = parts;
    this.#router = router;
    this.#input = new CommandReader(recognizer, screen, parts.leases);
    this.#runner = new Runner({ ...parts, router, commands, input: this.#input, startTool: this.#startTool });
  }

  /** The last command's exit code, or null while a command line runs. */
  get code(): number | null {
    const { job, isRunning } = this.#runner.state;
    return job === null && !isRunning ? this.#parts.values.code : null;
  }

  /** The running command is followed by `&`. */
  get isInBackground(): boolean {
    return chainOf(this.#runner.state.job).some(({ steps, step }) => steps[step]?.isBackground);
  }

  /** The running command stands after `timeout`. */
  get isLimited(): boolean {
    return this.#runner.limits.length > 0;
  }

  /** The running command was pasted, and its article does not show that the login fails. */
  get expectsLogin(): boolean {
    const { text = "", isTyped = false } = this.#input.typed.first ?? {};
    const [shown = ""] = text.slice(0, SHOWN_ERROR_MAX).split(/etcdctl\s/);
    return !isTyped && !shown.includes("authentication failed");
  }

  environmentFor(args: readonly string[]): Variables {
    return this.#parts.values.scope.environmentFor(args);
  }

  /** The number of complete unread lines, and whether a command is incomplete. */
  get waiting(): { readonly lines: number; readonly isOpen: boolean } {
    return { lines: this.#input.typed.lines, isOpen: this.#input.open !== "" };
  }

  checkpoint(): unknown {
    const { values, aliases, leases } = this.#parts;
    const saved: Saved = {
      typed: this.#input.typed.checkpoint(),
      open: this.#input.open,
      lastOutput: this.#input.lastOutput,
      scope: values.scope.state,
      runner: { ...this.#runner.state },
      router: { ...this.#router.state },
      aliases: [...aliases],
      awaited: this.#awaited,
      code: values.code,
      leases: leases.state,
    };
    return saved;
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Saved;
    const { values, aliases, leases } = this.#parts;
    this.#input.typed = new InputBuffer(saved.typed);
    this.#input.open = saved.open;
    this.#input.lastOutput = saved.lastOutput;
    this.#runner.state = { ...saved.runner };
    this.#router.state = { ...saved.router };
    this.#awaited = saved.awaited;
    aliases.clear();
    for (const [name, text] of saved.aliases) aliases.set(name, text);
    values.scope.state = saved.scope;
    values.code = saved.code;
    leases.state = saved.leases;
  }

  // ── user input ──

  enter(text: string, kind: Pick<InputChunk, "isMovable" | "isTyped"> = {}): void {
    const lines = text.split("\n").length - 1;
    if (lines > PASTED_LINES_MAX)
      this.#parts.screen.say({ rule: "too-many", figures: { lines, most: PASTED_LINES_MAX } });
    else this.#input.typed.add(text, kind);
  }

  /** Whether the next line would be input for a command, and not a command of its own. */
  get wantsInput(): boolean {
    return this.#awaited !== null || this.#input.open !== "";
  }

  get wantsPassword(): boolean {
    return this.#awaited === "password";
  }

  /** Removes the unread lines of pastes. Null if they hold no command, as with the output at a transcript's end. */
  takeMovable(): MovedLines | null {
    const hasCommand = (chunk: InputChunk): boolean =>
      (chunk.look === null && !this.#parts.rules.countsOnlyCommands) || this.#input.commandsIn(chunk) > 0;
    const chunks = this.#input.typed.takeMovable().filter(hasCommand);
    if (chunks.length === 0) return null;
    const aliases = this.#parts.aliases.size > 0 && { aliases: [...this.#parts.aliases] };
    return { chunks, ...this.#parts.values.scope.state, leases: this.#parts.leases.state, ...aliases };
  }

  /** What the unread text begins with: a `^C`, or the arguments of a pasted etcdctl command. */
  upcoming(): { readonly args: readonly string[] | "interrupt"; readonly skip: () => void } | null {
    const next = this.#input.upcoming();
    if (next === null) return null;
    const { steps, isTyped, skip } = next;
    if (steps === "interrupt") return { args: steps, skip };
    const { aliases, values, tools, rules } = this.#parts;
    let job = jobOf(steps);
    try {
      for (let next: Job | null = job; next !== null; next = withAlias(job, aliases, rules)) job = next;
    } catch {
      return null;
    }
    const [simple] = pipeOf(job);
    if (simple === undefined) return null;
    const { name, args } = stripWrappers(values.previewOf(simple), tools.has, rules);
    const all = name === "etcdctl" ? args : [name, ...args];
    // A typed watch is meant, even if it repeats another.
    return isTyped && all.includes("watch") ? null : { args: all, skip };
  }

  /** Runs one command for another program, such as `etcdctl lock`. */
  runDetached(args: readonly string[], variables: Variables): void {
    this.#parts.values.scope.inherit(variables);
    this.#runner.state.isDetached = true;
    this.#runner.state.job = jobOf([pipelineOf(args)]);
  }

  receive({ chunks, leases, aliases = [], ...scope }: MovedLines): void {
    // A paste that began elsewhere relies on what it set there. For a new one, this terminal's values are the latest.
    const hasBegun = chunks[0]?.look !== null;
    this.#parts.values.scope.merge(scope, hasBegun);
    for (const [name, text] of aliases)
      if (hasBegun || !this.#parts.aliases.has(name)) this.#parts.aliases.set(name, text);
    this.#parts.leases.merge(leases, hasBegun);
    for (const chunk of chunks) this.#input.typed.push(chunk);
  }

  /** Ctrl-D: end of input for the running program. The shell itself ignores it. */
  end(): void {
    this.#input.typed.add(END);
  }

  /** Ctrl-C: also discards the type-ahead buffer. */
  interrupt(): void {
    this.#input.typed.clear();
    this.#input.open = "";
    this.endAfterCommand();
  }

  /** The rest of the command line does not run. */
  endAfterCommand(): void {
    this.#runner.endAfterCommand();
  }

  keyboard: Keyboard = (wanted) => {
    const taken = takeInput(wanted, this.#input, this.#parts);
    const kind = wanted.is === "password" ? "password" : "text";
    this.#awaited = taken === null || taken === "command" ? kind : null;
    return taken;
  };

  // ── the running program ──

  /**
   * Runs queued commands until one blocks or none is left.
   * @param mayRead is called before each command line is read
   */
  runQueued(mayRead: () => boolean = () => true): void {
    this.#runner.runQueued(mayRead);
  }

  /** Routes a tool's output to the screen, a pipe or a file. */
  print(stream: OutputStream, text: Bytes): void {
    const { job, isRunning } = this.#runner.state;
    this.#router.print(job, stream, text, isRunning);
  }

  /** Called when the running program exits. `wasWrong`: it rejected its arguments or input. */
  onExit(code: number, wasWrong: boolean): void {
    this.#awaited = null;
    this.#runner.onExit(code, wasWrong);
  }

  /** The awake times at which `expire` has a signal. */
  timers(): readonly Micros[] {
    return this.#runner.state.expired === null ? this.#runner.limits.map(({ until }) => until) : [];
  }

  /** The signal that a `timeout` sends to the running command now, if any. */
  expire(): Signal | null {
    return this.#runner.expire();
  }

  #startTool = ({ tool, args: typed, stdin, env }: ToolCall): void => {
    const { leases, rules, screen, tools } = this.#parts;
    const { args, notice } = leases.start(typed, rules);
    if (notice !== null) screen.say(notice);
    const entry = this.#input.typed.first;
    const shown = stdin === null && entry !== null ? tools.typedInto(args, entry.text) : null;
    if (shown !== null && entry !== null)
      this.#input.typed.keep({ text: shown.typed + entry.text.slice(shown.length) });
    tools.start(tool, args, stdin === null ? Stdin.terminal(this.keyboard) : Stdin.pipe(stdin), env);
    const hint = tools.releaseHint(tool, args);
    if (hint !== null) screen.say(hint);
  };
}
