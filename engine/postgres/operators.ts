/** Expressions whose types are settled, and the casts and operators that make more of them. */
import { fail, leftOut } from "./errors.ts";
import { compare, fromText, inRange, INSTANT, isInteger, type Row, toText, type Type, type Value } from "./values.ts";

export interface Typed {
  readonly type: Type;
  readonly of: (row: Row) => Value;
}

const TEXT_MAX = 100_000;

export const constant = (type: Type, value: Value): Typed => ({ type, of: () => value });

/** Null if any operand is. */
export function strict(type: Type, operands: readonly Typed[], reckon: (...values: never[]) => Value): Typed {
  return {
    type,
    of: (row) => {
      const values = operands.map(({ of }) => of(row));
      return values.includes(null) ? null : reckon(...(values as never[]));
    },
  };
}

export function isImplicit(from: Type, to: Type): boolean {
  return from === to || from === "unknown" || (isInteger(from) && (to === "bigint" || to === "numeric"));
}

/** As an assignment may; null if it may not. */
export function converted(from: Typed, to: Type): Typed | null {
  if (from.type === to) return from;
  if (from.type === "unknown") return constant(to, fromText(from.of([]) as string | null, to));
  if (isInteger(from.type) && isInteger(to)) return strict(to, [from], (value: bigint) => inRange(value, to));
  if (from.type === "numeric" && isInteger(to)) leftOut("arithmetic with the type numeric");
  if (to !== "text" && !isImplicit(from.type, to)) return null;
  return strict(to, [from], (value: Value) => (typeof value === "boolean" ? String(value) : toText(value, from.type)));
}

export function cast(from: Typed, to: Type): Typed {
  if (from.type === "text") return strict(to, [from], (text: string) => fromText(text, to));
  if (from.type === "boolean" && to === "integer") return strict(to, [from], BigInt);
  if (from.type === "integer" && to === "boolean") return strict(to, [from], Boolean);
  return converted(from, to) ?? fail("42846", `cannot cast type ${from.type} to ${to}`);
}

export function argumentOf(what: string, given: Typed, type: Type): Typed {
  return converted(given, type) ?? fail("42804", `argument of ${what} must be type ${type}, not type ${given.type}`);
}

const COMPARISONS: Readonly<Record<string, readonly number[]>> = {
  "=": [0],
  "<>": [-1, 1],
  "<": [-1],
  "<=": [-1, 0],
  ">": [1],
  ">=": [0, 1],
};
const divisor = (value: bigint): bigint => (value === 0n ? fail("22012", "division by zero") : value);
const ARITHMETIC: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / divisor(b),
  "%": (a, b) => a % divisor(b),
};

/** The first that fits is taken. */
const SIGNATURES: readonly (readonly [left: Type, operators: string, right: Type, result: Type])[] = [
  ["integer", "+-*/%", "integer", "integer"],
  ["bigint", "+-*/%", "bigint", "bigint"],
  ["interval", "+-", "interval", "interval"],
  [INSTANT, "-", INSTANT, "interval"],
  [INSTANT, "+-", "interval", INSTANT],
  ["interval", "+", INSTANT, INSTANT],
  ["interval", "*/", "bigint", "interval"],
  ["bigint", "*", "interval", "interval"],
];

export function commonType(all: readonly Typed[]): Type | undefined {
  const known = all.map(({ type }) => type).filter((type) => type !== "unknown");
  return known.length === 0 ? "text" : known.find((to) => known.every((from) => isImplicit(from, to)));
}

export function operate(operator: string, left: Typed, right: Typed): Typed {
  if (operator === "and" || operator === "or") return logic(operator, left, right);
  if (left.type === "numeric" || right.type === "numeric") leftOut("arithmetic with the type numeric");
  return (
    (operator === "||"
      ? joined([left, right])
      : (compared(operator, [left, right]) ?? reckoned(operator, left, right))) ??
    fail("42883", `operator does not exist: ${left.type} ${operator} ${right.type}`, {
      hint: "No operator matches the given name and argument types. You might need to add explicit type casts.",
    })
  );
}

function joined(both: readonly Typed[]): Typed | null {
  if (!both.some(({ type }) => isImplicit(type, "text"))) return null;
  const join = (a: string, b: string): string =>
    a.length + b.length > TEXT_MAX ? leftOut(`texts of more than ${TEXT_MAX} characters`) : a + b;
  return strict(
    "text",
    both.map((one) => cast(one, "text")),
    join,
  );
}

function compared(operator: string, both: readonly Typed[]): Typed | null {
  const [orders, type] = [COMPARISONS[operator], commonType(both)];
  if (orders === undefined || type === undefined || type === "void") return null;
  return strict(
    "boolean",
    both.map((one) => cast(one, type)),
    (a: Value, b: Value) => orders.includes(compare(a, b)),
  );
}

function reckoned(operator: string, left: Typed, right: Typed): Typed | null {
  const reckon = ARITHMETIC[operator];
  const found = SIGNATURES.find(
    ([a, operators, b]) => operators.includes(operator) && isImplicit(left.type, a) && isImplicit(right.type, b),
  );
  if (reckon === undefined || found === undefined) return null;
  if (left.type === "unknown" && right.type === "unknown")
    fail("42725", `operator is not unique: unknown ${operator} unknown`, {
      hint: "Could not choose a best candidate operator. You might need to add explicit type casts.",
    });
  const [first, , second, type] = found;
  return strict(type, [cast(left, first), cast(right, second)], (a: bigint, b: bigint) => inRange(reckon(a, b), type));
}

function logic(operator: "and" | "or", left: Typed, right: Typed): Typed {
  const [first, second] = [left, right].map((one) => argumentOf(operator.toUpperCase(), one, "boolean")) as [
    Typed,
    Typed,
  ];
  const decisive = operator === "or";
  return {
    type: "boolean",
    of: (row) => {
      const a = first.of(row);
      const b = a === decisive ? a : second.of(row);
      return a === null && b !== decisive ? null : b;
    },
  };
}
