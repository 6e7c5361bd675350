/** Argument checking for Lua library functions, with Lua's error messages. */
import { toConcatString, type Machine, toNumber } from "./machine.ts";
import { type LuaFunction, LuaTable, type LuaValue, typeName } from "./value.ts";

export type Native = (args: Arguments) => readonly LuaValue[];

/** The arguments of one library call. Each accessor raises Lua's "bad argument" error for an invalid value. */
export class Arguments {
  readonly machine: Machine;
  readonly name: string;
  readonly values: readonly LuaValue[];
  /** Whether the call has the form `object:name(…)`. Argument numbers in errors then skip the object. */
  readonly isMethod: boolean;

  constructor(machine: Machine, name: string, values: readonly LuaValue[], isMethod: boolean) {
    this.machine = machine;
    this.isMethod = isMethod;
    this.name = name;
    this.values = values;
  }

  failArgument(i: number, why: string): never {
    const { machine, name } = this;
    // Lua cannot name a function that was called from another library function, so it prints '?'.
    if (machine.omitsSourcePosition) return machine.fail(`bad argument #${i + 1} to '?' (${why})`);
    if (this.isMethod && i === 0) return machine.fail(`calling '${name}' on bad self (${why})`);
    return machine.fail(`bad argument #${this.isMethod ? i : i + 1} to '${name}' (${why})`);
  }
  #failType(i: number, wanted: string): never {
    const got = i < this.values.length ? typeName(this.values[i]) : "no value";
    return this.failArgument(i, `${wanted} expected, got ${got}`);
  }
  any(i: number): LuaValue {
    return i < this.values.length ? this.values[i] : this.failArgument(i, "value expected");
  }
  text(i: number, otherwise?: string): string {
    if (this.values[i] === undefined && otherwise !== undefined) return otherwise;
    return toConcatString(this.values[i]) ?? this.#failType(i, "string");
  }
  number(i: number, otherwise?: number): number {
    if (this.values[i] === undefined && otherwise !== undefined) return otherwise;
    return toNumber(this.values[i]) ?? this.#failType(i, "number");
  }
  integer(i: number, otherwise?: number): number {
    return Math.trunc(this.number(i, otherwise));
  }
  table(i: number): LuaTable {
    const value = this.values[i];
    return value instanceof LuaTable ? value : this.#failType(i, "table");
  }
}

/** Builds a Lua table from native functions. */
export function library(machine: Machine, functions: Readonly<Record<string, Native>>): LuaTable {
  const table = new LuaTable();
  for (const [name, native] of Object.entries(functions)) table.set(name, nativeFunction(machine, name, native));
  return table;
}

export function nativeFunction(machine: Machine, name: string, native: Native): LuaFunction {
  return {
    kind: "function",
    native: true,
    call: (values) => {
      const { isMethod } = machine;
      machine.isMethod = false;
      machine.step(machine.line);
      return native(new Arguments(machine, name, values, isMethod));
    },
  };
}
