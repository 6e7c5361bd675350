/** Summarizes a client's request before the simulation sees it, for call triggers and `onCall`. */
import { MalformedBytes } from "../base/bytes.ts";
import type { OutsideInput } from "../bus/commands/outside.ts";
import type { TraceEvent } from "../bus/events.ts";
import { type Bytes, toArray } from "../systems/etcd/core/api/bytes.ts";
import type { LeaseId } from "../systems/etcd/core/api/ids.ts";
import type * as m from "../systems/etcd/core/api/messages.ts";
import {
  type AnyMethod,
  isMethod,
  METHODS,
  PROBE_TOKEN,
  type RequestOf,
  withoutService,
} from "../systems/etcd/core/api/methods.ts";
import { namedLease } from "../systems/etcd/core/api/named-lease.ts";
import { decode } from "../systems/etcd/core/api/proto.ts";
import { keyText } from "../systems/etcd/key-text.ts";

/** `Call` in `bin/etcd.d.mts` documents these fields. */
export interface RequestSummary {
  readonly connection: number;
  readonly call: number;
  readonly method: string;
  readonly key: string | null;
  readonly isWrite: boolean;
  readonly ttl: number | null;
  /** `Call` leaves out these two. */
  readonly lease: LeaseId | null;
  readonly body: object;
}

/** A keep-alive changes neither a key nor a lease's stored state, and repeating it is harmless. */
const WRITES: ReadonlySet<AnyMethod> = new Set([
  "KV/Put",
  "KV/DeleteRange",
  "Lease/LeaseGrant",
  "Lease/LeaseRevoke",
  "Lock/Lock",
  "Lock/Unlock",
  "Election/Campaign",
  "Election/Proclaim",
  "Election/Resign",
] as const);

/** Whether requests of this method, given without its service, name a key or a lock. */
export function hasKey(method: string): boolean {
  return /^(?:Range|RangeStream|Put|DeleteRange|Txn|Watch|Lock|Unlock|Campaign|Proclaim|Leader|Observe|Resign)$/.test(
    method,
  );
}

export class RequestReader {
  /** The method of each open stream, by connection and call, because a stream's messages do not repeat it. */
  readonly #streams = new Map<number, Map<number, string>>();

  /** Must see every input, including those that are not read. */
  onInput(input: OutsideInput): void {
    if (input.do === "open") this.#streams.set(input.connection, new Map());
    else if (input.do === "close") this.#streams.delete(input.connection);
    else if (input.do === "call" && input.bytes === null)
      this.#streams.get(input.connection)?.set(input.call, input.method);
  }

  add(event: TraceEvent["event"]): void {
    if (event.type === "outside-closed") this.#streams.delete(event.connection);
    else if (event.type === "outside-cancelled") this.#streams.get(event.connection)?.delete(event.call);
    else if (event.type === "outside-heard" && event.frame.type !== "message")
      this.#streams.get(event.connection)?.delete(event.frame.call);
  }

  /** Returns null unless the input is a well-formed request of the client's own. Ending a watch is not one. */
  read(input: OutsideInput): RequestSummary | null {
    if (!("bytes" in input) || input.bytes === null) return null;
    if (input.do === "call" && input.token === PROBE_TOKEN) return null;
    const { connection, call } = input;
    const method = input.do === "call" ? input.method : (this.#streams.get(connection)?.get(call) ?? "");
    if (!isMethod(method)) return null;
    const body = bodyOf(method, input.bytes);
    if (body === null || (method === "Watch/Watch" && (body as m.WatchRequest).cancelRequest !== null)) return null;
    const key = keyOf(method, body);
    return {
      connection,
      call,
      method: withoutService(method),
      key: key === "" ? null : keyText(key),
      isWrite: method === "KV/Txn" ? writes(body as m.TxnRequest) : WRITES.has(method),
      ttl: method === "Lease/LeaseGrant" ? (body as m.LeaseGrantRequest).ttl : null,
      lease: namedLease(method, body),
      body,
    };
  }
}

function bodyOf(method: AnyMethod, bytes: Bytes): object | null {
  try {
    return decode(METHODS[method].request, toArray(bytes)) as object;
  } catch (error) {
    if (error instanceof MalformedBytes) return null;
    throw error;
  }
}

/** Returns "" if the request has no key. */
export function keyOf(
  method: AnyMethod,
  body: Partial<m.LeaderKey & m.WatchRequest & RequestOf<"Election/Resign">>,
): Bytes {
  if (method === "KV/Txn") return firstKeyOf(body as m.TxnRequest);
  if (!hasKey(withoutService(method))) return "";
  return body.key ?? body.name ?? body.createRequest?.key ?? body.leader?.name ?? "";
}

function firstKeyOf({ compare, success, failure }: m.TxnRequest): Bytes {
  const op = success[0] ?? failure[0];
  const first = compare[0] ?? op?.requestPut ?? op?.requestRange ?? op?.requestDeleteRange;
  return first?.key ?? (op?.requestTxn ? firstKeyOf(op.requestTxn) : "");
}

function writes({ success, failure }: m.TxnRequest): boolean {
  return [...success, ...failure].some(
    ({ requestPut, requestDeleteRange, requestTxn }) =>
      requestPut !== null || requestDeleteRange !== null || (requestTxn !== null && writes(requestTxn)),
  );
}
