/**
 * Delta-encodes checkpoints that are posted between threads.
 *
 * Most of a checkpoint is append-only lists, such as log entries and store revisions. They are shared within a thread,
 * but `postMessage` would copy them in full. The sender therefore posts only the new items, and the receiver appends
 * them to its copy.
 */
import { assert } from "../base/assert.ts";
import { type AppendOnly, copyOf, isAppendOnly } from "../base/append-only.ts";

/** Replaces a list in the posted checkpoint. */
interface ListDelta {
  /** Number of items sent earlier. 0 starts a new list. */
  readonly known: number;
  readonly added: readonly unknown[];
}

function isListDelta(value: object): value is ListDelta {
  return "known" in value && "added" in value;
}

/** Lists are identified by their order within the checkpoint. */
export class ListSender {
  #sent: AppendOnly<unknown>[] = [];

  encode(checkpoint: unknown): unknown {
    const before = this.#sent;
    const sent: AppendOnly<unknown>[] = [];
    const encoded = replaceDeep(checkpoint, isAppendOnly, (list): ListDelta => {
      const last = before[sent.length];
      const known = last?.appendOnly === list.appendOnly ? last.length : 0;
      sent.push(list);
      return { known, added: list.appendOnly.slice(known, list.length) };
    });
    this.#sent = sent;
    return encoded;
  }
}

export class ListReceiver {
  #lists: unknown[][] = [];

  decode(encoded: unknown): unknown {
    const before = this.#lists;
    const lists: unknown[][] = [];
    const decoded = replaceDeep(encoded, isListDelta, ({ known, added }): AppendOnly<unknown> => {
      const list = known === 0 ? [] : (before[lists.length] ?? []);
      assert(list.length === known, "the delta does not continue the received list");
      for (const item of added) list.push(item);
      lists.push(list);
      return { appendOnly: list, length: list.length };
    });
    this.#lists = lists;
    return decoded;
  }
}

/** Copies each list up to its checkpointed length, since items may have been appended afterwards. */
export function withWholeLists(checkpoint: unknown): unknown {
  return replaceDeep(checkpoint, isAppendOnly, (list) => ({ appendOnly: copyOf(list), length: list.length }));
}

/** Deep-copies plain data, replacing each object that matches `isOne`. */
function replaceDeep<T extends object>(
  value: unknown,
  isOne: (value: object) => value is T,
  put: (one: T) => object,
): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => replaceDeep(item, isOne, put));
  // Maps, sets and typed arrays are not traversed.
  if (Object.prototype.toString.call(value) !== "[object Object]") return value;
  if (isOne(value)) return put(value);
  const copy: Record<string, unknown> = {};
  for (const [key, item] of Object.entries(value)) copy[key] = replaceDeep(item, isOne, put);
  return copy;
}
