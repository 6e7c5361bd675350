/** Lua 5.1's values. nil is `undefined`; strings are byte strings. */

export type LuaValue = undefined | boolean | number | string | LuaTable | LuaFunction | LuaPointer;

/** A light userdata value: a bare C pointer. */
export interface LuaPointer {
  readonly kind: "userdata";
}

/** The null pointer. cjson uses it for JSON's null, because it is distinct from nil. */
export const NULL: LuaPointer = { kind: "userdata" };

export interface LuaFunction {
  readonly kind: "function";
  /** Marks a library function. Its errors have no source position when another library function calls it. */
  readonly native?: true;
  call(args: readonly LuaValue[]): readonly LuaValue[];
}

/** A Lua table: an array part for keys 1…n and a map for the rest, which `pairs` visits in insertion order. */
export class LuaTable {
  items: LuaValue[] = [];
  readonly rest = new Map<LuaValue, LuaValue>();
  meta: LuaTable | null = null;
  /** Whether scripts are forbidden to write to the table. Set on Redis's own tables, including the globals. */
  readonly = false;

  get(key: LuaValue): LuaValue {
    if (typeof key === "number" && key >= 1 && key <= this.items.length && Number.isInteger(key))
      return this.items[key - 1];
    return this.rest.get(key);
  }

  set(key: LuaValue, value: LuaValue): void {
    const { items, rest } = this;
    if (typeof key === "number" && Number.isInteger(key) && key >= 1 && key <= items.length + 1) {
      if (key <= items.length) {
        items[key - 1] = value;
        while (items.length > 0 && items.at(-1) === undefined) items.pop();
      } else if (value === undefined) rest.delete(key);
      else {
        rest.delete(key);
        items.push(value);
        for (let next = rest.get(items.length + 1); next !== undefined; next = rest.get(items.length + 1)) {
          rest.delete(items.length + 1);
          items.push(next);
        }
      }
    } else if (value === undefined) rest.delete(key);
    else rest.set(key, value);
  }

  /** The result of `#`, which Lua calls a border: an n where t[n] is not nil and t[n + 1] is nil. */
  get length(): number {
    const { items } = this;
    if (items.length === 0 || items.at(-1) !== undefined) return items.length;
    let [low, high] = [0, items.length];
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if (items[middle - 1] === undefined) high = middle;
      else low = middle;
    }
    return low;
  }

  keys(): LuaValue[] {
    const numbers = [...this.items.keys()].filter((i) => this.items[i] !== undefined).map((i) => i + 1);
    return [...numbers, ...this.rest.keys()];
  }
}

export function typeName(value: LuaValue): "nil" | "boolean" | "number" | "string" | "table" | "function" | "userdata" {
  if (value === undefined) return "nil";
  if (value instanceof LuaTable) return "table";
  if (value === NULL) return "userdata";
  const type = typeof value;
  return type === "boolean" || type === "number" || type === "string" ? type : "function";
}

export function truthy(value: LuaValue): boolean {
  return value !== undefined && value !== false;
}

/** A Lua runtime error. `line` is the line that the innermost Lua function was executing. */
export class LuaError extends Error {
  override readonly name = "LuaError";
  readonly value: LuaValue;
  readonly line: number;

  constructor(value: LuaValue, line: number) {
    super(typeof value === "string" ? value : "Lua error");
    this.value = value;
    this.line = line;
  }
}

/** A script failed to compile. */
export class LuaSyntaxError extends Error {
  override readonly name = "LuaSyntaxError";
}
