/**
 * Runs code and counts its steps, so that a test can bound work without a clock.
 *
 * A step is a function call, a turn of a loop, an element that a spread or a built-in method touches, or a step of a
 * regular expression. The code runs in a realm of its own, whose built-in methods can be replaced safely.
 */
import { createContext, runInContext } from "node:vm";
import { parseAst } from "vite";
import { chargeRegex } from "./regex-steps.ts";

export interface Meter<Value> {
  readonly value: Value;
  /** @returns the steps that `work` took, or Infinity if it was stopped at `limit` */
  readonly count: (work: () => unknown, limit: number) => Promise<number>;
}

type Charge = (steps: number) => void;
type Cost = (self: never, result: never, args: readonly unknown[]) => number;

const lengthOf = (value: unknown): number => Number(Object(value).length ?? Object(value).size ?? 0);
const ofBoth: Cost = (self, result) => lengthOf(self) + lengthOf(result);
const ofResult: Cost = (_, result) => lengthOf(result);
const ofSearch: Cost = (self, result: unknown, [, from = 0]) =>
  Math.max(1, (typeof result === "number" && result >= 0 ? result : lengthOf(self)) - Number(from));

/** Methods that call back are counted by their callbacks. V8 slices a string without copying it. */
const COSTS: readonly (readonly [owner: string, methods: string, cost: Cost])[] = [
  ["String.prototype", "split replace replaceAll toLowerCase toUpperCase normalize repeat padStart padEnd", ofBoth],
  ["String.prototype", "indexOf", ofSearch],
  ["String.prototype", "includes", (self, _, [part]) => "".indexOf.call(self, String(part)) + 1 || lengthOf(self)],
  ["Array.prototype", "indexOf includes", ofSearch],
  ["Array.prototype", "splice unshift reverse fill join toSpliced toReversed with", ofBoth],
  ["Array.prototype", "slice concat flat", ofResult],
  ["Array", "from", ofResult],
  ["Object", "keys values entries", ofResult],
  ["JSON", "stringify", ofResult],
  ["JSON", "parse", (_self, _result, [text]) => lengthOf(text)],
];

/** @param expression JavaScript without imports, whose value is returned */
export function meter<Value>(expression: string): Meter<Value> {
  let [steps, allowed] = [0, Infinity];
  const charge: Charge = (more) => {
    if ((steps += more) > allowed) throw new Error("The step limit was reached.");
  };
  const spread = (value: unknown): unknown => (charge(lengthOf(value) || Object.keys(value ?? {}).length), value);
  const realm = createContext({ TextDecoder, TextEncoder, Blob, URL, atob, btoa });
  const inRealm = (code: string) => runInContext(code, realm);
  for (const [name, methods, cost] of COSTS) {
    const owner = inRealm(name);
    for (const method of methods.split(" ")) {
      const original = owner[method];
      owner[method] = function counted(this: never, ...args: unknown[]) {
        const result = original.apply(this, args) as never;
        charge(cost(this, result, args));
        return result;
      };
    }
  }
  // Once `exec` is replaced, `test`, `replace`, `split` and `match` all call it.
  const regex = inRealm("RegExp.prototype");
  const { exec } = regex;
  regex.exec = function counted(this: RegExp, text: unknown) {
    chargeRegex(this, String(text), charge);
    return exec.call(this, text);
  };
  // Looking a global up in another realm is slow, so the common ones are parameters.
  const globals = "Array, Object, String, Number, Math, Map, Set, Symbol";
  const program = instrumented(`(${expression})`);
  return {
    value: inRealm(`((${globals}) => ($step, $spread) => ${program})(${globals})`)(charge, spread),
    async count(work, limit) {
      [steps, allowed] = [0, limit];
      try {
        await work();
      } catch (error) {
        if (steps <= limit) throw error;
      }
      return steps > limit ? Infinity : steps;
    },
  };
}

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly body?: Node;
  readonly argument?: Node;
  readonly init?: Node | null;
  readonly id?: { readonly elements?: readonly (Node | null)[] } | null;
}

function instrumented(code: string): string {
  const insertions: (readonly [at: number, text: string])[] = [];
  const visit = (node: Node): void => {
    const [wrapped, before, after] = wrapperOf(node) ?? [];
    for (const child of Object.values(node).flat() as (Node | null)[]) {
      if (typeof child?.type !== "string") continue;
      if (child === wrapped) insertions.push([child.start, before ?? ""]);
      visit(child);
      if (child === wrapped) insertions.push([child.end, after ?? ""]);
    }
  };
  visit(parseAst(code) as unknown as Node);
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([at, text], i) => code.slice(insertions[i - 1]?.[0] ?? 0, at) + text);
  return pieces.join("") + code.slice(insertions.at(-1)?.[0] ?? 0);
}

function wrapperOf({
  type,
  body,
  argument,
  init,
  id,
}: Node): readonly [Node | null | undefined, string, string] | null {
  if (type === "ArrowFunctionExpression" && body?.type !== "BlockStatement") return [body, "($step(1),", ")"];
  if (/Function|^(?:For|While|DoWhile)/.test(type)) return [body, "{$step(1);", "}"];
  if (type === "SpreadElement") return [argument, "$spread(", ")"];
  return id?.elements?.at(-1)?.type === "RestElement" ? [init, "$spread(", ")"] : null;
}
