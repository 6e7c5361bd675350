/** Compiles Lua expressions to closures. Each closure takes a frame: the variables of one function call. */
import type { Machine, OperandName } from "./machine.ts";
import { LuaTable, type LuaValue, truthy } from "./value.ts";

/** A boxed variable, so that closures can share it. */
export interface LuaCell {
  value: LuaValue;
}

/** The runtime state of one function call. */
export interface LuaFrame {
  readonly slots: LuaCell[];
  readonly upvalues: readonly LuaCell[];
  readonly varargs: readonly LuaValue[];
}

export type Evaluate = (frame: LuaFrame) => LuaValue;
type EvaluateAll = (frame: LuaFrame) => readonly LuaValue[];
/** Resolves an assignment target and returns its setter. The target is resolved before the value is evaluated. */
type Target = (frame: LuaFrame) => (value: LuaValue) => void;

export interface LuaExpression {
  readonly one: Evaluate;
  /** Evaluates a call or `...`, which can yield any number of values. Null for other expressions. */
  readonly many: EvaluateAll | null;
  /** Null if the expression is not assignable. */
  readonly target: Target | null;
  readonly isCall: boolean;
  readonly naming: OperandName;
}

export function singleValued(one: Evaluate, naming: OperandName = ""): LuaExpression {
  return { one, many: null, target: null, isCall: false, naming };
}

export const VARARGS: LuaExpression = { ...singleValued((frame) => frame.varargs[0]), many: (frame) => frame.varargs };

/** Evaluates an expression list. Only the last expression may yield several values. */
export function evaluateList(list: readonly LuaExpression[], frame: LuaFrame): readonly LuaValue[] {
  const last = list.at(-1);
  if (last === undefined) return [];
  if (list.length === 1 && last.many !== null) return last.many(frame);
  const values = list.slice(0, -1).map(({ one }) => one(frame));
  if (last.many === null) values.push(last.one(frame));
  else values.push(...last.many(frame));
  return values;
}

// ── variables ──

export function local(name: string, slot: number): LuaExpression {
  const box = (frame: LuaFrame) => frame.slots[slot] as LuaCell;
  return {
    ...singleValued((frame) => (frame.slots[slot] as LuaCell).value, `local '${name}'`),
    target: cellTarget(box),
  };
}

export function upvalue(name: string, index: number): LuaExpression {
  const box = (frame: LuaFrame) => frame.upvalues[index] as LuaCell;
  return {
    ...singleValued((frame) => (frame.upvalues[index] as LuaCell).value, `upvalue '${name}'`),
    target: cellTarget(box),
  };
}

function cellTarget(boxIn: (frame: LuaFrame) => LuaCell): Target {
  return (frame) => {
    const box = boxIn(frame);
    return (value) => {
      box.value = value;
    };
  };
}

export function global(machine: Machine, name: string, line: number): LuaExpression {
  const one: Evaluate = () => {
    machine.line = line;
    return machine.index(machine.globals, name);
  };
  const target: Target = () => (value) => {
    machine.line = line;
    machine.setIndex(machine.globals, name, value);
  };
  return { ...singleValued(one, `global '${name}'`), target };
}

export function member(machine: Machine, object: LuaExpression, key: LuaExpression, line: number): LuaExpression {
  const { naming } = object;
  const one: Evaluate = (frame) => {
    const table = object.one(frame);
    const name = key.one(frame);
    machine.step(line);
    return machine.index(table, name, naming);
  };
  const target: Target = (frame) => {
    const table = object.one(frame);
    const name = key.one(frame);
    return (value) => {
      machine.line = line;
      machine.setIndex(table, name, value, naming);
    };
  };
  return { ...singleValued(one, `field '${key.naming === "" ? "?" : key.naming}'`), target };
}

// ── operators ──

export function unary(
  machine: Machine,
  op: "not" | "-" | "#",
  { one, naming }: LuaExpression,
  line: number,
): LuaExpression {
  if (op === "not") return singleValued((frame) => !truthy(one(frame)));
  return singleValued((frame) => {
    const value = one(frame);
    machine.step(line);
    return op === "-" ? machine.negate(value, naming) : machine.length(value, naming);
  });
}

export function binary(
  machine: Machine,
  op: string,
  left: LuaExpression,
  right: LuaExpression,
  line: number,
): LuaExpression {
  const [a, b] = [left.one, right.one];
  if (op === "and" || op === "or")
    return singleValued((frame) => {
      const value = a(frame);
      return truthy(value) === (op === "and") ? b(frame) : value;
    });
  const apply = (x: LuaValue, y: LuaValue): LuaValue => {
    machine.step(line);
    switch (op) {
      case "==":
        return machine.equal(x, y);
      case "~=":
        return !machine.equal(x, y);
      case "<":
        return machine.less(x, y, false);
      case "<=":
        return machine.less(x, y, true);
      case ">":
        return machine.less(y, x, false);
      case ">=":
        return machine.less(y, x, true);
      case "..":
        return machine.concat(x, y, left.naming, right.naming);
      default:
        return machine.arithmetic(op, x, y, left.naming, right.naming);
    }
  };
  return singleValued((frame) => {
    const x = a(frame);
    return apply(x, b(frame));
  });
}

// ── calls and tables ──

export function call(
  machine: Machine,
  callee: LuaExpression,
  args: readonly LuaExpression[],
  line: number,
): LuaExpression {
  return callOf((frame) => {
    const target = callee.one(frame);
    const given = evaluateList(args, frame);
    machine.step(line);
    return machine.call(target, given, callee.naming);
  });
}

export function methodCall(
  machine: Machine,
  object: LuaExpression,
  method: string,
  args: readonly LuaExpression[],
  line: number,
): LuaExpression {
  return callOf((frame) => {
    const self = object.one(frame);
    machine.line = line;
    const target = machine.index(self, method, object.naming);
    const given = [self, ...evaluateList(args, frame)];
    machine.step(line);
    machine.isMethod = true;
    return machine.call(target, given, `method '${method}'`);
  });
}

function callOf(many: EvaluateAll): LuaExpression {
  return { ...singleValued((frame) => many(frame)[0]), many, isCall: true };
}

export interface LuaField {
  readonly key: Evaluate;
  readonly value: Evaluate;
}

export function table(
  machine: Machine,
  items: readonly LuaExpression[],
  fields: readonly LuaField[],
  line: number,
): LuaExpression {
  return singleValued((frame) => {
    const made = new LuaTable();
    machine.step(line);
    for (const { key, value } of fields) machine.rawSet(made, key(frame), value(frame));
    const values = evaluateList(items, frame);
    // A positional item overrides an explicit key with the same index.
    if (fields.length === 0) made.items = [...values];
    else for (const [i, value] of values.entries()) made.set(i + 1, value);
    return made;
  });
}
