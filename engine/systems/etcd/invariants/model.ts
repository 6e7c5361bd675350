/**
 * A sequential model of etcd's store, against which histories are checked for linearizability. It is written from the
 * API documentation and shares no code with the simulated store, so that the two do not share bugs.
 *
 * Each state links to the previous revision's state. That allows checking reads at older revisions, and deriving from a
 * linearization the events that watches must have seen.
 */
import { unreachable } from "../../../base/assert.ts";
import { mixString, mixWord } from "../../../base/hash.ts";
import type { SequentialModel } from "../../../invariants/linearizability.ts";
import type { Bytes } from "../core/api/bytes.ts";
import { type LeaseId, NO_LEASE } from "../core/api/ids.ts";
import type {
  Compare,
  Event,
  KeyValue,
  RangeRequest,
  RangeResponse,
  RequestOp,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from "../core/api/messages.ts";
import type { RequestOf, ResponseOf } from "../core/api/methods.ts";

/** The methods that the model covers. */
export type StoreMethod =
  "KV/Range" | "KV/Put" | "KV/DeleteRange" | "KV/Txn" | "KV/Compact" | "Lease/LeaseGrant" | "Lease/LeaseRevoke";

export type StoreInput = {
  readonly [M in StoreMethod]: { readonly method: M; readonly body: RequestOf<M> };
}[StoreMethod];
/** The response body. Requests that definitely failed changed nothing, and are not part of a history. */
export type StoreOutput = ResponseOf<StoreMethod>;

export interface StoreState {
  readonly revision: number;
  /** -1 before the first compaction. */
  readonly compactRevision: number;
  /** Unordered. */
  readonly keys: ReadonlyMap<Bytes, KeyValue>;
  readonly leases: ReadonlySet<LeaseId>;
  /** The state at the previous revision, or null for the initial state. */
  readonly before: StoreState | null;
  /** This revision's changes in order, each with the previous value. */
  readonly events: readonly Event[];
  /** A 64-bit hash of all changes so far, as two words. */
  readonly chain: readonly [number, number];
}

export const EMPTY_STORE: StoreState = {
  revision: 1,
  compactRevision: -1,
  keys: new Map(),
  leases: new Set(),
  before: null,
  events: [],
  chain: [1, 2],
};

export const ETCD_MODEL: SequentialModel<StoreState, StoreInput, StoreOutput> = {
  initial: EMPTY_STORE,
  step,
  identity: ({ chain }) => `${chain[0]}/${chain[1]}`,
  progress: { of: ({ revision }) => revision, reportedProgress: (output) => output.header?.revision ?? null },
};

/**
 * The same model with extra constraints: the events that watches saw, and the results of serializable reads. It accepts
 * only linearizations that agree with each of them at its revision.
 */
export function modelWith(
  known: readonly Event[],
  reads: readonly LocalRead[],
): SequentialModel<StoreState, StoreInput, StoreOutput> {
  const events = byRevision(known, ({ kv }) => kv?.modRevision ?? 0);
  const readsAt = byRevision(reads, revisionRead);
  const newest = Math.max(0, ...events.keys(), ...readsAt.keys());
  return {
    ...ETCD_MODEL,
    isEnough: ({ revision }) => revision >= newest,
    step(state, input, output) {
      const after = step(state, input, output);
      if (after === null || after.revision === state.revision) return after;
      if (readsAt.get(after.revision)?.some((read) => !readMatches(read, after)) === true) return null;
      const must = events.get(after.revision) ?? [];
      const happens = ({ type, kv, prevKv }: Event): boolean =>
        after.events.some(
          (event) => event.type === type && sameKv(event.kv, kv) && (prevKv === null || sameKv(event.prevKv, prevKv)),
        );
      return must.every(happens) ? after : null;
    },
  };
}

function byRevision<T>(items: readonly T[], revisionOf: (item: T) => number): ReadonlyMap<number, readonly T[]> {
  const groups = new Map<number, T[]>();
  for (const item of items) groups.set(revisionOf(item), [...(groups.get(revisionOf(item)) ?? []), item]);
  return groups;
}

function step(state: StoreState, input: StoreInput, output: StoreOutput | null): StoreState | null {
  const done = apply(state, input, output);
  if (done === null) return output === null ? state : null;
  if (output === null) return done.state;
  return (output.header?.revision ?? done.state.revision) === done.state.revision && done.fits(output)
    ? done.state
    : null;
}

interface StepOutcome {
  readonly state: StoreState;
  /** Whether a response is correct, ignoring its header. */
  readonly fits: (output: StoreOutput) => boolean;
}

/** Returns null if the request is rejected and changes nothing. */
function apply(state: StoreState, input: StoreInput, output: StoreOutput | null): StepOutcome | null {
  switch (input.method) {
    case "KV/Range": {
      const { revision } = input.body;
      const seen = stateAt(state, revision);
      if (seen === null) return null;
      const expected = rangeIn(seen, input.body);
      return { state, fits: (output) => sameRange(output as RangeResponse, expected, input.body) };
    }
    case "KV/Put":
    case "KV/DeleteRange":
    case "KV/Txn": {
      const draft = new Draft(state);
      const answer = draft.run(asOp(input));
      if (answer === null) return null;
      return { state: draft.state(), fits: (output) => sameAnswer(asAnswer(input.method, output), answer) };
    }
    case "KV/Compact": {
      const { revision } = input.body;
      if (revision > state.revision || revision <= state.compactRevision) return null;
      return { state: extendHashChain({ ...state, compactRevision: revision }, "compact", revision), fits: () => true };
    }
    case "Lease/LeaseGrant": {
      // If the member chose the id and the response was lost, nobody can have used the lease.
      const id = output === null ? input.body.id : (output as ResponseOf<"Lease/LeaseGrant">).id;
      if (id !== NO_LEASE && state.leases.has(id)) return null;
      return { state: id === NO_LEASE ? state : withLease(state, id), fits: () => true };
    }
    case "Lease/LeaseRevoke": {
      const { id } = input.body;
      if (!state.leases.has(id)) return null;
      const draft = new Draft(state);
      draft.revoke(id);
      return { state: draft.state(), fits: () => true };
    }
    default:
      return unreachable(input);
  }
}

function withLease(state: StoreState, id: LeaseId): StoreState {
  return extendHashChain({ ...state, leases: new Set([...state.leases, id]) }, `grant ${id}`, 0);
}

/** The state at a revision (0 for the current one). Null if that revision is compacted or in the future. */
export function stateAt(state: StoreState, revision: number): StoreState | null {
  if (revision <= 0) return state;
  if (revision > state.revision || revision < state.compactRevision) return null;
  let at: StoreState | null = state;
  while (at !== null && at.revision > revision) at = at.before;
  return at;
}

/** All events in a state's history, oldest first. */
export function eventsOf(state: StoreState): readonly Event[] {
  const revisions: (readonly Event[])[] = [];
  for (let at: StoreState | null = state; at !== null; at = at.before) revisions.push(at.events);
  return revisions.reverse().flat();
}

/** The response to a range request in this state, without a header. */
export function rangeIn({ keys }: StoreState, request: RangeRequest): Omit<RangeResponse, "header"> {
  const found = [...keys.values()].filter(({ key }) => isIn(key, request.key, request.rangeEnd));
  found.sort((a, b) => order(a.key, b.key));
  const count = found.length;
  if (request.countOnly) return { kvs: [], more: false, count };
  const filters: readonly (readonly [number, (kv: KeyValue) => boolean])[] = [
    [request.minModRevision, (kv) => kv.modRevision >= request.minModRevision],
    [request.maxModRevision, (kv) => kv.modRevision <= request.maxModRevision],
    [request.minCreateRevision, (kv) => kv.createRevision >= request.minCreateRevision],
    [request.maxCreateRevision, (kv) => kv.createRevision <= request.maxCreateRevision],
  ];
  const asked = filters.filter(([value]) => value !== 0);
  const { limit, sortOrder, sortTarget } = request;
  // Without a sort order or a filter, the limit applies in key order, before any sorting.
  const early = limit > 0 && sortOrder === "NONE" && asked.length === 0 ? found.slice(0, limit + 1) : found;
  let kvs = early.filter((kv) => asked.every(([, holds]) => holds(kv)));
  if (sortTarget !== "KEY" || sortOrder === "DESCEND") {
    const sign = sortOrder === "DESCEND" ? -1 : 1;
    kvs.sort((a, b) => sign * bySortTarget(sortTarget, a, b));
  }
  const more = limit > 0 && kvs.length > limit;
  if (more) kvs = kvs.slice(0, limit);
  return { kvs: request.keysOnly ? kvs.map((kv) => ({ ...kv, value: "" })) : kvs, more, count };
}

export function isIn(key: Bytes, from: Bytes, rangeEnd: Bytes): boolean {
  if (rangeEnd === "") return key === from;
  return key >= from && (rangeEnd === "\0" || key < rangeEnd);
}

function bySortTarget(target: RangeRequest["sortTarget"], a: KeyValue, b: KeyValue): number {
  switch (target) {
    case "KEY":
      return order(a.key, b.key);
    case "VALUE":
      return order(a.value, b.value);
    case "VERSION":
      return a.version - b.version;
    case "CREATE":
      return a.createRevision - b.createRevision;
    case "MOD":
      return a.modRevision - b.modRevision;
    default:
      return unreachable(target);
  }
}

function order(a: Bytes, b: Bytes): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

// ── writing ──

type Answer =
  | { readonly type: "range"; readonly asked: RangeRequest; readonly range: Omit<RangeResponse, "header"> }
  /** `asked` is true if the request set prev_kv. */
  | { readonly type: "put"; readonly before: KeyValue | null; readonly asked: boolean }
  | { readonly type: "delete"; readonly before: readonly KeyValue[]; readonly asked: boolean }
  | { readonly type: "txn"; readonly succeeded: boolean; readonly answers: readonly Answer[] };

/** One request's changes, all at the next revision. */
class Draft {
  readonly #old: StoreState;
  readonly #keys: Map<Bytes, KeyValue>;
  #leases: ReadonlySet<LeaseId>;
  readonly #events: Event[] = [];
  /** Set if a put with ignore_value or ignore_lease targets a key that the same transaction deleted. */
  #lost = false;

  constructor(old: StoreState) {
    this.#old = old;
    this.#keys = new Map(old.keys);
    this.#leases = old.leases;
  }

  state(): StoreState {
    const { revision, chain } = this.#old;
    const leasesOnly = { ...this.#old, leases: this.#leases };
    if (this.#events.length === 0)
      return this.#leases === this.#old.leases ? this.#old : extendHashChain(leasesOnly, "lease", this.#leases.size);
    let next: StoreState = {
      ...leasesOnly,
      revision: revision + 1,
      keys: this.#keys,
      before: this.#old,
      events: this.#events,
      chain,
    };
    for (const { type, kv } of this.#events)
      next = extendHashChain(next, `${type} ${kv?.key ?? ""}\0${kv?.value ?? ""}\0${kv?.lease ?? ""}`, revision + 1);
    return next;
  }

  /** Returns null if the request is rejected, in which case the draft must be discarded. */
  run(op: RequestOp): Answer | null {
    const path = new Map<TxnRequest, boolean>();
    if (!this.#decide(op, path)) return null;
    const answer = this.#execute(op, path);
    return this.#lost ? null : answer;
  }

  revoke(id: LeaseId): void {
    this.#leases = new Set([...this.#leases].filter((other) => other !== id));
    const attached = [...this.#keys.values()].filter(({ lease }) => lease === id);
    for (const { key } of attached.sort((a, b) => order(a.key, b.key))) this.#delete(key);
  }

  /** Evaluates all compares and validates all puts against the old state. Returns whether the request can proceed. */
  #decide({ requestPut, requestTxn, requestRange }: RequestOp, path: Map<TxnRequest, boolean>): boolean {
    if (requestRange !== null) return stateAt(this.#old, requestRange.revision) !== null;
    if (requestPut !== null) {
      const { key, lease, ignoreLease, ignoreValue } = requestPut;
      if (lease !== NO_LEASE && !this.#leases.has(lease)) return false;
      return !(ignoreLease || ignoreValue) || this.#old.keys.has(key);
    }
    if (requestTxn === null) return true;
    const succeeded = requestTxn.compare.every((compare) => holds(this.#old, compare));
    path.set(requestTxn, succeeded);
    return (succeeded ? requestTxn.success : requestTxn.failure).every((op) => this.#decide(op, path));
  }

  #execute(op: RequestOp, path: ReadonlyMap<TxnRequest, boolean>): Answer {
    const { requestPut, requestDeleteRange, requestRange, requestTxn } = op;
    if (requestRange !== null) {
      const { revision } = requestRange;
      const past = revision > 0 && revision <= this.#old.revision ? stateAt(this.#old, revision) : null;
      return {
        type: "range",
        asked: requestRange,
        range: rangeIn(past ?? { ...this.#old, keys: this.#keys }, requestRange),
      };
    }
    if (requestPut !== null) {
      const before = this.#keys.get(requestPut.key) ?? null;
      this.#lost ||= before === null && (requestPut.ignoreValue || requestPut.ignoreLease);
      const value = requestPut.ignoreValue ? (before?.value ?? "") : requestPut.value;
      const lease = requestPut.ignoreLease ? (before?.lease ?? NO_LEASE) : requestPut.lease;
      this.#put(requestPut.key, value, lease, before);
      return { type: "put", before, asked: requestPut.prevKv };
    }
    if (requestDeleteRange !== null) {
      const { key, rangeEnd, prevKv } = requestDeleteRange;
      const before = [...this.#keys.values()].filter((kv) => isIn(kv.key, key, rangeEnd));
      before.sort((a, b) => order(a.key, b.key));
      for (const kv of before) this.#delete(kv.key);
      return { type: "delete", before, asked: prevKv };
    }
    if (requestTxn === null) return { type: "txn", succeeded: false, answers: [] };
    const succeeded = path.get(requestTxn) === true;
    const ops = succeeded ? requestTxn.success : requestTxn.failure;
    return { type: "txn", succeeded, answers: ops.map((inner) => this.#execute(inner, path)) };
  }

  #put(key: Bytes, value: Bytes, lease: LeaseId, before: KeyValue | null): void {
    const modRevision = this.#old.revision + 1;
    const createRevision = before?.createRevision ?? modRevision;
    const kv: KeyValue = { key, value, lease, modRevision, createRevision, version: (before?.version ?? 0) + 1 };
    this.#keys.set(key, kv);
    this.#events.push({ type: "PUT", kv, prevKv: before });
  }

  /** A watch reads prev_kv from the previous revision, even if the same transaction has put the key. */
  #delete(key: Bytes): void {
    this.#keys.delete(key);
    const kv: KeyValue = {
      key,
      modRevision: this.#old.revision + 1,
      createRevision: 0,
      version: 0,
      value: "",
      lease: NO_LEASE,
    };
    this.#events.push({ type: "DELETE", kv, prevKv: this.#old.keys.get(key) ?? null });
  }
}

function holds({ keys }: StoreState, compare: Compare): boolean {
  const found = [...keys.values()].filter(({ key }) => isIn(key, compare.key, compare.rangeEnd));
  if (found.length === 0) return compare.target !== "VALUE" && holdsFor(null, compare);
  return found.every((kv) => holdsFor(kv, compare));
}

/** A missing key compares as zero values. */
function holdsFor(kv: KeyValue | null, compare: Compare): boolean {
  switch (compare.target) {
    case "VERSION":
      return compares(kv?.version ?? 0, compare.version ?? 0, compare.result);
    case "CREATE":
      return compares(kv?.createRevision ?? 0, compare.createRevision ?? 0, compare.result);
    case "MOD":
      return compares(kv?.modRevision ?? 0, compare.modRevision ?? 0, compare.result);
    case "VALUE":
      return compares(kv?.value ?? "", compare.value ?? "", compare.result);
    case "LEASE":
      return compares(BigInt(kv?.lease ?? 0), BigInt(compare.lease ?? 0), compare.result);
    case "UNRECOGNIZED":
      return compares(0, 0, compare.result);
    default:
      return unreachable(compare.target);
  }
}

function compares<T extends number | string | bigint>(a: T, b: T, result: Compare["result"]): boolean {
  switch (result) {
    case "EQUAL":
      return a === b;
    case "NOT_EQUAL":
      return a !== b;
    case "GREATER":
      return a > b;
    case "LESS":
      return a < b;
    case "UNRECOGNIZED":
      return true;
    default:
      return unreachable(result);
  }
}

function extendHashChain(state: StoreState, what: string, value: number): StoreState {
  const [a, b] = state.chain;
  return { ...state, chain: [mixWord(mixString(a, what), value), mixWord(mixString(b ^ 0x5bd1e995, what), value)] };
}

// ── comparing responses ──

type Write = Extract<StoreInput, { readonly method: "KV/Put" | "KV/DeleteRange" | "KV/Txn" }>;

const NO_OP: RequestOp = { requestRange: null, requestPut: null, requestDeleteRange: null, requestTxn: null };
const NO_ANSWER: ResponseOp = { responseRange: null, responsePut: null, responseDeleteRange: null, responseTxn: null };

function asOp(input: Write): RequestOp {
  switch (input.method) {
    case "KV/Put":
      return { ...NO_OP, requestPut: input.body };
    case "KV/DeleteRange":
      return { ...NO_OP, requestDeleteRange: input.body };
    case "KV/Txn":
      return { ...NO_OP, requestTxn: input.body };
    default:
      return unreachable(input);
  }
}

function asAnswer(method: Write["method"], output: StoreOutput): ResponseOp {
  switch (method) {
    case "KV/Put":
      return { ...NO_ANSWER, responsePut: output as ResponseOf<"KV/Put"> };
    case "KV/DeleteRange":
      return { ...NO_ANSWER, responseDeleteRange: output as ResponseOf<"KV/DeleteRange"> };
    case "KV/Txn":
      return { ...NO_ANSWER, responseTxn: output as TxnResponse };
    default:
      return unreachable(method);
  }
}

function sameAnswer(actual: ResponseOp, expected: Answer): boolean {
  switch (expected.type) {
    case "range":
      return actual.responseRange !== null && sameRange(actual.responseRange, expected.range, expected.asked);
    case "put": {
      if (actual.responsePut === null) return false;
      const { prevKv } = actual.responsePut;
      return !expected.asked || sameKv(prevKv, expected.before);
    }
    case "delete": {
      if (actual.responseDeleteRange === null) return false;
      const { deleted, prevKvs } = actual.responseDeleteRange;
      return deleted === expected.before.length && (!expected.asked || sameKvs(prevKvs, expected.before));
    }
    case "txn": {
      const txn = actual.responseTxn;
      if (txn === null || txn.succeeded !== expected.succeeded || txn.responses.length !== expected.answers.length)
        return false;
      return expected.answers.every((answer, i) => sameAnswer(txn.responses[i] ?? NO_ANSWER, answer));
    }
    default:
      return unreachable(expected);
  }
}

/** Leases are ignored for keys_only, because releases differ in whether they return them. */
function sameRange(
  actual: Omit<RangeResponse, "header">,
  expected: Omit<RangeResponse, "header">,
  { keysOnly }: RangeRequest,
): boolean {
  const shown = (kv: KeyValue): KeyValue => (keysOnly ? { ...kv, lease: NO_LEASE } : kv);
  return (
    actual.count === expected.count &&
    actual.more === expected.more &&
    sameKvs(actual.kvs.map(shown), expected.kvs.map(shown))
  );
}

function sameKvs(a: readonly KeyValue[], b: readonly KeyValue[]): boolean {
  return a.length === b.length && a.every((kv, i) => sameKv(kv, b[i] ?? null));
}

export function sameKv(a: KeyValue | null, b: KeyValue | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.key === b.key &&
    a.value === b.value &&
    a.modRevision === b.modRevision &&
    a.createRevision === b.createRevision &&
    a.version === b.version &&
    a.lease === b.lease
  );
}

// ── serializable reads ──

/** A serializable read, served from one member's local state. */
export interface LocalRead {
  readonly client: string;
  readonly request: RangeRequest;
  readonly response: RangeResponse;
}

/**
 * Returns the serializable reads that do not match the store at their revision: the requested one, or else the one in
 * the response header. Reads at a revision that the history lacks are returned too.
 * @param last the final state of the history
 */
export function wrongLocalReads(last: StoreState, reads: readonly LocalRead[]): readonly LocalRead[] {
  const everything: StoreState = { ...last, compactRevision: -1 };
  return reads.filter((read) => {
    const at = revisionRead(read);
    const seen = at > 0 ? stateAt(everything, at) : null;
    return seen === null || !readMatches(read, seen);
  });
}

function revisionRead({ request, response }: LocalRead): number {
  return request.revision > 0 ? request.revision : (response.header?.revision ?? 0);
}

function readMatches({ request, response }: LocalRead, state: StoreState): boolean {
  return sameRange(response, rangeIn(state, request), request);
}
