/** Parses fault files and single fault lines into the scenario layer's `Fault`. */
import type { RunConfig } from "../../run/config.ts";
import { type Fault, targetsOf, type Trigger } from "../../verify/fault.ts";
import type { Predicate } from "../../verify/predicate.ts";
import { diagnose } from "./diagnose.ts";
import { grammarOf } from "./grammar.ts";
import { ParserInput, parseAll, type GrammarRule } from "./parser.ts";
import { FaultProblem } from "./problem.ts";
import { tokenize } from "./tokens.ts";

export interface FaultFile {
  readonly text: string;
  /** Formats a line number, counted from 1, for error messages. */
  readonly place: (line: number) => string;
}

export interface ParsedFault extends Fault {
  /** The line as written, without its comment. */
  readonly label: string;
  readonly place: string;
}

const LINE_LENGTH_MAX = 1_000;
export const FAULTS_MAX = 50_000;

/** @throws FaultProblem that names the line */
export function readFaults(sources: string | readonly FaultFile[], config: RunConfig): ParsedFault[] {
  const { LINE } = grammarOf(config);
  const faults: ParsedFault[] = [];
  const all = typeof sources === "string" ? [{ text: sources, place: (line: number) => `line ${line}` }] : sources;
  const files = all.map(({ text, place }) => ({ place, lines: linesOf(text) }));
  requireFewFaults(files);
  /** The trigger that the "TIME later" lines count from. */
  let origin: Trigger | undefined;
  for (const { lines, place } of files)
    for (const [i, line] of lines.entries()) {
      try {
        const tokenized = tokensOf(line);
        const label = tokenized.text;
        if (label === "") continue;
        const fault = parse(LINE, tokenized);
        if (faults.length === 0 && fault.trigger.on === "previous")
          throw new FaultProblem(`"${label}" can never trigger: no fault comes before it. Use "at TIME".`);
        if (fault.trigger.on !== "previous") origin = fault.trigger;
        requireCall(fault, label, origin);
        faults.push({ ...fault, label, place: place(i + 1) });
      } catch (error) {
        throw error instanceof FaultProblem ? new FaultProblem(`${place(i + 1)}: ${error.message}`) : error;
      }
    }
  return faults;
}

/** This comes before any parsing, so that the refusal is immediate. */
function requireFewFaults(files: readonly (Pick<FaultFile, "place"> & { readonly lines: readonly string[] })[]): void {
  let count = 0;
  for (const { lines, place } of files)
    for (const [i, line] of lines.entries())
      if (/^\s*(?!#|\/\/)\S/.test(line) && (count += 1) > FAULTS_MAX)
        throw new FaultProblem(
          `${place(i + 1)}: a run can have at most ${FAULTS_MAX} faults. To repeat a fault, write "every TIME, FAULT".`,
        );
}

export function hasNoFaults(file: string): boolean {
  return linesOf(file).every((line) => tokensOf(line).text === "");
}

/** A fault for `inject`: one without a trigger, such as "crash the leader for 2s", or with "when" or "whenever". */
export function readInjection(text: string, config: RunConfig): Fault {
  const fault = parse(grammarOf(config).LINE, tokensOf(text));
  const { trigger } = fault;
  if (trigger.on === "time" ? trigger.at > 0 : trigger.on !== "state" && trigger.on !== "call")
    throw new FaultProblem(`Cannot inject "${text}". A timed trigger belongs in the option "faults".`);
  requireCall(fault, text, trigger);
  return { ...fault, label: text };
}

export function readCondition(text: string, config: RunConfig): Predicate {
  return parse(grammarOf(config).CONDITION, tokensOf(text));
}

/** "The caller" carries over to the "TIME later" lines that follow. The request and its reply are gone by then. */
function requireCall({ trigger, action }: Fault, label: string, origin: Trigger | undefined): void {
  const isOnCaller =
    targetsOf(action).includes("caller") || (action.do === "isolate-worker" && action.by === "connection");
  const isOnCall =
    ["delay-request", "delay-reply", "drop-reply"].includes(action.do) ||
    (action.do === "isolate-worker" && action.by === "lease");
  if (isOnCall ? trigger.on === "call" && !trigger.delay : !isOnCaller || origin?.on === "call") return;
  const what = isOnCaller ? "caller" : action.do === "delay-request" ? "request" : "reply";
  throw new FaultProblem(
    `"${label}" does not say which ${what}. Give it a call as its trigger, such as "when a client calls Txn".`,
  );
}

function linesOf(file: string): string[] {
  return file.split(/\r\n|[\n\r\u2028\u2029]/u);
}

function tokensOf(line: string): ReturnType<typeof tokenize> {
  if (line.length > LINE_LENGTH_MAX) throw new FaultProblem(`The line is longer than ${LINE_LENGTH_MAX} characters.`);
  return tokenize(line);
}

function parse<Value>(rule: GrammarRule<Value>, { text, tokens }: ReturnType<typeof tokenize>): Value {
  const input = new ParserInput(tokens);
  const value = parseAll(rule, input);
  if (value === undefined) throw diagnose(rule, text, input);
  return value;
}
