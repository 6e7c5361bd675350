/** Parses fault files and single fault lines into the scenario layer's `Fault`. */
import type { RunConfig } from "../../scenario/config.ts";
import { type Fault, targetsOf } from "../../verify/fault.ts";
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

/** @throws FaultProblem that names the line */
export function readFaults(sources: string | readonly FaultFile[], config: RunConfig): ParsedFault[] {
  const { LINE } = grammarOf(config);
  const faults: ParsedFault[] = [];
  const all = typeof sources === "string" ? [{ text: sources, place: (line: number) => `line ${line}` }] : sources;
  for (const { text: file, place } of all)
    for (const [i, line] of linesOf(file).entries()) {
      try {
        const label = textOf(line);
        if (label === "") continue;
        const fault = parse(LINE, line);
        if (faults.length === 0 && fault.trigger.on === "previous")
          throw new FaultProblem(`"${label}" can never trigger: no fault comes before it. Use "at TIME".`);
        requireCall(fault, label, faults);
        faults.push({ ...fault, label, place: place(i + 1) });
      } catch (error) {
        throw error instanceof FaultProblem ? new FaultProblem(`${place(i + 1)}: ${error.message}`) : error;
      }
    }
  return faults;
}

export function hasNoFaults(file: string): boolean {
  return linesOf(file).every((line) => textOf(line) === "");
}

/** A fault for `inject`: one without a trigger, such as "crash the leader for 2s", or with "when" or "whenever". */
export function readInjection(text: string, config: RunConfig): Fault {
  const fault = parse(grammarOf(config).LINE, text);
  const { trigger } = fault;
  if (trigger.on === "time" ? trigger.at > 0 : trigger.on !== "state" && trigger.on !== "call")
    throw new FaultProblem(`Cannot inject "${text}". A timed trigger belongs in the option "faults".`);
  requireCall(fault, text, []);
  return { ...fault, label: text };
}

export function readCondition(text: string, config: RunConfig): Predicate {
  return parse(grammarOf(config).CONDITION, text);
}

/** "The caller" carries over to the "TIME later" lines that follow. The request and its reply are gone by then. */
function requireCall({ trigger, action }: Fault, label: string, before: readonly Fault[]): void {
  if (trigger.on === "call") return;
  const followsCall =
    trigger.on === "previous" && before.findLast((fault) => fault.trigger.on !== "previous")?.trigger.on === "call";
  const needsCaller = targetsOf(action).includes("caller") && !followsCall;
  if (!needsCaller && action.do !== "delay-request" && action.do !== "drop-reply") return;
  const what = needsCaller ? "caller" : action.do === "drop-reply" ? "reply" : "request";
  throw new FaultProblem(
    `"${label}" does not say which ${what}. Give it a call as its trigger, such as "when a client calls Txn".`,
  );
}

function linesOf(file: string): string[] {
  return file.split(/\r\n|[\n\r\u2028\u2029]/u);
}

function textOf(line: string): string {
  if (line.length > LINE_LENGTH_MAX) throw new FaultProblem(`The line is longer than ${LINE_LENGTH_MAX} characters.`);
  return tokenize(line).text;
}

function parse<Value>(rule: GrammarRule<Value>, line: string): Value {
  const text = textOf(line);
  const input = new ParserInput(tokenize(line).tokens);
  const value = parseAll(rule, input);
  if (value === undefined) throw diagnose(rule, text, input);
  return value;
}
