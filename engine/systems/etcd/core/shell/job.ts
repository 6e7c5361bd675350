/** The command line that a shell is running, and the rewrites that come before a command starts. */
import type { Micros } from "../../../../base/units.ts";
import type { Bytes } from "../api/bytes.ts";
import type { EngineRules } from "./engine-rules.ts";
import { textOf, type ValueOf } from "./expand.ts";
import { readCommand } from "./grammar.ts";
import { type MessageParams, type Rule, type ConsoleMessage } from "./messages.ts";
import type { ScopeState } from "./scope.ts";
import { literal, type ShellPipeline, type SimpleCommand, type Word, type WordPart } from "./syntax.ts";

export interface Job {
  readonly steps: readonly ShellPipeline[];
  /** The index of the running pipeline. */
  readonly step: number;
  /** The index of the running command in its pipeline. */
  readonly stage: number;
  /** The output of the previous command in the pipeline. */
  readonly piped: Bytes | null;
  readonly nested: number;
  readonly subshell?: Subshell;
}

/** The job is part of another one's command, and its variables end with it. */
export interface Subshell {
  /** `$(…)` becomes a word of that command, and `sh -c` or `timeout` is that command. */
  readonly is: "substitution" | "command";
  readonly outer: Job;
  readonly scope: ScopeState;
  readonly limit?: TimeLimit;
}

export type Signal = "interrupt" | "terminated";

export interface TimeLimit {
  /** In awake time. */
  readonly until: Micros;
  readonly signal: Signal;
}

export class Refused {
  readonly notice: ConsoleMessage;
  constructor(rule: Rule, figures: MessageParams = {}) {
    this.notice = { rule, figures };
  }
}

export const jobOf = (steps: readonly ShellPipeline[], nested = 0): Job => ({
  steps,
  step: 0,
  stage: 0,
  piped: null,
  nested,
});

export const pipeOf = (job: Job | null): readonly SimpleCommand[] => job?.steps[job.step]?.pipe ?? [];

/** The job and those around it, the outermost last. */
export const chainOf = (job: Job | null | undefined): readonly Job[] =>
  job ? [job, ...chainOf(job.subshell?.outer)] : [];

export const atStep = (job: Job, step: number): Job => ({ ...job, step, stage: 0, piped: null });

export const unsupported = (what: string): Refused => new Refused("unsupported", { what });

/** Replaces the running command. */
export function withCommands(job: Job, ...commands: readonly SimpleCommand[]): Job {
  return withPipe(job, pipeOf(job).toSpliced(job.stage, 1, ...commands));
}

function withPipe(job: Job, pipe: readonly SimpleCommand[]): Job {
  return { ...job, steps: job.steps.map((step, i) => (i === job.step ? { ...step, pipe } : step)) };
}

function mapParts(
  { assigned, words, redirections, ...rest }: SimpleCommand,
  change: (part: WordPart) => WordPart,
): SimpleCommand {
  const changed = (word: Word): Word => word.map(change);
  return {
    ...rest,
    words: words.map(changed),
    assigned: assigned.map(([name, value]) => [name, changed(value)]),
    redirections: redirections.map((one) => {
      if ("name" in one) return { ...one, name: changed(one.name) };
      return "text" in one ? { ...one, text: changed(one.text) } : one;
    }),
  };
}

/** The parts of a command, in the order in which they are expanded. */
export function partsOf(simple: SimpleCommand): readonly WordPart[] {
  const parts: WordPart[] = [];
  mapParts(simple, (part) => {
    parts.push(part);
    return part;
  });
  return parts;
}

/**
 * bash starts a pipeline's commands together. Here they run in turn, while exit codes and subshells change the
 * variables, so the values are fixed first.
 */
export function withFixedValues(job: Job, valueOf: ValueOf): Job {
  let isChanged = false;
  function fixed(part: WordPart): WordPart {
    const value = part.type === "variable" ? valueOf(part.name) : null;
    if (value === null) return part;
    isChanged = true;
    return { type: "variable", name: "", otherwise: textOf([part], () => value), quoted: part.quoted };
  }
  const fixedCode = (part: WordPart): WordPart => (part.type === "variable" && part.name === "?" ? fixed(part) : part);
  // An assignment may use the one before it.
  const pipe = pipeOf(job).map((simple) => ({
    ...mapParts({ ...simple, assigned: [] }, fixed),
    assigned: simple.assigned.map(([name, value]) => [name, value.map(fixedCode)] as const),
  }));
  return isChanged ? withPipe(job, pipe) : job;
}

/** The assignments that the next `$(…)` can see, because it stands in a later one. */
export function assignedBeforeSubstitution({ assigned, words }: SimpleCommand): SimpleCommand["assigned"] {
  const substitutes = (word: Word): boolean => word.some(({ type }) => type === "command");
  const at = assigned.findIndex(([, value]) => substitutes(value));
  return words.some(substitutes) || at < 0 ? [] : assigned.slice(0, at);
}

/** Each substitution rewrites its whole command, so the work grows with the square of their number. */
const SUBSTITUTIONS_MAX = 100;

/** The commands of the first `$(…)` that has not run yet. */
export function nextSubstitution(simple: SimpleCommand): readonly ShellPipeline[] | undefined {
  const all = partsOf(simple).filter((part) => part.type === "command");
  if (all.length > SUBSTITUTIONS_MAX) throw new Refused("too-much-work");
  return all[0]?.steps;
}

/** Puts the output in the place of the first `$(…)`, as a variable without a name, so that it is split like one. */
export function substituted(simple: SimpleCommand, output: string): SimpleCommand {
  let end = output.length;
  while (output[end - 1] === "\n") end -= 1;
  let isDone = false;
  const result = mapParts(simple, (part) => {
    if (part.type !== "command" || isDone) return part;
    isDone = true;
    return { type: "variable", name: "", otherwise: output.slice(0, end), quoted: part.quoted };
  });
  return { ...result, isSubstituted: true };
}

const ALIASES_NESTED_MAX = 8;
const STAGES_MAX = 64;

/** Expands the alias that the running command begins with. Null if there is none. An alias never expands in itself. */
export function withAlias(job: Job, aliases: ReadonlyMap<string, string>, rules: EngineRules): Job | null {
  const { assigned = [], words = [], redirections = [], aliased = [] } = pipeOf(job)[job.stage] ?? {};
  const [[part, ...others] = [], ...args] = words;
  const name = part?.type === "text" && !part.quoted && others.length === 0 ? part.text : "";
  const text = aliases.get(name);
  if (text === undefined || aliased.includes(name)) return null;
  const read = readCommand(`${text}\n`, rules);
  const [first, second] = read.type === "steps" ? read.steps : [];
  if (first === undefined || second !== undefined) throw unsupported(`alias ${name}='${text}'`);
  if (aliased.length >= ALIASES_NESTED_MAX || pipeOf(job).length + first.pipe.length > STAGES_MAX)
    throw new Refused("too-deep", { what: "alias", most: ALIASES_NESTED_MAX });
  const commands = first.pipe.map((simple, i, { length }) => ({
    assigned: i === 0 ? [...assigned, ...simple.assigned] : simple.assigned,
    words: i === length - 1 ? [...simple.words, ...args] : simple.words,
    redirections: i === length - 1 ? [...simple.redirections, ...redirections] : simple.redirections,
    aliased: [...aliased, name],
  }));
  return withCommands(job, ...commands);
}

/** Whether the running command takes the lines after it as its input, as `txn` and `watch -i` do. */
export function mayReadLines(job: Job | null): boolean {
  const { words = [], redirections = [] } = pipeOf(job)[job?.stage ?? 0] ?? {};
  const isInteractive = words.some((word) => /^(?:txn|-i|--interactive.*)$/.test(literal(word) ?? ""));
  return isInteractive && job?.piped === null && !redirections.some(({ to }) => to === "stdin");
}
