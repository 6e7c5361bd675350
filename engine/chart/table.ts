/** A columnar table of numbers. Half a million rows transfer from the worker to the page in a few milliseconds. */
export type ColumnTable<Name extends string> = { readonly [N in Name]: Float64Array } & { readonly size: number };

export class TableBuilder<Name extends string> {
  size = 0;
  readonly columns: Record<Name, Float64Array>;
  readonly #names: readonly Name[];
  #capacity = 256;

  constructor(names: readonly Name[]) {
    this.#names = names;
    this.columns = this.#mapColumns(() => new Float64Array(this.#capacity));
  }

  /**
   * Appends a row of zeros and returns its index. The caller fills it through `columns`, which is several times faster
   * than copying an object's fields by name. A column may be replaced by this call, so read it afterwards.
   */
  addRow(): number {
    if (this.size === this.#capacity) this.#grow();
    return this.size++;
  }

  table(): ColumnTable<Name> {
    return { ...this.#mapColumns((name) => this.columns[name].slice(0, this.size)), size: this.size };
  }

  #grow(): void {
    // Capacity that is never written costs no memory pages, but each copy does.
    this.#capacity *= 4;
    for (const name of this.#names) {
      const column = new Float64Array(this.#capacity);
      column.set(this.columns[name]);
      this.columns[name] = column;
    }
  }

  #mapColumns(make: (name: Name) => Float64Array): Record<Name, Float64Array> {
    return Object.fromEntries(this.#names.map((name) => [name, make(name)])) as Record<Name, Float64Array>;
  }
}

/** Returns NaN for a missing row, so that every comparison with it is false. */
export function cell(column: Float64Array, row: number): number {
  return column[row] ?? Number.NaN;
}

/** Binary search for the first row that satisfies the monotonic predicate `isPast`. Returns `size` if none does. */
export function firstRow(size: number, isPast: (row: number) => boolean): number {
  let [low, high] = [0, size];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isPast(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Interns strings so that table cells can refer to them by index. The empty string is 0. */
export class StringPool {
  readonly all = [""];
  readonly #numbers = new Map([["", 0]]);

  numberOf(text: string): number {
    let number = this.#numbers.get(text);
    if (number === undefined) this.#numbers.set(text, (number = this.all.push(text) - 1));
    return number;
  }
}
