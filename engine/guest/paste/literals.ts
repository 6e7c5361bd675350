/** Reads the value of a constant from an imported file. */
import { type Node, nodeIn, nodesIn } from "../tree.ts";
import { memberOf, type Origin, originOf, type Written } from "./origins.ts";
import { nameOf } from "./uses.ts";

export interface Literal {
  readonly value: unknown;
  /** The environment variables that must be unset for the value to hold. */
  readonly unset: readonly string[];
}

/** An object can contain itself. */
const DEPTH_MAX = 12;

/** The types let TypeScript accept each operator. Strings are joined as in JavaScript. */
const OPERATORS: Readonly<Record<string, (a: number, b: number) => unknown>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "**": (a, b) => a ** b,
  "===": (a, b) => a === b,
  "!==": (a, b) => a !== b,
  "??": (a, b) => a ?? b,
  "||": (a, b) => a || b,
};
const CONVERSIONS = new Map<string, (text: string, radix: number) => unknown>([
  ["Number", Number],
  ["parseInt", Number.parseInt],
  ["Number.parseInt", Number.parseInt],
]);

function combined(
  parts: readonly (Literal | undefined)[],
  calculate: ((...values: never[]) => unknown) | undefined,
): Literal | undefined {
  if (calculate === undefined || !parts.every((one) => one !== undefined)) return undefined;
  return {
    value: calculate(...(parts.map(({ value }) => value) as never[])),
    unset: parts.flatMap((one) => one.unset),
  };
}

function evaluate(origin: Written, depth: number): Literal | undefined {
  const { file, node } = origin;
  const read = (one: Node): Literal | undefined => literalOf(originOf(file, one), depth + 1);
  const parts = (...fields: string[]): (Literal | undefined)[] => fields.flatMap((one) => nodesIn(node, one)).map(read);
  switch (node.type) {
    case "Literal":
      return node["regex"] ? undefined : { value: node["value"], unset: [] };
    case "UnaryExpression":
      return node["operator"] === "-" ? combined(parts("argument"), (value: number) => -value) : undefined;
    case "BinaryExpression":
    case "LogicalExpression": {
      const sides = parts("left", "right");
      const isMixed = new Set(sides.map((one) => typeof one?.value === "bigint")).size > 1;
      return isMixed ? undefined : combined(sides, OPERATORS[String(node["operator"])]);
    }
    case "TemplateLiteral": {
      const raw = nodesIn(node, "quasis").map((one) => (one["value"] as { cooked: string }).cooked);
      return combined(parts("expressions"), (...values) => String.raw({ raw }, ...values));
    }
    case "ArrayExpression":
      return combined(parts("elements"), (...values) => values);
    case "ObjectExpression": {
      const keys = nodesIn(node, "properties").map(nameOf);
      const values = keys.map((key) => literalOf(memberOf(origin, key), depth + 1));
      return combined(values, (...all) => Object.fromEntries(keys.map((key, i) => [key, all[i]])));
    }
    case "CallExpression":
      return combined(parts("arguments"), CONVERSIONS.get(file.textOf(nodeIn(node, "callee"))));
    case "MemberExpression":
      return file.textOf(nodeIn(node, "object")) === "process.env"
        ? { value: undefined, unset: [nameOf(node)] }
        : undefined;
    default:
      return undefined;
  }
}

/** Undefined unless the value follows from literals alone. */
export function literalOf(origin: Origin | undefined, depth = 0): Literal | undefined {
  return origin?.kind === "written" && depth < DEPTH_MAX ? evaluate(origin, depth) : undefined;
}

/** Whether only the environment gives the value, so that the file cannot tell it. */
export const isFromEnvironment = ({ value, unset }: Literal): boolean =>
  unset.length > 0 && /undefined|NaN/.test(literalText(value));

export function literalText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literalText).join(", ")}]`;
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  const fields = Object.entries(value).map(([key, one]) => `${JSON.stringify(key)}: ${literalText(one)}`);
  return `{ ${fields.join(", ")} }`;
}
