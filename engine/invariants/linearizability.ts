/**
 * Is a recorded history linearizable? The search of Wing and Gong with Lowe's cache, as porcupine does it: operations in
 * the order of their calls and returns, a model that says what each would answer, and no pair of (done so far, state)
 * looked at twice.
 *
 * An operation of which nobody knows whether it happened has no return: it may take effect at any time after its call,
 * or never. The search is bounded; when the bound is met the answer is "undecided", which is neither yes nor no.
 *
 * (Wing & Gong 1993; Lowe 2017, "Testing for linearizability"; github.com/anishathalye/porcupine)
 */
import { mixWord } from "../base/hash.ts";
import type { Micros } from "../base/units.ts";

export interface HistoryOperation<Input, Output> {
  /** Each client has one operation at a time. */
  readonly client: string;
  readonly input: Input;
  /** Null if there was no response, in which case the operation may or may not have taken effect. */
  readonly output: Output | null;
  readonly call: Micros;
  /** Null when no answer came. */
  readonly return: Micros | null;
}

/** The sequential specification. */
export interface SequentialModel<State, Input, Output> {
  readonly initial: State;
  /** Returns the next state, or null if `output` is impossible. A null `output` means that the result is unknown. */
  step(state: State, input: Input, output: Output | null): State | null;
  /** An extra condition on the final state of a linearization. Default: always true. */
  readonly isEnough?: (state: State) => boolean;
  /** Equal for equal states only. */
  identity(state: State): string;
  /**
   * A monotonic counter, such as etcd's revision, read from a state (`of`) and from an output (`told`). It prunes
   * orders in which operations of unknown outcome come too early.
   */
  readonly progress?: {
    of(state: State): number;
    reportedProgress(output: Output): number | null;
  };
}

export type LinearizabilityResult<State, Input, Output> =
  | {
      readonly result: "linearizable";
      /** The operations in an order that explains all answers; those that never happened are not among them. */
      readonly order: readonly HistoryOperation<Input, Output>[];
      readonly state: State;
    }
  | {
      readonly result: "not-linearizable";
      /** The longest order found, and the operation that fits nowhere after it. */
      readonly order: readonly HistoryOperation<Input, Output>[];
      readonly stuck: HistoryOperation<Input, Output> | null;
    }
  | { readonly result: "undecided"; readonly states: number };

export const STATES_MAX = 300_000;

interface Node<Input, Output> {
  readonly operation: HistoryOperation<Input, Output>;
  readonly index: number;
  /** The matching return node. Null for a return node, and for a call that never returned. */
  readonly returns: Node<Input, Output> | null;
  readonly isReturn: boolean;
  previous: Node<Input, Output> | null;
  next: Node<Input, Output> | null;
}

interface Choice<State, Input, Output> {
  readonly node: Node<Input, Output>;
  /** The state before the operation. */
  readonly state: State;
}

export function checkLinearizable<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  history: readonly HistoryOperation<Input, Output>[],
  statesMax: number = STATES_MAX,
): LinearizabilityResult<State, Input, Output> {
  const head = buildLinkedList(history);
  const done = new LinearizedSet(history, model);
  const seen = new VisitedStates();
  const chosen: Choice<State, Input, Output>[] = [];
  let best: readonly HistoryOperation<Input, Output>[] = [];
  let stuck: HistoryOperation<Input, Output> | null = null;
  /** A pending operation whose reported progress is behind the candidate state, so it must come earlier. */
  let late: HistoryOperation<Input, Output> | null = null;
  let state = model.initial;
  let node = head.next;
  while (done.missing > 0 || model.isEnough?.(state) === false) {
    if (node !== null && !node.isReturn) {
      const after = tryOperation(model, state, node.operation);
      const least = after === null ? null : done.pendingBelow(node.index, model.progress?.of(after));
      if (least !== null) late = history[least] ?? null;
      else if (after !== null && seen.isNew(done.with(node.index), model.identity(after))) {
        if (seen.size > statesMax) return { result: "undecided", states: seen.size };
        chosen.push({ node, state });
        done.add(node.index);
        state = after;
        lift(node);
        late = null;
        node = head.next;
        continue;
      }
      node = node.next;
      continue;
    }
    // Backtrack: the search reached the return of an operation that fits nowhere, or ran out of candidates.
    if (chosen.length >= best.length) {
      best = chosen.map((choice) => choice.node.operation);
      stuck = late ?? node?.operation ?? null;
    }
    const last = chosen.pop();
    if (last === undefined) return { result: "not-linearizable", order: best, stuck };
    done.remove(last.node.index);
    unlift(last.node);
    state = last.state;
    node = last.node.next;
  }
  return { result: "linearizable", order: chosen.map((choice) => choice.node.operation), state };
}

/** The state after the operation. Null if it does not fit here, or if it has no known outcome and no effect. */
function tryOperation<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  state: State,
  { input, output }: HistoryOperation<Input, Output>,
): State | null {
  const after = model.step(state, input, output);
  if (after === null) return null;
  return output === null && model.identity(after) === model.identity(state) ? null : after;
}

// ── the list of calls and returns ──

function buildLinkedList<Input, Output>(
  history: readonly HistoryOperation<Input, Output>[],
): { next: Node<Input, Output> | null } {
  interface Moment {
    readonly at: Micros;
    readonly node: Node<Input, Output>;
  }
  const moments: Moment[] = [];
  history.forEach((operation, index) => {
    const bare = { operation, index, previous: null, next: null };
    const returns: Node<Input, Output> | null =
      operation.return === null ? null : { ...bare, returns: null, isReturn: true };
    moments.push({ at: operation.call, node: { ...bare, returns, isReturn: false } });
    if (returns !== null && operation.return !== null) moments.push({ at: operation.return, node: returns });
  });
  // Operations that touch at one instant overlap, so calls sort before returns.
  moments.sort(
    (a, b) => a.at - b.at || Number(a.node.isReturn) - Number(b.node.isReturn) || a.node.index - b.node.index,
  );
  const head: { next: Node<Input, Output> | null } = { next: null };
  let last: Node<Input, Output> | null = null;
  for (const { node } of moments) {
    node.previous = last ?? (head as Node<Input, Output>);
    if (last === null) head.next = node;
    else last.next = node;
    last = node;
  }
  return head;
}

/** Unlinks an operation's call and return nodes. Both keep their own pointers, so that `unlift` can reinsert them. */
function lift<Input, Output>(node: Node<Input, Output>): void {
  unlinkNode(node);
  if (node.returns !== null) unlinkNode(node.returns);
}

function unlift<Input, Output>(node: Node<Input, Output>): void {
  if (node.returns !== null) relinkNode(node.returns);
  relinkNode(node);
}

function unlinkNode<Input, Output>({ previous, next }: Node<Input, Output>): void {
  if (previous !== null) previous.next = next;
  if (next !== null) next.previous = previous;
}

function relinkNode<Input, Output>(node: Node<Input, Output>): void {
  const { previous, next } = node;
  if (previous !== null) previous.next = node;
  if (next !== null) next.previous = node;
}

// ── the linearized set and the cache of visited states ──

/** The operations linearized so far, as a bit set. */
class LinearizedSet {
  missing: number;
  readonly #bits: Uint32Array;
  readonly #answered: readonly boolean[];
  /** Operations whose output reports the model's progress, sorted by that value. */
  readonly #reportedProgress: readonly { readonly index: number; readonly value: number }[];
  /** All reporting operations before this position are linearized. */
  #first = 0;

  constructor(
    history: readonly HistoryOperation<unknown, unknown>[],
    { progress }: Pick<SequentialModel<never, unknown, never>, "progress">,
  ) {
    this.#bits = new Uint32Array((history.length + 31) >>> 5);
    this.#answered = history.map(({ output }) => output !== null);
    this.missing = this.#answered.filter(Boolean).length;
    this.#reportedProgress = history
      .flatMap(({ output, call }, index) => {
        const reported = output === null ? null : (progress?.reportedProgress(output as never) ?? null);
        return reported === null ? [] : [{ index, value: reported, call }];
      })
      // Among ties the latest call comes first, because that is the one to report if it does not fit.
      .sort((a, b) => a.value - b.value || b.call - a.call);
  }

  has(index: number): boolean {
    return (((this.#bits[index >>> 5] as number) >>> (index & 31)) & 1) === 1;
  }

  add(index: number): void {
    this.#flip(index);
    if (this.#answered[index]) this.missing -= 1;
  }

  remove(index: number): void {
    this.#flip(index);
    if (this.#answered[index]) this.missing += 1;
    this.#first = 0;
  }

  /** A copy of the bit set with `index` added. */
  with(index: number): Uint32Array {
    const bits = this.#bits.slice();
    bits[index >>> 5] = (bits[index >>> 5] as number) | (1 << (index & 31));
    return bits;
  }

  /** A pending operation, other than `index`, that reports less than this progress; null if there is none. */
  pendingBelow(index: number, progress: number | undefined): number | null {
    if (progress === undefined) return null;
    while (
      this.#first < this.#reportedProgress.length &&
      this.has(this.#reportedProgress[this.#first]?.index as number)
    )
      this.#first += 1;
    for (let i = this.#first; i < this.#reportedProgress.length; i += 1) {
      const reportedProgress = this.#reportedProgress[i] as { readonly index: number; readonly value: number };
      if (reportedProgress.value >= progress) return null;
      if (reportedProgress.index !== index && !this.has(reportedProgress.index)) return reportedProgress.index;
    }
    return null;
  }

  #flip(index: number): void {
    this.#bits[index >>> 5] = (this.#bits[index >>> 5] as number) ^ (1 << (index & 31));
  }
}

class VisitedStates {
  size = 0;
  readonly #buckets = new Map<number, { readonly bits: Uint32Array; readonly identity: string }[]>();

  /** Adds the pair, and returns whether it was new. */
  isNew(bits: Uint32Array, identity: string): boolean {
    let hash = 0;
    for (const word of bits) hash = mixWord(hash, word);
    const bucket = this.#buckets.get(hash);
    if (bucket === undefined) this.#buckets.set(hash, [{ bits, identity }]);
    else if (bucket.some((known) => known.identity === identity && known.bits.every((word, i) => word === bits[i])))
      return false;
    else bucket.push({ bits, identity });
    this.size += 1;
    return true;
  }
}
