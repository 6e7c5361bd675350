/** Binary operators, chosen by the types of their operands. */
import { argumentOf, cast, commonType, isImplicit, strictExpression, type TypedExpression } from "./casts.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import { daysOf, intervalOf, microsOf } from "./interval.ts";
import { matchesLike } from "./like.ts";
import { calculate } from "./numeric.ts";
import { compare, inRange, INSTANT, isInteger, isString, TIMESTAMP, type SqlType, type SqlValue } from "./values.ts";

const TEXT_MAX = 100_000;

const COMPARISONS: Readonly<Record<string, readonly number[]>> = {
  "=": [0],
  "<>": [-1, 1],
  "<": [-1],
  "<=": [-1, 0],
  ">": [1],
  ">=": [0, 1],
};

type Arithmetic = (a: bigint, b: bigint) => bigint;
const divisor = (value: bigint): bigint => (value === 0n ? fail("22012", "division by zero") : value);
const ARITHMETIC: Readonly<Record<string, Arithmetic>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / divisor(b),
  "%": (a, b) => a % divisor(b),
};
/** The bitwise operators, which wrap around instead of raising an overflow error. */
const BITWISE: Readonly<Record<string, (a: bigint, b: bigint, bits: bigint) => bigint>> = {
  "<<": (a, b, bits) => a << (b & (bits - 1n)),
  ">>": (a, b, bits) => a >> (b & (bits - 1n)),
  "&": (a, b) => a & b,
  "|": (a, b) => a | b,
  "#": (a, b) => a ^ b,
};

type Signature = readonly [left: SqlType, operators: string, right: SqlType, result: SqlType];

/** The operator signatures. The first match wins. */
const SIGNATURES: readonly Signature[] = [
  ["integer", "+ - * / % << >> & | #", "integer", "integer"],
  ["bigint", "<< >>", "integer", "bigint"],
  ["bigint", "+ - * / % & | #", "bigint", "bigint"],
  ["numeric", "+ - * / %", "numeric", "numeric"],
  ["interval", "+ -", "interval", "interval"],
  ...([TIMESTAMP, INSTANT] as const).flatMap((type): Signature[] => [
    [type, "-", type, "interval"],
    [type, "+ -", "interval", type],
    ["interval", "+", type, type],
  ]),
  ["interval", "* /", "bigint", "interval"],
  ["bigint", "*", "interval", "interval"],
];

export function operate(operator: string, left: TypedExpression, right: TypedExpression): TypedExpression {
  if (operator === "and" || operator === "or") return logic(operator, left, right);
  const types = [left.type, right.type];
  if (isEngine8() && types.includes("numeric")) unsupported("arithmetic with the type numeric");
  const signature = `${left.type} ${operator} ${right.type}`;
  if (!isEngine8() && needsUnsimulatedType(operator, types)) unsupported(`the operator ${signature}`);
  return (
    compileTextOperator(operator, [left, right]) ??
    compileComparison(operator, [left, right]) ??
    compileArithmetic(operator, left, right) ??
    fail("42883", `operator does not exist: ${signature}`, {
      hint: "No operator matches the given name and argument types. You might need to add explicit type casts.",
    })
  );
}

/** Whether PostgreSQL would resolve the operator through an unsimulated type, such as double precision or an array. */
function needsUnsimulatedType(operator: string, types: readonly SqlType[]): boolean {
  if (types.includes("integer[]") || (types.includes("regclass") && !(operator in COMPARISONS))) return true;
  if (operator === "-" && types[0] === "unknown" && types.some(isString)) return true;
  if (operator in BITWISE) return !types.every(isInteger);
  const isScaled = types.includes("numeric") || types.includes("unknown");
  return (operator === "*" || operator === "/") && types.includes("interval") && isScaled;
}

function compileTextOperator(operator: string, both: readonly TypedExpression[]): TypedExpression | null {
  const isText = ({ type }: TypedExpression): boolean => isImplicit(type, "text");
  const texts = (): TypedExpression[] => both.map((one) => cast(one, "text"));
  if (operator === "||" && both.some(isText))
    return strictExpression("text", texts(), (a: string, b: string) =>
      a.length + b.length > TEXT_MAX ? unsupported(`texts of more than ${TEXT_MAX} characters`) : a + b,
    );
  if (!operator.includes("~~") || !both.every(isText)) return null;
  return strictExpression(
    "boolean",
    texts(),
    (text: string, pattern: string) => matchesLike(text, pattern, operator.endsWith("*")) !== operator.startsWith("!"),
  );
}

function compileComparison(operator: string, both: readonly TypedExpression[]): TypedExpression | null {
  const [orders, common] = [COMPARISONS[operator], commonType(both)];
  if (orders === undefined || common === undefined || common === "void") return null;
  const type = isString(common) ? "text" : common;
  return strictExpression(
    "boolean",
    both.map((one) => cast(one, type)),
    (a: SqlValue, b: SqlValue) => orders.includes(compare(a, b, type)),
  );
}

function compileArithmetic(operator: string, left: TypedExpression, right: TypedExpression): TypedExpression | null {
  const found = SIGNATURES.find(
    ([a, operators, b]) =>
      operators.split(" ").includes(operator) &&
      isImplicit(left.type, a) &&
      isImplicit(right.type, b) &&
      // A quoted constant next to a timestamptz must not resolve to a timestamp.
      ([a, b].includes(TIMESTAMP) ? [left.type, right.type].includes(TIMESTAMP) : true),
  );
  if (found === undefined) return null;
  if (left.type === "unknown" && right.type === "unknown")
    fail("42725", `operator is not unique: unknown ${operator} unknown`, {
      hint: "Could not choose a best candidate operator. You might need to add explicit type casts.",
    });
  const [first, , second, type] = found;
  const operands = [cast(left, first), cast(right, second)];
  if (type === "numeric") return strictExpression(type, operands, (a: string, b: string) => calculate(operator, a, b));
  return strictExpression(type, operands, arithmeticOf(operator, found));
}

function arithmeticOf(operator: string, [first, , second, type]: Signature): Arithmetic {
  const [apply, bitwise, bits] = [ARITHMETIC[operator] as Arithmetic, BITWISE[operator], type === "integer" ? 32 : 64];
  if (bitwise !== undefined) return (a, b) => BigInt.asIntN(bits, bitwise(a, b, BigInt(bits)));
  const part = (pick: (interval: bigint) => bigint, a: bigint, b: bigint): bigint =>
    apply(first === "interval" ? pick(a) : a, second === "interval" ? pick(b) : b);
  if (type !== "interval") return (a, b) => inRange(part(microsOf, a, b), type);
  if (first !== "interval" && second !== "interval") return (a, b) => intervalOf(a - b);
  return (a, b) => {
    const micros = part(microsOf, a, b);
    if (operator === "/" && !isEngine8() && micros * b !== microsOf(a)) unsupported("rounding a divided interval");
    return intervalOf(micros, part(daysOf, a, b));
  };
}

function logic(operator: "and" | "or", left: TypedExpression, right: TypedExpression): TypedExpression {
  const [first, second] = [left, right].map((one) => argumentOf(operator.toUpperCase(), one, "boolean")) as [
    TypedExpression,
    TypedExpression,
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
