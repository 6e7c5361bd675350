/**
 * The console's shell: reads input line by line and runs one program at a time. It handles words, pipes, variables and
 * subshells; the console supplies the tools.
 *
 * If the shell rejects a line, the rest of the same paste is dropped, because it assumed that line would run. After a
 * tool's error the paste goes on, as in bash, unless its next lines were that tool's input.
 */
import type { Micros } from "../../../../base/units.ts";
import { type Bytes, fromText, toText } from "../api/bytes.ts";
import { CommandReader, type ReaderOutput } from "./command-reader.ts";
import { textOf, UnsetVariable, stripWrappers, type Variables, expandWords, WRAPPERS } from "./expand.ts";
import type { Files } from "./files.ts";
import { Unsupported } from "./filters/filter.ts";
import { isFilter, isLineFilter, runFilter } from "./filters/index.ts";
import {
  COMPOUND,
  literal,
  NESTED_MAX,
  readCommand,
  type Redirection,
  type ShellPipeline,
  type SimpleCommand,
  type Word,
} from "./grammar.ts";
import { END, InputBuffer, type InputChunk } from "./input-buffer.ts";
import {
  type Job,
  jobOf,
  mayReadLines,
  nextSubstitution,
  pipeOf,
  Refused,
  substituted,
  withAlias,
  withCommands,
} from "./job.ts";
import { lackingNotice, startsWithLacking } from "./lacking.ts";
import { LeaseIds, type LeaseIdsState } from "./lease-ids.ts";
import type { ConsoleMessage } from "./messages.ts";
import { isProgram, MADE_TEXT_MAX, runProgram, sleepSpan } from "./programs.ts";
import { Stdin } from "./stdin.ts";
import { INTERRUPT, LEADS_INPUT } from "./transcript.ts";
import { CURRENT_RULES, type EngineRules } from "./engine-rules.ts";

export const PASTED_LINES_MAX = 10_000;
/** A step of a filter counts as this many characters of `MADE_TEXT_MAX`. */
const STEP_COST = 16;
/** A command that is started or skipped counts as this many, because `sh -c` and `$(…)` can multiply commands. */
const COMMAND_COST = 1_000;

/** The asynchronous programs that the console provides. */
export interface Tools {
  readonly has: (name: string) => boolean;
  /** The tool that has `word` as a subcommand, since the tool's name may be omitted. `loosely` accepts near misses. */
  readonly toolFor: (word: string, loosely: boolean) => string | null;
  /** A hint for a command written for another release. */
  readonly releaseHint: (name: string, args: readonly string[]) => ConsoleMessage | null;
  /** Starts a tool. The console calls `onExit` when it exits. */
  readonly start: (tool: string, args: readonly string[], stdin: Stdin, env: Variables) => void;
  /** Starts a sleep. The console calls `onExit` when it is over. */
  readonly sleep: (span: Micros) => void;
  /** Extracts a command's input from a pasted transcript. */
  readonly typedInto: (
    args: readonly string[],
    text: string,
  ) => { readonly typed: string; readonly length: number } | null;
  /** Default values of variables that documentation commonly uses. */
  readonly preset: (name: string) => string | null;
}

export interface ShellOutput extends ReaderOutput {
  readonly write: (stream: "stdout" | "stderr", text: Bytes) => void;
}

/** Pasted lines on their way to another terminal, with the variables and lease IDs that they may name. */
export interface MovedLines {
  readonly chunks: readonly InputChunk[];
  readonly variables: Variables;
  readonly leases: LeaseIdsState;
  readonly aliases?: readonly (readonly [string, string])[];
}

interface Saved {
  readonly typed: readonly InputChunk[];
  readonly open: string;
  readonly variables: Variables;
  readonly job: Job | null;
  readonly printed: Bytes;
  readonly captured: readonly Bytes[];
  readonly aliases: readonly (readonly [string, string])[];
  readonly isDetached: boolean;
  readonly isRunning: boolean;
  readonly isReading: boolean;
  readonly code: number;
  readonly leases: LeaseIdsState;
}

export class Shell {
  readonly #tools: Tools;
  readonly #screen: ShellOutput;
  readonly #files: Files;
  readonly #leases = new LeaseIds();
  readonly #input: CommandReader;
  readonly #rules: EngineRules;
  #variables = new Map<string, string>();
  #aliases = new Map<string, string>();
  /** The characters that variables and programs have produced in this call of `runQueued`. */
  #made = 0;
  #job: Job | null = null;
  /** The running program's output, buffered for a pipe. */
  #printed: Bytes = "";
  /** The output for each subshell's command, the innermost last. */
  #captured: readonly Bytes[] = [];
  #isRunning = false;
  /** The running program waits for the keyboard. */
  #isReading = false;
  /** The shell runs another program's command, which has no keyboard. */
  #isDetached = false;
  #code = 0;

  constructor(tools: Tools, screen: ShellOutput, files: Files, rules: EngineRules = CURRENT_RULES) {
    this.#tools = tools;
    this.#screen = screen;
    this.#files = files;
    this.#rules = rules;
    const recognizer = {
      knows: this.#recognizer,
      isSubcommand: (word: string) => tools.toolFor(word, false) !== null,
      isAlias: (word: string) => this.#aliases.has(word),
      rules,
    };
    this.#input = new CommandReader(recognizer, screen, this.#leases);
  }

  /** The last command's exit code, or null while a command line runs. */
  get code(): number | null {
    return this.#job === null && !this.#isRunning ? this.#code : null;
  }

  /** The running command is followed by `&`. */
  get isInBackground(): boolean {
    for (let job = this.#job ?? undefined; job !== undefined; job = job.subshell?.outer)
      if (job.steps[job.step]?.isBackground) return true;
    return false;
  }

  get variables(): Variables {
    return Object.fromEntries(this.#variables);
  }

  /** The number of complete unread lines, and whether a command is incomplete. */
  get waiting(): { readonly lines: number; readonly isOpen: boolean } {
    return { lines: this.#input.typed.lines, isOpen: this.#input.open !== "" };
  }

  checkpoint(): unknown {
    const saved: Saved = {
      typed: this.#input.typed.checkpoint(),
      open: this.#input.open,
      variables: this.variables,
      job: this.#job,
      printed: this.#printed,
      captured: this.#captured,
      aliases: [...this.#aliases],
      isDetached: this.#isDetached,
      isRunning: this.#isRunning,
      isReading: this.#isReading,
      code: this.#code,
      leases: this.#leases.state,
    };
    return saved;
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Saved;
    this.#input.typed = new InputBuffer(saved.typed);
    this.#input.open = saved.open;
    this.#variables = new Map(Object.entries(saved.variables));
    this.#job = saved.job;
    this.#printed = saved.printed;
    this.#captured = saved.captured;
    this.#aliases = new Map(saved.aliases);
    this.#isDetached = saved.isDetached;
    this.#isRunning = saved.isRunning;
    this.#isReading = saved.isReading;
    this.#code = saved.code;
    this.#leases.state = saved.leases;
  }

  // ── user input ──

  enter(text: string, kind: Pick<InputChunk, "isMovable" | "isTyped"> = {}): void {
    const lines = text.split("\n").length - 1;
    if (lines > PASTED_LINES_MAX) this.#screen.say({ rule: "too-many", figures: { lines, most: PASTED_LINES_MAX } });
    else this.#input.typed.add(text, kind);
  }

  /** Whether the next line would be input for a command, and not a command of its own. */
  get wantsInput(): boolean {
    return this.#isReading || this.#input.open !== "";
  }

  /** Removes the unread lines of pastes. Null if they hold no command, as with the output at a transcript's end. */
  takeMovable(): MovedLines | null {
    const hasCommand = (chunk: InputChunk): boolean =>
      (chunk.look === null && !this.#rules.countsOnlyCommands) || this.#input.commandsIn(chunk) > 0;
    const chunks = this.#input.typed.takeMovable().filter(hasCommand);
    if (chunks.length === 0) return null;
    const aliases = this.#aliases.size > 0 && { aliases: [...this.#aliases] };
    return { chunks, variables: this.variables, leases: this.#leases.state, ...aliases };
  }

  /** What the unread text begins with: a `^C`, or the arguments of a pasted etcdctl command. */
  upcoming(): { readonly args: readonly string[] | "interrupt"; readonly skip: () => void } | null {
    const next = this.#input.upcoming();
    if (next === null) return null;
    const { steps, isTyped, skip } = next;
    if (steps === "interrupt") return { args: steps, skip };
    let job = jobOf(steps);
    try {
      for (let next: Job | null = job; next !== null; next = withAlias(job, this.#aliases, this.#rules)) job = next;
    } catch {
      return null;
    }
    const [simple] = pipeOf(job);
    if (simple === undefined) return null;
    const { name, args } = stripWrappers(
      expandWords(simple, (one) => this.#lookUp(one) ?? (one ? "" : null)),
      this.#tools.has,
    );
    const all = name === "etcdctl" ? args : [name, ...args];
    // A typed watch is meant, even if it repeats another.
    return isTyped && all.includes("watch") ? null : { args: all, skip };
  }

  /** Runs one command for another program, such as `etcdctl lock`. */
  runDetached(args: readonly string[], variables: Variables): void {
    const words = args.map((text): Word => [{ type: "text", text, quoted: true }]);
    this.#variables = new Map(Object.entries(variables));
    this.#isDetached = true;
    this.#job = jobOf([{ after: ";", pipe: [{ assigned: [], words, redirections: [] }] }]);
  }

  receive({ chunks, variables, leases, aliases = [] }: MovedLines): void {
    // A paste that began elsewhere relies on what it set there. For a new one, this terminal's values are the latest.
    const hasBegun = chunks[0]?.look !== null;
    for (const [name, value] of Object.entries(variables))
      if (hasBegun || !this.#variables.has(name)) this.#variables.set(name, value);
    for (const [name, text] of aliases) if (hasBegun || !this.#aliases.has(name)) this.#aliases.set(name, text);
    this.#leases.merge(leases, hasBegun);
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
    if (this.#job === null) return;
    this.#leaveSubshells();
    const { subshell: _, ...job } = this.#job;
    this.#job = { ...job, steps: job.steps.slice(0, job.step + 1) };
  }

  keyboard = (): ReturnType<InputBuffer["take"]> => {
    const taken = this.#input.typed.take(this.#rules.readsPastedInterrupt ? INTERRUPT : undefined);
    this.#isReading = taken === null;
    if (taken !== null && taken.text !== "") this.#screen.echo("command", taken.text);
    return taken;
  };

  // ── the running program ──

  /**
   * Runs queued commands until one blocks or none is left.
   * @param mayRead is called before each command line is read
   */
  runQueued(mayRead: () => boolean = () => true): void {
    this.#made = 0;
    while (!this.#isRunning) {
      try {
        if (this.#job === null) {
          const steps = mayRead() ? this.#input.read() : null;
          if (steps === null) return;
          this.#job = jobOf(steps);
        } else this.#runNextStep(this.#job);
      } catch (thrown) {
        const refused = thrown instanceof UnsetVariable ? new Refused("unset", { name: thrown.name }) : thrown;
        if (!(refused instanceof Refused)) throw thrown;
        this.#screen.say(refused.notice);
        this.#discardPaste();
      }
    }
  }

  /** Routes a tool's output to the screen, a pipe or a file. */
  print(stream: "stdout" | "stderr", text: Bytes): void {
    if (this.#rules.tracksLeaseIds) this.#leases.onOutput(text);
    this.#route(this.#job, this.#captured.length, stream, text);
  }

  /** @param depth the number of subshells around the job */
  #route(job: Job | null, depth: number, stream: "stdout" | "stderr", text: Bytes): void {
    const pipe = pipeOf(job);
    const stage = job?.stage ?? 0;
    const own = pipe[stage]?.redirections.findLast(
      (of) => of.to === stream || of.to === "both" || (of.to === "stderr-as-stdout" && stream === "stderr"),
    );
    const subshell = job?.subshell;
    if (own?.to === "stderr-as-stdout") {
      if (this.#rules.tracksLeaseIds) this.#leases.onOutput(text);
      this.#route(job, depth, "stdout", text);
    } else if (own !== undefined && "append" in own) this.#append(own, text);
    else if (job !== null && stream === "stdout" && stage !== pipe.length - 1) {
      const filtered = this.#streamed(job, text);
      if (filtered !== null) this.#route({ ...job, stage: pipe.length - 1 }, depth, stream, filtered);
      else if (depth === this.#captured.length) this.#printed += text;
      else this.#capture(depth, text);
    } else if (subshell === undefined) this.#screen.write(stream, text);
    else if (subshell.is === "substitution" && stream === "stdout") this.#capture(depth - 1, text);
    else this.#route(subshell.outer, depth - 1, stream, text);
  }

  #capture(depth: number, text: Bytes): void {
    this.#captured = this.#captured.with(depth, this.#captured[depth] + text);
  }

  /** A command such as `watch` never ends, so its filters get each piece at once. Null if they must wait for the end. */
  #streamed(job: Job, text: Bytes): Bytes | null {
    if (!this.#rules.hasFilters || !this.#isRunning) return null;
    const [source = [], ...filters] = pipeOf(job)
      .slice(job.stage)
      .map((simple) => expandWords(simple, (name) => this.#lookUp(name) ?? (name ? "" : null)));
    if (!source.some((word) => ENDLESS.test(word)) || !filters.every(isLineFilter)) return null;
    let piped = text;
    this.#made = 0;
    try {
      for (const filter of filters) piped = this.#filter(filter, piped).stdout;
      return piped;
    } catch (thrown) {
      if (!(thrown instanceof Refused)) throw thrown;
      this.#screen.say(thrown.notice);
      return "";
    }
  }

  /** Called when the running program exits. `wasWrong`: it rejected its arguments or input. */
  onExit(code: number, wasWrong: boolean): void {
    this.#isRunning = false;
    this.#isReading = false;
    this.#code = code;
    const job = this.#job;
    const hint = this.#leases.end();
    if (hint !== null) this.#screen.say(hint);
    if (wasWrong && (!this.#rules.goesOnAfterToolError || mayReadLines(job))) return this.#discardPaste();
    if (job === null) return;
    const isLast = job.stage + 1 >= (job.steps[job.step]?.pipe.length ?? 0);
    this.#job = isLast
      ? { ...job, step: job.step + 1, stage: 0, piped: null }
      : { ...job, stage: job.stage + 1, piped: this.#printed };
    this.#printed = "";
  }

  #append(into: Extract<Redirection, { readonly append: boolean }>, text: Bytes): void {
    // A tool prints outside `runQueued`, where nothing would catch a refusal. This name was counted when it started.
    const name = textOf(into.name, this.#lookUp);
    if (name !== "/dev/null") this.#files.write(name, (this.#files.read(name) ?? "") + text);
  }

  /** Drops the rest of the paste. */
  #discardPaste(): void {
    this.#code ||= 1;
    this.#leaveSubshells();
    this.#job = null;
    this.#printed = "";
    this.#input.discard();
  }

  #leaveSubshells(): void {
    for (let subshell = this.#job?.subshell; subshell !== undefined; subshell = subshell.outer.subshell)
      this.#variables = new Map(Object.entries(subshell.variables));
    this.#captured = [];
  }

  #recognizer = (word: string): boolean =>
    this.#tools.has(stripWrappers([word], this.#tools.has).name) ||
    this.#tools.toolFor(word, false) !== null ||
    this.#tools.releaseHint(word, []) !== null ||
    isProgram(word) ||
    word === "sleep" ||
    [BUILTINS, WRAPPERS, COMPOUND].some((words) => words.has(word)) ||
    SHELLS.test(word) ||
    (this.#rules.hasFilters && isFilter(word)) ||
    (this.#rules.hasAliases && (ALIAS_BUILTINS.has(word) || this.#aliases.has(word)));

  // ── running ──

  #lookUp = (name: string): string | null =>
    name === "?" ? String(this.#code) : (this.#variables.get(name) ?? this.#tools.preset(name));

  #valueOf = (name: string): string | null => {
    const value = this.#lookUp(name);
    this.#countText(value ?? "");
    return value;
  };

  #countText({ length }: string): void {
    if ((this.#made += length) > MADE_TEXT_MAX) throw new Refused("too-much-text", { most: MADE_TEXT_MAX });
  }

  #expandWord(word: Word): string {
    return textOf(word, this.#valueOf);
  }

  #spend = (steps: number): void => {
    if ((this.#made += steps * STEP_COST) > MADE_TEXT_MAX) throw new Refused("too-much-work");
  };

  /** As in bash, an unset variable in an assignment is empty. */
  #valueOrEmpty = (name: string): string | null => {
    const value = this.#valueOf(name);
    if (value !== null || !this.#rules.assignsUnsetAsEmpty || name === "") return value;
    this.#screen.say({ rule: "unset-empty", figures: { name } });
    return "";
  };

  #assignedValue(word: Word): string {
    const hasDefault = (part: Word[number]): boolean => part.type === "variable" && part.otherwise !== null;
    return word.map((part) => textOf([part], hasDefault(part) ? this.#valueOf : this.#valueOrEmpty)).join("");
  }

  #runNextStep(job: Job): void {
    const step = job.steps[job.step];
    if (step === undefined) return this.#endJob(job);
    if (job.subshell !== undefined && (this.#made += COMMAND_COST) > MADE_TEXT_MAX) throw new Refused("too-much-work");
    // A substitution or an earlier stage has changed the exit code since the pipeline was chosen.
    const simple = step.pipe[job.stage];
    const hasBegun = this.#rules.hasSubstitutions && (job.stage > 0 || simple?.isSubstituted === true);
    const isWanted = hasBegun || step.after === ";" || (step.after === "&&") === (this.#code === 0);
    if (!isWanted || simple === undefined) return this.#skipStep(job);
    const aliased = withAlias(job, this.#aliases, this.#rules);
    const inner = nextSubstitution(simple);
    if (aliased !== null) this.#job = aliased;
    else if (inner !== undefined) this.#enterSubshell(job, "substitution", inner, {});
    else this.#run(job, step, simple);
  }

  #skipStep(job: Job): void {
    this.#job = { ...job, step: job.step + 1, stage: 0, piped: null };
  }

  #enterSubshell(outer: Job, is: "substitution" | "command", steps: readonly ShellPipeline[], env: Variables): void {
    if (outer.nested >= NESTED_MAX) throw new Refused("nested", { sign: is === "command" ? "sh -c" : "$(…)" });
    const piped = is === "command" ? outer.piped : null;
    this.#job = { ...jobOf(steps, outer.nested + 1), piped, subshell: { is, outer, variables: this.variables } };
    this.#captured = [...this.#captured, ""];
    this.#made += this.#variables.size * STEP_COST;
    for (const [name, value] of Object.entries(env)) this.#variables.set(name, value);
  }

  #endJob({ subshell }: Job): void {
    this.#job = subshell?.outer ?? null;
    if (subshell === undefined) return;
    const { is, outer, variables } = subshell;
    const output = this.#captured.at(-1) ?? "";
    const simple = pipeOf(outer)[outer.stage];
    this.#captured = this.#captured.slice(0, -1);
    this.#variables = new Map(Object.entries(variables));
    this.#countText(output);
    if (is === "command") {
      this.#printed = output;
      this.onExit(this.#code, false);
    } else if (simple !== undefined) this.#job = withCommands(outer, substituted(simple, toText(output)));
  }

  #wordsOf(simple: SimpleCommand): readonly string[] {
    const [first = [], ...others] = simple.words;
    if (!this.#rules.assignsUnsetAsEmpty || literal(first) !== "export") return expandWords(simple, this.#valueOf);
    return ["export", ...others.map((word) => this.#assignedValue(word))];
  }

  #run(job: Job, step: ShellPipeline, simple: SimpleCommand): void {
    const lacking = job.stage === 0 ? this.#lackingIn(step) : null;
    if (lacking !== null) return this.#skipLacking(job, lacking);
    const assigned = Object.fromEntries(simple.assigned.map(([name, value]) => [name, this.#assignedValue(value)]));
    const words = this.#wordsOf(simple);
    for (const into of simple.redirections)
      if ("append" in into && !into.append) this.#files.write(this.#expandWord(into.name), "");
    const stdin = this.#stdin(simple, job.piped);
    if (words.length === 0) {
      for (const [variable, value] of Object.entries(assigned)) this.#variables.set(variable, value);
      return this.onExit(simple.isSubstituted ? this.#code : 0, false);
    }
    const { name, args, env } = stripWrappers(words, this.#tools.has);
    const all = (): Variables => ({ ...this.variables, ...assigned, ...env });
    const own = this.#tools.has(name) ? null : this.#tools.toolFor(name, true);
    if (SHELLS.test(name) && args.includes("-c"))
      return this.#runShell(job, args[args.indexOf("-c") + 1] ?? "", { ...assigned, ...env });
    const hint = this.#tools.has(name) ? null : this.#tools.releaseHint(name, args);
    if (hint !== null) throw new Refused(hint.rule, hint.figures);
    if (this.#rules.hasAliases && ALIAS_BUILTINS.has(name)) return this.#alias(name, args);
    if (this.#rules.hasFilters && isFilter(name)) {
      const { stdout, code } = this.#filter([name, ...args], stdin ?? "");
      this.print("stdout", stdout);
      return this.onExit(code, false);
    }
    if (BUILTINS.has(name)) {
      this.#builtin(name, args);
      return this.onExit(0, false);
    }
    if (name === "sleep" || (this.#rules.spawnsPrograms && name.endsWith("bin/sleep"))) return this.#sleep(args);
    if (isProgram(name)) {
      const { stdout, error } = runProgram([name, ...args], all, { stdin: stdin ?? "", files: this.#files });
      this.#countText(stdout);
      this.print("stdout", stdout);
      if (error?.startsWith(name) === true) this.print("stderr", fromText(`${error}\n`));
      return this.onExit(error === null ? 0 : 1, false);
    }
    if (this.#tools.has(name) || own !== null) {
      const given = own === null ? args : [name, ...args];
      return this.#startTool(own ?? name, given, stdin, all());
    }
    this.#skipLacking(job, [name, ...args]);
  }

  #alias(name: string, args: readonly string[]): void {
    const show = (alias: string): void =>
      this.print("stdout", fromText(`alias ${alias}='${this.#aliases.get(alias)}'\n`));
    for (const arg of name === "alias" && args.length === 0 ? [...this.#aliases.keys()].toSorted() : args) {
      const [, alias, text = ""] = /^([\w.-]+)=(.*)$/s.exec(arg) ?? [];
      if (name === "unalias") this.#aliases.delete(arg);
      else if (alias !== undefined) this.#aliases.set(alias, text);
      else if (this.#aliases.has(arg)) show(arg);
    }
    this.onExit(0, false);
  }

  #sleep(args: readonly string[]): void {
    const span = sleepSpan(args);
    if (span === null) throw new Refused("sleep");
    this.#isRunning = true;
    this.#tools.sleep(span);
  }

  #startTool(tool: string, typed: readonly string[], piped: Bytes | null, env: Variables): void {
    const { args, notice } = this.#leases.start(typed, this.#rules);
    if (notice !== null) this.#screen.say(notice);
    this.#isRunning = true;
    const entry = this.#input.typed.first;
    const shown = piped === null && entry !== null ? this.#tools.typedInto(args, entry.text) : null;
    if (shown !== null && entry !== null)
      this.#input.typed.keep({ text: shown.typed + entry.text.slice(shown.length) });
    this.#tools.start(tool, args, piped === null ? Stdin.terminal(this.keyboard) : Stdin.pipe(piped), env);
    const hint = this.#tools.releaseHint(tool, args);
    if (hint !== null) this.#screen.say(hint);
  }

  /** If any program of a pipeline is unknown, none of them runs. A missing program's arguments need no values. */
  #lackingIn({ pipe }: ShellPipeline): readonly string[] | null {
    for (const [i, simple] of pipe.entries()) {
      const name = literal(simple.words[0] ?? []);
      const isKnown = name === null || this.#recognizer(name);
      if (!this.#rules.skipsLackingPrograms && i > 0 && !isKnown) throw new Refused("not-found", { name });
      if (!this.#rules.skipsLackingPrograms || isKnown || (i === 0 && !startsWithLacking(`${name} -`))) continue;
      return expandWords(simple, (one) => this.#lookUp(one) ?? "");
    }
    return null;
  }

  /** The paste goes on, unless later lines need the program's result, or may be its input or output. */
  #skipLacking(job: Job, words: readonly string[]): void {
    const [name = "", ...args] = words;
    const look = this.#input.typed.first?.look;
    const isProgramName =
      startsWithLacking(`${name} -`) || WRAPPERS.has(name) || look === "prompts" || pipeOf(job).length > 1;
    if (!this.#rules.skipsLackingPrograms || !isProgramName || LEADS_INPUT.test(words.join(" ")))
      throw new Refused("not-found", { name });
    const notice = lackingNotice(name, args);
    if (job.subshell?.is === "substitution") throw new Refused(notice.rule, notice.figures);
    this.#screen.say(notice);
    this.#code = 0;
    this.#skipStep(job);
  }

  #filter(words: readonly string[], stdin: Bytes): { readonly stdout: Bytes; readonly code: number } {
    const result = runFilter(words, { stdin, files: this.#files }, this.#spend);
    if (result instanceof Unsupported) {
      const refused = new Refused("unsupported", { what: result.what });
      if (this.#job?.subshell?.is === "substitution" || this.#isRunning) throw refused;
      this.#screen.say(refused.notice);
      return { stdout: "", code: 2 };
    }
    this.#countText(result.stdout);
    if (result.error !== undefined) this.print("stderr", fromText(`${result.error}\n`));
    return { stdout: result.stdout, code: result.code ?? 0 };
  }

  #stdin({ redirections }: SimpleCommand, piped: Bytes | null): Bytes | null {
    const from = redirections.findLast((of) => of.to === "stdin");
    if (from?.to !== "stdin") return piped ?? (this.#isDetached ? "" : null);
    if (from.from === "text") return fromText(this.#expandWord(from.text));
    const name = this.#expandWord(from.name);
    const content = name === "/dev/null" ? "" : this.#files.read(name);
    if (content === null) throw new Refused("no-file", { name });
    return content;
  }

  #runShell(job: Job, text: string, env: Variables): void {
    const steps: ShellPipeline[] = [];
    for (let left = `${text}\n`; left !== ""; ) {
      const read = readCommand(left, this.#rules);
      if (read.type === "refused") throw new Refused(read.why, { sign: read.sign });
      if (read.type === "open" || (!this.#rules.hasSubshells && job.nested >= NESTED_MAX))
        throw new Refused("sign", { sign: "sh -c" });
      for (const step of read.steps) steps.push(step);
      left = left.slice(read.length);
    }
    if (!this.#rules.hasSubshells) this.#job = jobOf([...steps, ...job.steps.slice(job.step + 1)], job.nested + 1);
    else this.#enterSubshell(job, "command", steps, env);
  }

  #builtin(name: string, args: readonly string[]): void {
    for (const word of args) {
      const [, variable = "", value = ""] = /^([A-Za-z_]\w*)=(.*)$/s.exec(word) ?? [];
      if (variable !== "") this.#variables.set(variable, value);
    }
    if (name === "unset") for (const variable of args) this.#variables.delete(variable);
  }
}

const SHELLS = /^(?:\/(?:usr\/)?bin\/)?(?:ba|z|da)?sh$/;
const BUILTINS = new Set(["export", "set", "unset", ":"]);
const ALIAS_BUILTINS = new Set(["alias", "unalias"]);
const ENDLESS = /^(?:watch|keep-alive|lock|elect)$/;

/** Whether another program, such as `etcdctl lock`, needs a shell of its own to run this one. */
export const needsShell = (path: string): boolean => SHELLS.test(path) || /(?:^|\/)(?:sleep|etcd[cu]tl)$/.test(path);
