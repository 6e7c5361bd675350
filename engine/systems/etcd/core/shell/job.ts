/** The command line that a shell is running, and the rewrites that come before a command starts. */
import type { Bytes } from "../api/bytes.ts";
import { literal, readCommand, type ShellPipeline, type SimpleCommand, type Word, type WordPart } from "./grammar.ts";
import { type MessageParams, type Rule, type ConsoleMessage } from "./messages.ts";
import type { EngineRules } from "./engine-rules.ts";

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
interface Subshell {
  /** `$(…)` becomes a word of that command, and `sh -c` is that command. */
  readonly is: "substitution" | "command";
  readonly outer: Job;
  readonly variables: Readonly<Record<string, string>>;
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

/** Replaces the running command. */
export function withCommands(job: Job, ...commands: readonly SimpleCommand[]): Job {
  const pipe = pipeOf(job).toSpliced(job.stage, 1, ...commands);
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

/** Each substitution rewrites its whole command, so the work grows with the square of their number. */
const SUBSTITUTIONS_MAX = 100;

/** The commands of the first `$(…)` that has not run yet. */
export function nextSubstitution(simple: SimpleCommand): readonly ShellPipeline[] | undefined {
  const all: (readonly ShellPipeline[])[] = [];
  mapParts(simple, (part) => {
    if (part.type === "command") all.push(part.steps);
    return part;
  });
  if (all.length > SUBSTITUTIONS_MAX) throw new Refused("too-much-work");
  return all[0];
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
  if (first === undefined || second !== undefined)
    throw new Refused("unsupported", { what: `alias ${name}='${text}'` });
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
