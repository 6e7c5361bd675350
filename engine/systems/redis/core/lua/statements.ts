/** Compiles Lua statements and function bodies to closures over a frame. */
import { evaluateList, type LuaCell, type Evaluate, type LuaExpression, type LuaFrame } from "./expressions.ts";
import { type Machine, toNumber } from "./machine.ts";
import type { Upvalue } from "./scope.ts";
import { type LuaFunction, LuaTable, type LuaValue, truthy } from "./value.ts";

/** A statement's result: undefined to continue with the next statement, "break", or the values of a `return`. */
type Outcome = undefined | "break" | readonly LuaValue[];
export type LuaStatement = (frame: LuaFrame) => Outcome;

export function sequence(statements: readonly LuaStatement[]): LuaStatement {
  return (frame) => {
    for (const statement of statements) {
      const outcome = statement(frame);
      if (outcome !== undefined) return outcome;
    }
    return undefined;
  };
}

export interface Arm {
  readonly test: Evaluate;
  readonly body: LuaStatement;
}

export function branch(arms: readonly Arm[], otherwise: LuaStatement | null): LuaStatement {
  return (frame) => {
    for (const { test, body } of arms) if (truthy(test(frame))) return body(frame);
    return otherwise?.(frame);
  };
}

export function callStatement({ many }: LuaExpression): LuaStatement {
  return (frame) => {
    many?.(frame);
    return undefined;
  };
}

export function returnStatement(values: readonly LuaExpression[]): LuaStatement {
  return (frame) => evaluateList(values, frame);
}

// ── loops ──

export function whileLoop(machine: Machine, test: Evaluate, body: LuaStatement, line: number): LuaStatement {
  return (frame) => {
    while (truthy(test(frame))) {
      machine.step(line);
      const outcome = body(frame);
      if (outcome !== undefined) return outcome === "break" ? undefined : outcome;
    }
    return undefined;
  };
}

export function repeatLoop(machine: Machine, body: LuaStatement, test: Evaluate, line: number): LuaStatement {
  return (frame) => {
    do {
      machine.step(line);
      const outcome = body(frame);
      if (outcome !== undefined) return outcome === "break" ? undefined : outcome;
    } while (!truthy(test(frame)));
    return undefined;
  };
}

const PARTS = ["initial value", "limit", "step"];

/** @param parts the start, the limit and the optional step */
export function numericFor(
  machine: Machine,
  slot: number,
  parts: readonly Evaluate[],
  body: LuaStatement,
  line: number,
): LuaStatement {
  return (frame) => {
    const [start = 0, limit = 0, step = 1] = parts.map((part, i) => {
      const value = part(frame);
      machine.line = line;
      return toNumber(value) ?? machine.fail(`'for' ${PARTS[i]} must be a number`);
    });
    for (let i = start; step > 0 ? i <= limit : i >= limit; i += step) {
      machine.step(line);
      frame.slots[slot] = { value: i };
      const outcome = body(frame);
      if (outcome !== undefined) return outcome === "break" ? undefined : outcome;
    }
    return undefined;
  };
}

export function genericFor(
  machine: Machine,
  slots: readonly number[],
  sources: readonly LuaExpression[],
  body: LuaStatement,
  line: number,
): LuaStatement {
  return (frame) => {
    const [next, state, first] = evaluateList(sources, frame);
    let control = first;
    for (;;) {
      machine.step(line);
      const values = machine.call(next, [state, control]);
      control = values[0];
      if (control === undefined) return undefined;
      for (const [i, slot] of slots.entries()) frame.slots[slot] = { value: values[i] };
      const outcome = body(frame);
      if (outcome !== undefined) return outcome === "break" ? undefined : outcome;
    }
  };
}

// ── variables ──

export function declaration(slots: readonly number[], values: readonly LuaExpression[]): LuaStatement {
  const [slot] = slots;
  const [value] = values;
  if (slots.length === 1 && values.length === 1 && slot !== undefined && value !== undefined)
    return (frame) => {
      frame.slots[slot] = { value: value.one(frame) };
      return undefined;
    };
  return (frame) => {
    const given = evaluateList(values, frame);
    for (const [i, one] of slots.entries()) frame.slots[one] = { value: given[i] };
    return undefined;
  };
}

/** Compiles `local function`. The name is in scope in the body, so the function can recurse. */
export function localFunction(slot: number, made: Evaluate): LuaStatement {
  return (frame) => {
    const box: LuaCell = { value: undefined };
    frame.slots[slot] = box;
    box.value = made(frame);
    return undefined;
  };
}

export function assignment(
  machine: Machine,
  targets: readonly LuaExpression[],
  values: readonly LuaExpression[],
  line: number,
): LuaStatement {
  return (frame) => {
    machine.step(line);
    const setters = targets.map(({ target }) => target?.(frame));
    const given = evaluateList(values, frame);
    for (const [i, set] of setters.entries()) set?.(given[i]);
    return undefined;
  };
}

// ── functions ──

export interface FunctionBody {
  readonly parameters: number;
  readonly hasVarargs: boolean;
  /** Whether the extra arguments are also in the table `arg`, as in a vararg function that never uses `...`. */
  readonly hasArgTable: boolean;
  readonly body: LuaStatement;
}

/** Creates the closure at run time, capturing its upvalues. */
export function functionMaker(
  machine: Machine,
  chunk: string,
  made: FunctionBody,
  upvalues: readonly Upvalue[],
): Evaluate {
  return (frame) => {
    const boxes = upvalues.map(({ fromParentSlot, index }) =>
      fromParentSlot ? (frame.slots[index] as LuaCell) : (frame.upvalues[index] as LuaCell),
    );
    return functionOf(machine, chunk, made, boxes);
  };
}

export function functionOf(
  machine: Machine,
  chunk: string,
  { parameters, hasVarargs, hasArgTable, body }: FunctionBody,
  upvalues: readonly LuaCell[],
): LuaFunction {
  return {
    kind: "function",
    call: (args) =>
      machine.enter(chunk, () => {
        const slots: LuaCell[] = [];
        for (let i = 0; i < parameters; i += 1) slots.push({ value: args[i] });
        const varargs = hasVarargs ? args.slice(parameters) : [];
        if (hasVarargs) slots.push({ value: hasArgTable ? argTable(varargs) : undefined });
        const outcome = body({ slots, upvalues, varargs });
        return outcome === undefined || outcome === "break" ? [] : outcome;
      }),
  };
}

function argTable(values: readonly LuaValue[]): LuaTable {
  const table = new LuaTable();
  for (const [i, value] of values.entries()) table.set(i + 1, value);
  table.set("n", values.length);
  return table;
}
