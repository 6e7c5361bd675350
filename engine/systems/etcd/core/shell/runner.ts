/** Runs a command line: its lists, pipelines and subshells, one program at a time. */
import { type Bytes, fromText, toText } from "../api/bytes.ts";
import type { CommandReader } from "./command-reader.ts";
import type { Commands, Outcome, Script, ToolCall } from "./commands.ts";
import { UnsetVariable } from "./expand.ts";
import { NESTED_MAX } from "./grammar.ts";
import {
  assignedBeforeSubstitution,
  atStep,
  chainOf,
  type Job,
  jobOf,
  mayReadLines,
  nextSubstitution,
  pipeOf,
  Refused,
  type Signal,
  type Subshell,
  substituted,
  type TimeLimit,
  unsupported,
  withAlias,
  withCommands,
  withFixedValues,
} from "./job.ts";
import { lackingNotice, onlyPrepares, startsWithLacking } from "./lacking.ts";
import type { ConsoleMessage } from "./messages.ts";
import { refuseOtherSyntax } from "./other-forms.ts";
import type { ShellParts } from "./parts.ts";
import { leadsInput, namesSetBy } from "./refusals.ts";
import type { Router } from "./router.ts";
import type { ShellPipeline, SimpleCommand } from "./syntax.ts";
import { LEADS_INPUT } from "./transcript.ts";
import { STEP_COST } from "./values.ts";
import { WRAPPERS } from "./wrappers.ts";

/** A command that is started or skipped counts as this many characters, because subshells can multiply commands. */
const COMMAND_COST = 1_000;
const TIMED_OUT = 124;

export interface RunnerState {
  job: Job | null;
  isRunning: boolean;
  /** The shell runs another program's command, which has no keyboard. */
  isDetached: boolean;
  /** The nesting of the `timeout` that has signalled its command, and waits for it to exit. */
  expired: number | null;
}

interface RunnerParts extends ShellParts {
  readonly router: Router;
  readonly commands: Commands;
  readonly input: CommandReader;
  readonly startTool: (call: ToolCall) => void;
}

export class Runner {
  state: RunnerState = { job: null, isRunning: false, isDetached: false, expired: null };
  readonly #parts: RunnerParts;

  constructor(parts: RunnerParts) {
    this.#parts = parts;
  }

  /** The limits of each `timeout` around the running command. */
  get limits(): readonly TimeLimit[] {
    return chainOf(this.state.job).flatMap(({ subshell }) => subshell?.limit ?? []);
  }

  /** Returns the signal for the running command if its time is over, but only once. */
  expire(): Signal | null {
    const { awake } = this.#parts.tools.clock();
    const job = chainOf(this.state.job).findLast(({ subshell }) => (subshell?.limit?.until ?? Infinity) <= awake);
    if (job === undefined || this.state.expired !== null) return null;
    this.state.expired = job.nested;
    return job.subshell?.limit?.signal ?? null;
  }

  runQueued(mayRead: () => boolean): void {
    const { state } = this;
    const { values, input } = this.#parts;
    values.made = 0;
    while (!state.isRunning) {
      try {
        if (state.job === null) {
          const steps = mayRead() ? input.read() : null;
          if (steps === null) return;
          state.job = jobOf(steps);
        } else this.#runNextStep(state.job);
      } catch (thrown) {
        if (thrown instanceof Refused) this.#onRefused(thrown.notice);
        else if (thrown instanceof UnsetVariable)
          this.#onRefused({ rule: this.#whyUnset(), figures: { name: thrown.name } });
        else throw thrown;
      }
    }
  }

  /** Called when the running program exits. `wasWrong`: it rejected its arguments or input. */
  onExit(code: number, wasWrong = false): void {
    const { state } = this;
    const { values, leases, screen, rules, router, input } = this.#parts;
    const { job } = state;
    const isLast = job === null || job.stage + 1 >= pipeOf(job).length;
    state.isRunning = false;
    values.scope.unset("?");
    if (isLast || !rules.expandsLikeBash) values.code = code;
    const hint = leases.end();
    if (hint !== null) screen.say(hint);
    if (wasWrong && rules.goesOnAfterRefusal) {
      if (readsKeyboard(job)) input.skipInput();
    } else if (wasWrong && (!rules.goesOnAfterToolError || mayReadLines(job))) return this.#discardPaste();
    if (job === null) return;
    const filtersCode = router.closeLivePipe(job);
    const piped = router.takePrinted();
    values.code = filtersCode ?? values.code;
    state.job = isLast || filtersCode !== null ? atStep(job, job.step + 1) : { ...job, stage: job.stage + 1, piped };
  }

  /** The rest of the command line does not run. */
  endAfterCommand(): void {
    if (this.state.job === null) return;
    const { subshell, ...job } = this.state.job;
    if (subshell !== undefined) this.#leaveSubshells();
    this.state.job = { ...job, steps: job.steps.slice(0, job.step + 1) };
  }

  #runNextStep(job: Job): void {
    const { values, rules, aliases } = this.#parts;
    const step = job.steps[job.step];
    if (step === undefined || this.state.expired !== null) return this.#endJob(job);
    if (step.refusal !== undefined) return this.#onRefused(step.refusal.notice);
    if (job.subshell !== undefined) values.spend(COMMAND_COST / STEP_COST);
    // A substitution or an earlier stage has changed the exit code since the pipeline was chosen.
    const simple = step.pipe[job.stage];
    const hasBegun = rules.hasSubstitutions && (job.stage > 0 || simple?.isSubstituted === true);
    const isWanted = hasBegun || step.after === ";" || (step.after === "&&") === (values.code === 0);
    if (!isWanted || simple === undefined) return this.#goTo(atStep(job, job.step + 1));
    const hasAliases = !rules.needsExport || !isInScript(job);
    const aliased = hasAliases ? withAlias(job, aliases, rules) : null;
    const inner = nextSubstitution(simple);
    if (aliased !== null) return this.#goTo(aliased);
    const checksPrograms = job.stage === 0 && (inner === undefined || rules.refusesOtherForms);
    if (rules.refusesOtherForms && !hasBegun) refuseOtherSyntax(job);
    const lacking = checksPrograms ? this.#parts.commands.lackingIn(step) : null;
    if (lacking !== null) return this.#skipLacking(job, lacking);
    const readsValuesLater = step.pipe.length > 1 || simple.redirections.length > 0 || inner !== undefined;
    const needsFixing = rules.expandsLikeBash && readsValuesLater && (!hasBegun || simple.aliased !== undefined);
    const fixed = needsFixing ? withFixedValues(job, values.read) : job;
    if (fixed !== job) {
      values.spend(job.steps.length);
      this.#goTo(fixed);
    } else if (inner === undefined) this.#follow(job, this.#parts.commands.run(job, simple, this.#inputOf(job)));
    else this.#substitute(job, simple, inner);
  }

  /** Only a script's first program gets its input. That input must not pass for empty in the later ones. */
  #inputOf(job: Job): Bytes | null {
    const hasInput = (one: Job): boolean =>
      one.piped !== null || pipeOf(one)[one.stage]?.redirections.some(({ to }) => to === "stdin") === true;
    const isLost = this.#parts.rules.refusesOtherForms && chainOf(job).some(hasInput);
    return job.piped ?? (this.state.isDetached && !isLost ? "" : null);
  }

  #goTo(job: Job | null): void {
    this.state.job = job;
  }

  #follow(job: Job, outcome: Outcome): void {
    const { tools, rules, router, startTool } = this.#parts;
    switch (outcome.is) {
      case "done":
        return this.onExit(outcome.code);
      case "set":
        this.onExit(outcome.code);
        // In `sh -c 'export A=1; etcdctl txn'`, the script's input is still there for the tool.
        if (rules.expandsLikeBash && pipeOf(job).length === 1) this.#goTo({ ...job, step: job.step + 1 });
        return;
      case "exit":
        return this.#exit(job, outcome.code);
      case "lacking":
        return this.#skipLacking(job, outcome.words);
      case "script":
        return this.#runScript(job, outcome);
      case "sleep":
        this.state.isRunning = true;
        return tools.sleep(outcome.span);
      case "tool":
        if (rules.streamsBySubcommand && tools.isEndless(outcome.args)) router.openLivePipe(job);
        this.state.isRunning = true;
        return startTool(this.state.isDetached ? { ...outcome, stdin: outcome.stdin ?? "" } : outcome);
    }
  }

  /** A terminal cannot be closed. In a script `exit` ends the paste, and in a transcript it only leaves a container. */
  #exit(job: Job, code: number): void {
    const { values, screen, input } = this.#parts;
    values.code = code;
    this.#goTo(atStep(job, job.steps.length));
    if (job.subshell !== undefined) return;
    screen.say({ rule: "exited", figures: { code } });
    if (input.typed.first?.look?.endsWith("prompts") !== true) input.discard();
  }

  // ── subshells ──

  #substitute(job: Job, simple: SimpleCommand, steps: readonly ShellPipeline[]): void {
    const { values, rules } = this.#parts;
    const earlier = values.assignmentsOf(rules.expandsLikeBash ? assignedBeforeSubstitution(simple) : []);
    if (rules.refusesOtherForms && steps.length === 0) throw unsupported("$()");
    this.#enterSubshell({ is: "substitution", outer: job }, steps, null);
    for (const [name, value] of Object.entries(earlier)) values.scope.set(name, value);
  }

  #runScript(job: Job, { steps, stdin, env, limit }: Script): void {
    const { values, rules } = this.#parts;
    if (!rules.hasSubshells) return this.#goTo(jobOf([...steps, ...job.steps.slice(job.step + 1)], job.nested + 1));
    this.#enterSubshell({ is: "command", outer: job, ...(limit && { limit }) }, steps, stdin);
    values.scope.inherit(env);
    if (rules.expandsLikeBash) values.code = 0;
  }

  #enterSubshell(subshell: Omit<Subshell, "scope">, steps: readonly ShellPipeline[], piped: Bytes | null): void {
    const { values, router } = this.#parts;
    const { is, outer } = subshell;
    if (outer.nested >= NESTED_MAX) throw new Refused("nested", { sign: is === "command" ? "sh -c" : "$(…)" });
    this.#goTo({ ...jobOf(steps, outer.nested + 1), piped, subshell: { ...subshell, scope: values.scope.state } });
    router.enterSubshell();
    values.made += values.scope.size * STEP_COST;
  }

  #endJob({ subshell, steps, nested }: Job): void {
    const { values, router, rules } = this.#parts;
    this.#goTo(subshell?.outer ?? null);
    if (rules.expandsLikeBash && steps.at(-1)?.isBackground) values.code = 0;
    if (subshell === undefined) return;
    const { is, outer, scope } = subshell;
    const output = router.leaveSubshell();
    const simple = pipeOf(outer)[outer.stage];
    values.scope.state = scope;
    values.countText(output);
    if (this.state.expired === nested) {
      this.state.expired = null;
      values.code = TIMED_OUT;
    }
    if (is === "command") {
      router.state.printed = output;
      this.onExit(values.code);
    } else if (simple !== undefined) {
      const text = toText(output);
      if (rules.refusesOtherForms && (text.includes("\0") || fromText(text) !== output)) throw new Refused("not-text");
      this.#goTo(withCommands(outer, substituted(simple, text)));
    }
  }

  #leaveSubshells(): void {
    const { values, router } = this.#parts;
    for (const { subshell } of chainOf(this.state.job)) if (subshell !== undefined) values.scope.state = subshell.scope;
    router.state = { ...router.state, captured: [], live: null };
    this.state.expired = null;
  }

  // ── refusals ──

  #whyUnset(): ConsoleMessage["rule"] {
    const { rules, values } = this.#parts;
    if (values.scope.isRefused("*")) return "unset-or-skipped";
    return rules.needsExport && isInScript(this.state.job) ? "unset-in-script" : "unset";
  }

  /** A program that only prepares the machine, such as `cd`, counts as done. Any other has a result that we lack. */
  #skipLacking(job: Job, words: readonly string[]): void {
    const { rules, input, screen, values, files } = this.#parts;
    const [name = "", ...args] = words;
    if (rules.goesOnAfterRefusal && (name === "source" || name === ".")) {
      const script = files.read(args[0] ?? "") ?? "";
      values.countText(script);
      for (const [, variable = ""] of script.matchAll(/^[ \t]*(?:export +)?(\w+)=/gm)) values.scope.refuse(variable);
    }
    const look = input.typed.first?.look;
    const isProgramName =
      startsWithLacking(`${name} -`, rules) || WRAPPERS.has(name) || look === "prompts" || pipeOf(job).length > 1;
    if (!rules.skipsLackingPrograms || !isProgramName || LEADS_INPUT.test(words.join(" ")))
      throw new Refused("not-found", { name });
    const notice = lackingNotice(name, args);
    const hasResult = rules.goesOnAfterRefusal && (!onlyPrepares(name) || pipeOf(job).length > 1);
    if (hasResult || job.subshell?.is === "substitution") throw new Refused(notice.rule, notice.figures);
    screen.say(notice);
    values.code = 0;
    this.#goTo(atStep(job, job.step + 1));
  }

  /** The command has no exit code for `&&` or `||` to test, so the shell goes on after the next `;` or line. */
  #onRefused(notice: ConsoleMessage | null): void {
    const { screen, rules, values, input } = this.#parts;
    if (notice !== null) screen.say(notice);
    const chain = chainOf(this.state.job);
    const job = chain.at(-1);
    if (!rules.goesOnAfterRefusal || job === undefined) return this.#discardPaste();
    const isOverLimit = notice?.rule.startsWith("too-much") === true;
    let end = isOverLimit ? job.steps.length : job.step + 1;
    while (end < job.steps.length && job.steps[end]?.after !== ";") end += 1;
    const skipped = job.steps.slice(job.step, end);
    const hadInput = readsKeyboard(this.state.job) || skipped.some(leadsInput);
    this.#abandon();
    for (const name of skipped.flatMap(namesSetBy)) values.scope.refuse(name);
    if (isOverLimit) return input.discard();
    this.#goTo(atStep(job, end));
    const leavesScript = chain.slice(0, -1).some(({ step, steps }) => step + 1 < steps.length);
    if (skipped.length > 1 || leavesScript) screen.say({ rule: "list-skipped", figures: {} });
    if (hadInput) input.skipInput();
  }

  #discardPaste(): void {
    this.#abandon();
    this.#parts.input.discard();
  }

  #abandon(): void {
    this.#parts.values.code ||= 1;
    this.#leaveSubshells();
    this.#goTo(null);
    this.#parts.router.takePrinted();
  }
}

const isInScript = (job: Job | null): boolean => chainOf(job).some(({ subshell }) => subshell?.is === "command");

function readsKeyboard(job: Job | null): boolean {
  const step = job?.steps[job.step];
  return step !== undefined && job?.piped === null && leadsInput(step);
}
