/**
 * The state shared by running Lua code (step budget, current line, call stack, globals) and the operators, with Lua
 * 5.1's error messages. A chunk is Lua's unit of compilation: one script or loaded string.
 *
 * The interpreter compiles the program to closures and does not use `eval`. fengari was not an option: it is Lua 5.3,
 * with integers and different error messages, and it cannot limit a script's steps.
 */
import { formatG, toDouble } from "../numbers.ts";
import { type JsonSettings, jsonSettings } from "./json-settings.ts";
import { exp, log } from "./transcendental.ts";
import { RANDOM_START, type RandomState } from "./random.ts";
import { LuaError, type LuaFunction, LuaTable, type LuaValue, typeName } from "./value.ts";

/** A script's step budget. A step is an operation, a call or a loop iteration. Exceeding the budget is an error. */
export const STEPS_MAX = 2_000_000;
/** One step can build a long string, so the steps alone would allow hours of work. */
const RETURNED_BYTES_MAX = 1_000_000_000;
const DEPTH_MAX = 180;
export const STRING_MAX = 16_000_000;

/** Describes an operand in errors, such as `local 'x'` or `field 'y'`. Empty if the operand has no name. */
export type OperandName = string;

/** The call site of a Lua function. */
interface CallSite {
  readonly chunk: string;
  readonly line: number;
}

export class Machine {
  globals: LuaTable;
  readonly strings: LuaTable;
  steps = STEPS_MAX;
  #returnedBytes = 0;
  /** The name of the running chunk, as shown in errors. */
  chunk: string;
  line = 1;
  /** The call sites of the active Lua functions, outermost first. */
  readonly calls: CallSite[] = [];
  /** True while a library function runs with no Lua function above it, so that errors have no source position. */
  omitsSourcePosition = false;
  /** Whether the next call is a method call. Argument numbers in errors then skip the object. */
  isMethod = false;
  json: JsonSettings = jsonSettings();
  random: RandomState = RANDOM_START;

  constructor(chunk: string, globals: LuaTable, strings: LuaTable) {
    this.chunk = chunk;
    this.globals = globals;
    this.strings = strings;
  }

  /** Resets the machine before each script. The library's state (cjson settings, RNG) is kept. */
  begin(chunk: string): void {
    this.steps = STEPS_MAX;
    this.#returnedBytes = 0;
    this.chunk = chunk;
    this.line = 1;
    this.calls.length = 0;
    this.omitsSourcePosition = false;
    this.isMethod = false;
  }

  step(line: number): void {
    this.line = line;
    this.steps -= 1;
    if (this.steps < 0) this.fail("the script has used up its budget of steps");
  }

  /** Throws a Lua error, prefixed with the source position as Lua's own errors are. */
  fail(message: string): never {
    throw new LuaError(this.omitsSourcePosition ? message : `${this.chunk}:${this.line}: ${message}`, this.line);
  }

  /** Runs an operation inside the library, where errors have no source position. */
  withoutSourcePosition<T>(body: () => T): T {
    this.omitsSourcePosition = true;
    try {
      return body();
    } finally {
      this.omitsSourcePosition = false;
    }
  }

  failType(action: string, value: LuaValue, naming: OperandName): never {
    return this.fail(
      naming === ""
        ? `attempt to ${action} a ${typeName(value)} value`
        : `attempt to ${action} ${naming} (a ${typeName(value)} value)`,
    );
  }

  // ── calls ──

  call(callee: LuaValue, args: readonly LuaValue[], naming: OperandName = ""): readonly LuaValue[] {
    if (isFunction(callee)) return this.#counted(callee.call(args));
    const handler = this.metaOf(callee, "__call");
    if (handler === undefined) return this.failType("call", callee, naming);
    return this.call(handler, [callee, ...args]);
  }

  #counted(results: readonly LuaValue[]): readonly LuaValue[] {
    for (const result of results) if (typeof result === "string") this.#returnedBytes += result.length;
    // The next step then ends the script.
    if (this.#returnedBytes > RETURNED_BYTES_MAX) this.steps = Math.min(this.steps, 0);
    return results;
  }

  /** Runs a Lua function's body in a new call stack entry. */
  enter<T>(chunk: string, body: () => T): T {
    if (this.calls.length >= DEPTH_MAX) this.fail("stack overflow");
    const from: CallSite = { chunk: this.chunk, line: this.line };
    this.calls.push(from);
    const { omitsSourcePosition } = this;
    this.omitsSourcePosition = false;
    this.isMethod = false;
    this.chunk = chunk;
    try {
      return body();
    } finally {
      this.omitsSourcePosition = omitsSourcePosition;
      this.calls.pop();
      this.chunk = from.chunk;
      this.line = from.line;
    }
  }

  // ── tables ──

  metaOf(value: LuaValue, event: string): LuaValue {
    if (value instanceof LuaTable) return value.meta?.get(event);
    return typeof value === "string" && event === "__index" ? this.strings : undefined;
  }

  index(object: LuaValue, key: LuaValue, naming: OperandName = ""): LuaValue {
    if (object instanceof LuaTable) {
      const value = object.get(key);
      if (value !== undefined || object.meta === null) return value;
    }
    const handler = this.metaOf(object, "__index");
    if (handler === undefined) return object instanceof LuaTable ? undefined : this.failType("index", object, naming);
    this.step(this.line);
    return isFunction(handler) ? this.call(handler, [object, key])[0] : this.index(handler, key);
  }

  setIndex(object: LuaValue, key: LuaValue, value: LuaValue, naming: OperandName = ""): void {
    if (!(object instanceof LuaTable)) return this.failType("index", object, naming);
    const handler = object.meta === null || object.get(key) !== undefined ? undefined : object.meta.get("__newindex");
    if (handler === undefined) return this.rawSet(object, key, value);
    this.step(this.line);
    if (isFunction(handler)) this.call(handler, [object, key, value]);
    else this.setIndex(handler, key, value);
  }

  rawSet(table: LuaTable, key: LuaValue, value: LuaValue): void {
    if (table.readonly) this.fail("Attempt to modify a readonly table");
    if (key === undefined) this.fail("table index is nil");
    if (typeof key === "number" && Number.isNaN(key)) this.fail("table index is NaN");
    table.set(key, value);
  }

  // ── operators ──

  arithmetic(op: string, a: LuaValue, b: LuaValue, nameA: OperandName, nameB: OperandName): LuaValue {
    const [x, y] = [toNumber(a), toNumber(b)];
    if (x !== undefined && y !== undefined) return compute(op, x, y);
    const handler = this.metaOf(a, META[op] ?? "") ?? this.metaOf(b, META[op] ?? "");
    if (handler !== undefined) return this.call(handler, [a, b])[0];
    return x === undefined
      ? this.failType("perform arithmetic on", a, nameA)
      : this.failType("perform arithmetic on", b, nameB);
  }

  negate(a: LuaValue, naming: OperandName): LuaValue {
    const x = toNumber(a);
    if (x !== undefined) return -x;
    const handler = this.metaOf(a, "__unm");
    return handler === undefined ? this.failType("perform arithmetic on", a, naming) : this.call(handler, [a])[0];
  }

  concat(a: LuaValue, b: LuaValue, nameA: OperandName, nameB: OperandName): LuaValue {
    const [x, y] = [toConcatString(a), toConcatString(b)];
    if (x !== undefined && y !== undefined) {
      if (x.length + y.length > STRING_MAX) this.fail("string length overflow");
      return x + y;
    }
    const handler = this.metaOf(a, "__concat") ?? this.metaOf(b, "__concat");
    if (handler !== undefined) return this.call(handler, [a, b])[0];
    return x === undefined ? this.failType("concatenate", a, nameA) : this.failType("concatenate", b, nameB);
  }

  length(a: LuaValue, naming: OperandName): LuaValue {
    if (typeof a === "string") return a.length;
    if (a instanceof LuaTable) return a.length;
    return this.failType("get length of", a, naming);
  }

  equal(a: LuaValue, b: LuaValue): boolean {
    if (a === b) return true;
    if (!(a instanceof LuaTable) || !(b instanceof LuaTable)) return false;
    const handler = a.meta?.get("__eq");
    if (handler === undefined || handler !== b.meta?.get("__eq")) return false;
    const result = this.call(handler, [a, b])[0];
    return result !== undefined && result !== false;
  }

  /** Evaluates `a < b`, or `a <= b` if `orEqual` is set. */
  less(a: LuaValue, b: LuaValue, orEqual: boolean): boolean {
    if (typeof a === "number" && typeof b === "number") return orEqual ? a <= b : a < b;
    if (typeof a === "string" && typeof b === "string") return orEqual ? a <= b : a < b;
    const handler = this.metaOf(a, orEqual ? "__le" : "__lt");
    if (handler !== undefined && handler === this.metaOf(b, orEqual ? "__le" : "__lt")) {
      const result = this.call(handler, [a, b])[0];
      return result !== undefined && result !== false;
    }
    const [x, y] = [typeName(a), typeName(b)];
    return this.fail(x === y ? `attempt to compare two ${x} values` : `attempt to compare ${x} with ${y}`);
  }
}

const META: Readonly<Record<string, string>> = {
  "+": "__add",
  "-": "__sub",
  "*": "__mul",
  "/": "__div",
  "%": "__mod",
  "^": "__pow",
};

function compute(op: string, x: number, y: number): number {
  switch (op) {
    case "+":
      return x + y;
    case "-":
      return x - y;
    case "*":
      return x * y;
    case "/":
      return x / y;
    case "%":
      return x - Math.floor(x / y) * y;
    default:
      return power(x, y);
  }
}

/** Uses multiplication for integer exponents and square roots for halves, so that all platforms agree. */
function power(base: number, exponent: number): number {
  if (exponent < 0) return 1 / power(base, -exponent);
  if (!Number.isInteger(exponent)) {
    if (exponent % 0.5 !== 0) return exp(exponent * log(base));
    return power(base, exponent - 0.5) * Math.sqrt(base);
  }
  let [result, square] = [1, base];
  for (let rest = Math.min(exponent, 2 ** 40); rest > 0; rest = Math.floor(rest / 2)) {
    if (rest % 2 === 1) result *= square;
    square *= square;
  }
  return result;
}

export function isFunction(value: LuaValue): value is LuaFunction {
  return typeof value === "object" && "kind" in value && value.kind === "function";
}

/** Coerces a number or numeric string to a number. Returns undefined for any other value. */
export function toNumber(value: LuaValue): number | undefined {
  if (typeof value === "number") return value;
  if (typeof value !== "string") return undefined;
  const text = value.replaceAll(/^[ \t\n\v\f\r]+|(?<![ \t\n\v\f\r])[ \t\n\v\f\r]+$/g, "");
  return /^[+-]?nan$/i.test(text) ? Number.NaN : (toDouble(text) ?? undefined);
}

/** Coerces an operand of `..` to a string. Returns undefined unless it is a string or a number. */
export function toConcatString(value: LuaValue): string | undefined {
  return typeof value === "string" ? value : typeof value === "number" ? numberText(value) : undefined;
}

/** Formats a number as Lua does, with `%.14g`. */
export function numberText(value: number): string {
  return Number.isNaN(value) ? "-nan" : formatG(value, 14);
}
