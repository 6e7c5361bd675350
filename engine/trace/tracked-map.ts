/** An insertion-ordered map of view items that tracks which have changed since the last delta. */
import type { TableChange } from "./part.ts";

export class TrackedMap<Id, Item extends { readonly id: Id }> {
  readonly #views = new Map<Id, Item>();
  readonly #changed = new Set<Id>();
  #gone: Id[] = [];

  constructor(views: readonly Item[] = []) {
    for (const view of views) this.#views.set(view.id, view);
  }

  get size(): number {
    return this.#views.size;
  }

  get(id: Id): Item | undefined {
    return this.#views.get(id);
  }

  values(): Iterable<Item> {
    return this.#views.values();
  }

  put(view: Item): void {
    this.#views.set(view.id, view);
    this.#changed.add(view.id);
  }

  /** Like `put`, but also moves the item to the end. */
  putLast(view: Item): void {
    this.#views.delete(view.id);
    this.put(view);
  }

  remove(id: Id): void {
    if (!this.#views.delete(id)) return;
    this.#changed.delete(id);
    this.#gone.push(id);
  }

  /** Evicts the oldest items until at most `most` remain. */
  limit(most: number, onEvict?: (item: Item) => void): void {
    if (this.#views.size <= most) return;
    let over = this.#views.size - most;
    for (const [id, item] of this.#views) {
      if (over === 0) return;
      onEvict?.(item);
      this.remove(id);
      over -= 1;
    }
  }

  clear(): void {
    for (const id of Array.from(this.#views.keys())) this.remove(id);
  }

  /** Returns and resets the changes, or null if there are none. An item removed and re-added counts as changed. */
  takeChanges(): TableChange<Item> | null {
    if (this.#changed.size === 0 && this.#gone.length === 0) return null;
    const changed: Item[] = [];
    for (const id of this.#changed) {
      const view = this.#views.get(id);
      if (view !== undefined) changed.push(view);
    }
    const gone = this.#gone.filter((id) => !this.#views.has(id));
    this.#changed.clear();
    this.#gone = [];
    return { changed, gone };
  }

  all(): Item[] {
    return [...this.#views.values()];
  }
}
