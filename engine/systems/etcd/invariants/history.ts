/**
 * Collects the workload clients' history from the trace, and checks its linearizability, serializable reads and
 * watches.
 */
import {
  checkLinearizable,
  type HistoryOperation,
  type LinearizabilityResult,
} from "../../../invariants/linearizability.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import type { RangeRequest, RangeResponse, WatchCreateRequest } from "../core/api/messages.ts";
import {
  ETCD_MODEL,
  type LocalRead,
  modelWith,
  type StoreInput,
  type StoreOutput,
  type StoreState,
  wrongLocalReads,
} from "./model.ts";
import { type WatchResponseSeen, type WatchSeen, type WatchViolation, watchViolations } from "./watch-guarantees.ts";

export interface HistoryVerdict {
  readonly operations: number;
  /** The number of operations whose outcome is unknown. */
  readonly unknown: number;
  readonly localReads: number;
  readonly watchResponses: number;
  readonly store: LinearizabilityResult<StoreState, StoreInput, StoreOutput>;
  /** Also empty if no linearization was found to check the reads against. */
  readonly wrongLocalReads: readonly LocalRead[];
  readonly watchViolations: readonly WatchViolation[];
}

interface Called {
  readonly input: StoreInput;
  readonly call: number;
}

interface WatchAsked {
  readonly request: WatchCreateRequest;
  taken: number;
  readonly responses: WatchResponseSeen[];
}

export class EtcdHistory {
  readonly #operations: HistoryOperation<StoreInput, StoreOutput>[] = [];
  readonly #localReads: LocalRead[] = [];
  readonly #open = new Map<string, Called>();
  readonly #watches = new Map<string, WatchAsked>();

  #count = 0;

  /** The number of operations answered so far. */
  get answered(): number {
    return this.#count;
  }

  add({ process, incarnation, at, event }: TraceEvent): void {
    if (process === null) return;
    const client = `${process}/${incarnation}`;
    switch (event.type) {
      case "operation-called":
        this.#open.set(client, { input: { method: event.method, body: event.body } as StoreInput, call: at });
        return;
      case "operation-answered":
        return this.#onResponse(client, at, event.body as StoreOutput);
      case "operation-failed":
        return this.#onFailure(client, event.unknown);
      case "watch-asked":
        this.#watches.set(`${client}/${event.watch}`, { request: event.request, taken: 0, responses: [] });
        return;
      case "watch-taken": {
        const watch = this.#watches.get(`${client}/${event.watch}`);
        if (watch !== undefined) watch.taken = event.revision;
        return;
      }
      case "watch-response":
        this.#watches.get(`${client}/${event.watch}`)?.responses.push(event);
        return;
      default:
        return;
    }
  }

  check(): HistoryVerdict {
    const operations = [...this.#operations];
    // Operations that were still pending when the run or the client ended.
    for (const [client, { input, call }] of this.#open)
      operations.push({ client, input, output: null, call, return: null });
    const watches = [...this.#watches].map(([client, watch]) => toWatchSeen(client, watch));
    const unknown = operations.filter(({ output }) => output === null).length;
    const history = operations.filter(isInformative);
    let judged = this.#checkWith(checkLinearizable(ETCD_MODEL, history), watches);
    if (unknown > 0 && (judged.watchViolations.length > 0 || judged.wrongLocalReads.length > 0)) {
      // Several linearizations may explain the responses. Accept any that also agrees with the watches and local reads.
      const watched = watches.flatMap(({ responses }) => responses.flatMap(({ events }) => events));
      const model = modelWith(watched, this.#localReads);
      const other = this.#checkWith(checkLinearizable(model, history), watches);
      const clears = other.watchViolations.length === 0 && other.wrongLocalReads.length === 0;
      if (other.store.result === "undecided" || (other.store.result === "linearizable" && clears)) judged = other;
    }
    return {
      ...judged,
      operations: operations.length,
      unknown,
      localReads: this.#localReads.length,
      watchResponses: watches.reduce((sum, { responses }) => sum + responses.length, 0),
    };
  }

  #checkWith(
    store: HistoryVerdict["store"],
    watches: readonly WatchSeen[],
  ): Pick<HistoryVerdict, "store" | "wrongLocalReads" | "watchViolations"> {
    if (store.result !== "linearizable") return { store, wrongLocalReads: [], watchViolations: [] };
    return {
      store,
      wrongLocalReads: wrongLocalReads(store.state, this.#localReads),
      watchViolations: watchViolations(store.state, watches),
    };
  }

  #onResponse(client: string, at: number, output: StoreOutput): void {
    const called = this.#open.get(client);
    if (called === undefined) return;
    this.#open.delete(client);
    this.#count += 1;
    const { input, call } = called;
    if (input.method === "KV/Range" && input.body.serializable) {
      const request: RangeRequest = input.body;
      this.#localReads.push({ client, request, response: output as RangeResponse });
    } else this.#operations.push({ client, input, output, call, return: at });
  }

  #onFailure(client: string, unknown: boolean): void {
    const called = this.#open.get(client);
    if (called === undefined) return;
    this.#open.delete(client);
    const { input, call } = called;
    if (unknown) this.#operations.push({ client, input, output: null, call, return: null });
  }
}

/** A read without a response constrains nothing. */
function isInformative({ input, output }: HistoryOperation<StoreInput, StoreOutput>): boolean {
  return output !== null || input.method !== "KV/Range";
}

function toWatchSeen(client: string, { request, taken, responses }: WatchAsked): WatchSeen {
  const from = request.startRevision > 0 ? request.startRevision : taken === 0 ? 0 : taken + 1;
  return { client, request, from, responses };
}
