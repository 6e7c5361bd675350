/**
 * Resolves variable names during parsing. A local has a slot in its function's frame. A variable of an enclosing
 * function is an upvalue, captured when the closure is created.
 */

export interface Upvalue {
  readonly name: string;
  /** Whether `index` is a slot in the enclosing function's frame. If not, it indexes that function's upvalues. */
  readonly fromParentSlot: boolean;
  readonly index: number;
}

export class LuaScope {
  readonly parent: LuaScope | null;
  readonly hasVarargs: boolean;
  usesVarargs = false;
  /** The number of enclosing loops. `break` requires at least one. */
  loops = 0;
  readonly upvalues: Upvalue[] = [];
  /** The open blocks, innermost last. A redeclared name shadows the earlier declaration. */
  readonly #blocks: Map<string, number>[] = [new Map()];
  #slots = 0;

  constructor(parent: LuaScope | null, hasVarargs: boolean) {
    this.parent = parent;
    this.hasVarargs = hasVarargs;
  }

  openBlock(): void {
    this.#blocks.push(new Map());
  }

  closeBlock(): void {
    this.#blocks.pop();
  }

  declare(name: string): number {
    const slot = this.#slots;
    this.#slots += 1;
    this.#blocks.at(-1)?.set(name, slot);
    return slot;
  }

  slotOf(name: string): number | null {
    for (const block of this.#blocks.toReversed()) {
      const slot = block.get(name);
      if (slot !== undefined) return slot;
    }
    return null;
  }

  upvalueOf(name: string): number | null {
    const known = this.upvalues.findIndex((one) => one.name === name);
    if (known >= 0) return known;
    if (this.parent === null) return null;
    const slot = this.parent.slotOf(name);
    const index = slot ?? this.parent.upvalueOf(name);
    if (index === null) return null;
    return this.upvalues.push({ name, fromParentSlot: slot !== null, index }) - 1;
  }
}
