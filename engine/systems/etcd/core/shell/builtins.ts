/** The commands that change the shell itself. */
import type { Micros } from "../../../../base/units.ts";
import type { EngineRules } from "./engine-rules.ts";
import { type TimeLimit, unsupported } from "./job.ts";
import { sleepSpan } from "./programs.ts";
import type { Scope } from "./scope.ts";

export function isBuiltin(name: string, rules: EngineRules): boolean {
  if (name === "alias" || name === "unalias") return rules.hasAliases;
  return name === "exit" ? rules.hasExit : /^(?:export|set|unset|:)$/.test(name);
}

/** `set NAME=value` is the `export` of Windows. */
const OPERANDS: Readonly<Record<string, RegExp>> = {
  export: /^(?!IFS=)[A-Za-z_]\w*(?:=|$)/,
  set: /^[A-Za-z_]\w*=/,
  unset: /^[A-Za-z_]\w*$/,
};

export function changeVariables(name: string, args: readonly string[], scope: Scope, rules: EngineRules): void {
  if (rules.refusesOtherForms) {
    const operand = OPERANDS[name];
    if (operand === undefined) return;
    if (args.length === 0 || !args.every((arg) => operand.test(arg))) throw unsupported([name, ...args].join(" "));
  }
  for (const arg of args) {
    const [, variable = arg, value] = /^([A-Za-z_]\w*)=(.*)$/s.exec(arg) ?? [];
    if (value !== undefined) scope.set(variable, value);
    scope.export(variable);
  }
  if (name === "unset") for (const variable of args) scope.unset(variable);
}

/** @returns the lines to print */
export function changeAliases(
  name: string,
  args: readonly string[],
  aliases: Map<string, string>,
  rules: EngineRules,
): readonly string[] {
  const lines: string[] = [];
  for (const arg of name === "alias" && args.length === 0 ? [...aliases.keys()].toSorted() : args) {
    const [, alias, text = ""] = /^([\w.-]+)=(.*)$/s.exec(arg) ?? [];
    const known = aliases.get(arg);
    if (name === "alias" && alias !== undefined) aliases.set(alias, text);
    else if (known === undefined) {
      if (rules.refusesOtherForms) throw unsupported(`${name} ${arg}`);
    } else if (name === "unalias") aliases.delete(arg);
    else lines.push(`alias ${arg}='${rules.expandsLikeBash ? known.replaceAll("'", "'\\''") : known}'\n`);
  }
  return lines;
}

export function exitCodeOf(args: readonly string[], lastCode: number): number {
  const [code = String(lastCode)] = args;
  if (args.length > 1 || !/^-?\d{1,9}$/.test(code)) throw unsupported(`exit ${args.join(" ")}`);
  return Number(code) & 0xff;
}

export interface Timeout {
  readonly command: readonly string[];
  /** Undefined for a duration of 0, which means no limit. */
  readonly limit: TimeLimit | undefined;
}

export function timeoutOf(args: readonly string[], now: Micros): Timeout {
  const [first = ""] = args;
  const optionCount = /^(?:-s|--signal)$/.test(first) ? 2 : Number(first.startsWith("-"));
  const option = args.slice(0, optionCount).join("");
  const [duration = "", ...command] = args.slice(optionCount);
  const span = sleepSpan([duration]);
  const isKnown = /^$|^(?:-s|--signal=?)(?:(?:SIG)?(?:INT|TERM)|2|15)$/.test(option);
  if (!isKnown || span === null || command.length === 0)
    throw unsupported(["timeout", ...args.slice(0, optionCount + Number(isKnown))].join(" "));
  const signal = /INT|2/.test(option) ? "interrupt" : "terminated";
  return { command, limit: /[1-9]/.test(duration) ? { until: now + span, signal } : undefined };
}
