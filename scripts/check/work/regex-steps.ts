/**
 * Counts the steps that a backtracking engine takes for a regular expression. V8 does not report them, so this compiles
 * the pattern for a small machine with the same strategy. It captures nothing, and its result is only the count.
 */
import { type AST, RegExpParser } from "@eslint-community/regexpp";

type Instruction =
  | { readonly op: "character"; readonly accepts: (character: string) => boolean }
  /** Goes on, and tries `skip` instructions further after a failure. With `isLazy`, the other way round. */
  | { readonly op: "fork"; readonly skip: number; readonly isLazy: boolean }
  | { readonly op: "jump"; readonly by: number }
  | { readonly op: "assert"; readonly sticky: RegExp }
  | { readonly op: "ahead"; readonly program: Program; readonly isNegated: boolean };
type Program = readonly Instruction[];

const compiled = new Map<string, { readonly program: Program; readonly isAnchored: boolean }>();

/** Charges the work of one call of `exec`. */
export function chargeRegex({ source, flags, lastIndex }: RegExp, text: string, charge: (steps: number) => void): void {
  const key = `${source}/${flags}`;
  const { program, isAnchored } = compiled.get(key) ?? compile(source, flags);
  compiled.set(key, { program, isAnchored });
  const first = /[gy]/.test(flags) ? lastIndex : 0;
  const last = isAnchored || flags.includes("y") ? first : text.length;
  for (let at = first; at <= last; at += 1) if (matchesAt(program, text, at, charge)) return;
}

function compile(source: string, flags: string): { program: Program; isAnchored: boolean } {
  const { alternatives } = new RegExpParser().parsePattern(source, 0, source.length, { unicode: flags.includes("u") });
  const startsAtStart = ({ elements: [first] }: AST.Alternative): boolean =>
    first?.type === "Assertion" && first.kind === "start";
  return {
    program: choiceOf(alternatives, flags.replaceAll(/[gyd]/g, "")),
    isAnchored: !flags.includes("m") && alternatives.every(startsAtStart),
  };
}

function choiceOf([first, ...others]: readonly AST.Alternative[], flags: string): Program {
  const own = first?.elements.flatMap((element) => programOf(element, flags)) ?? [];
  if (others.length === 0) return own;
  const rest = choiceOf(others, flags);
  return [{ op: "fork", skip: own.length + 2, isLazy: false }, ...own, { op: "jump", by: rest.length + 1 }, ...rest];
}

function programOf(element: AST.Element, flags: string): Program {
  if (element.type === "Group" || element.type === "CapturingGroup") return choiceOf(element.alternatives, flags);
  if (element.type === "Quantifier") return repeated(programOf(element.element, flags), element);
  if (element.type === "Backreference") throw new Error(`The work of ${element.raw} cannot be counted.`);
  if (element.type === "Assertion")
    return element.kind === "lookahead"
      ? [{ op: "ahead", program: choiceOf(element.alternatives, flags), isNegated: element.negate }]
      : [{ op: "assert", sticky: new RegExp(element.raw, `${flags}y`) }];
  const [pattern, known] = [new RegExp(element.raw, flags), new Map<string, boolean>()];
  const accepts = (one: string): boolean => known.get(one) ?? known.set(one, pattern.test(one)).get(one) === true;
  return [{ op: "character", accepts }];
}

function repeated(body: Program, { min, max, greedy }: AST.Quantifier): Program {
  const size = body.length + 1;
  const fork = (skip: number): Instruction => ({ op: "fork", skip, isLazy: !greedy });
  const optional: Program =
    max === Infinity
      ? [fork(size + 1), ...body, { op: "jump", by: -size }]
      : Array.from({ length: max - min }, (_, i) => [fork((max - min - i) * size), ...body]).flat();
  return [...Array.from({ length: min }, () => body).flat(), ...optional];
}

function matchesAt(program: Program, text: string, start: number, charge: (steps: number) => void): boolean {
  /** Pairs of an instruction and a position, to try after a failure. */
  const choices: number[] = [];
  for (let next = 0, at = start; ;) {
    const instruction = program[next];
    if (instruction === undefined) return true;
    charge(1);
    if (instruction.op === "jump") next += instruction.by;
    else if (instruction.op === "fork") {
      choices.push(next + (instruction.isLazy ? 1 : instruction.skip), at);
      next += instruction.isLazy ? instruction.skip : 1;
    } else if (passes(instruction, text, at, charge)) {
      next += 1;
      if (instruction.op === "character") at += 1;
    } else if (choices.length === 0) return false;
    else {
      at = choices.pop() ?? 0;
      next = choices.pop() ?? 0;
    }
  }
}

function passes(
  test: Exclude<Instruction, { op: "fork" | "jump" }>,
  text: string,
  at: number,
  charge: (steps: number) => void,
): boolean {
  if (test.op === "character") return at < text.length && test.accepts(text.charAt(at));
  if (test.op === "ahead") return matchesAt(test.program, text, at, charge) !== test.isNegated;
  test.sticky.lastIndex = at;
  return test.sticky.test(text);
}
