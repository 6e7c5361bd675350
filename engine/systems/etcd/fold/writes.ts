/**
 * Finds the fate of each write of a simulated client. The client knows only whether it succeeded, so its call is joined
 * with the member's proposal, and that with the entry that the cluster applies.
 */
import type { ProcessId } from "../../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../../bus/events.ts";
import type { RequestKey } from "../../../replica/events.ts";
import type { EndedWrite } from "../../../trace/cost.ts";
import type { WriteLog, WriteTracker } from "../../contract/fold.ts";
import { CODES } from "../core/api/errors.ts";
import type { ClientFrame } from "../core/api/methods.ts";
import type { CallId } from "../core/events.ts";
import { callId } from "../core/member/core.ts";
import { targetOf } from "./requests.ts";

type EventOf<Type extends AnyEvent["type"]> = Extract<AnyEvent, { type: Type }>;
type OpenWrite = Pick<EndedWrite, "id" | "client" | "member" | "askedAt"> & { readonly isApplied: boolean };

/** Each map has its oldest item first. A write is known by its id. */
interface State {
  /** The writes whose clients still wait, by client and call number. */
  readonly open: Map<string, OpenWrite>;
  /** The attempts that no member has proposed or answered yet. */
  readonly sent: Map<CallId, Attempt>;
  /** The proposals that no member has applied yet. */
  readonly proposed: Map<RequestKey, Attempt>;
  /** The failed writes that were sent, and may therefore still be applied. */
  readonly failed: Set<number>;
}

interface Attempt {
  readonly write: number;
  readonly ticket: string;
}

/** Nothing reports that a write will never be applied. The steady writer starts this many in a quarter of an hour. */
const FOLLOWED_MAX = 9_000;

/** A healthy cluster gives these answers too. */
const REFUSALS: readonly number[] = [
  CODES.InvalidArgument,
  CODES.NotFound,
  CODES.PermissionDenied,
  CODES.FailedPrecondition,
  CODES.OutOfRange,
  CODES.Unauthenticated,
];

const isWrite = (method: string, body: object): boolean =>
  method === "Lease/LeaseGrant" || method === "Lease/LeaseRevoke" || targetOf(method, body) !== undefined;

export class EtcdWrites implements WriteTracker {
  readonly #log: WriteLog;
  readonly #state: State;
  /** The last call that a client transmitted. Its `call-sent` follows at once, so a checkpoint leaves it out. */
  #transmitted: EventOf<"sent">["segment"] = null;

  constructor(log: WriteLog, saved: unknown) {
    this.#log = log;
    this.#state = copyOf((saved as State | null) ?? {});
  }

  state(): State {
    return copyOf(this.#state);
  }

  add(traced: TraceEvent): void {
    const { event, process } = traced;
    if (process === null) return;
    switch (event.type) {
      case "sent":
        this.#transmitted = event.segment;
        return;
      case "call-asked":
        return this.#onAsk(traced, process, event);
      case "call-sent":
        return this.#onSend(process, event);
      case "call-answered":
      case "call-failed":
        return this.#onEnd(traced, process, event);
      case "etcd-proposed":
        return this.#onPropose(event);
      case "etcd-answered":
        return void this.#state.sent.delete(event.call);
      case "etcd-applied":
        return this.#onApply(event);
      default:
    }
  }

  #onAsk({ id, at }: TraceEvent, client: ProcessId, { call, method, body }: EventOf<"call-asked">): void {
    const { open } = this.#state;
    // Call numbers start again with each incarnation and each etcdctl command.
    open.delete(ticketOf(client, call));
    if (!isWrite(method, body)) return;
    limit(open.set(ticketOf(client, call), { id, client, member: null, askedAt: at, isApplied: false }));
  }

  #onSend(client: ProcessId, { call, member, wire, method }: EventOf<"call-sent">): void {
    const { open, sent } = this.#state;
    const [ticket, segment] = [ticketOf(client, call), this.#transmitted];
    const write = open.get(ticket);
    if (write === undefined || segment?.part !== "data") return;
    const frame = segment.data as ClientFrame;
    if (frame.type !== "call" || frame.method !== method) return;
    open.set(ticket, { ...write, member });
    limit(sent.set(callId(segment.connection, wire), { write: write.id, ticket }));
  }

  #onPropose({ call, key }: EventOf<"etcd-proposed">): void {
    const { sent, proposed } = this.#state;
    const attempt = sent.get(call);
    if (attempt === undefined) return;
    sent.delete(call);
    limit(proposed.set(key, attempt));
  }

  #onApply({ key, changes, granted, ended }: EventOf<"etcd-applied">): void {
    const { open, proposed, failed } = this.#state;
    const attempt = proposed.get(key);
    if (attempt === undefined) return;
    proposed.delete(key);
    // The store may refuse an entry, such as a put under a lease that has expired.
    if (changes.length === 0 && granted === null && ended === null) return;
    const write = open.get(attempt.ticket);
    if (write?.id === attempt.write) open.set(attempt.ticket, { ...write, isApplied: true });
    else if (failed.delete(attempt.write)) this.#log.markApplied(attempt.write);
  }

  #onEnd({ at }: TraceEvent, process: ProcessId, event: EventOf<"call-answered" | "call-failed">): void {
    const { open, failed } = this.#state;
    const ticket = ticketOf(process, event.call);
    const write = open.get(ticket);
    if (write === undefined) return;
    open.delete(ticket);
    const { id, client, member, askedAt, isApplied } = write;
    if (event.type === "call-answered") return this.#log.add({ id, client, member, askedAt, at, fate: "succeeded" });
    const fate = isApplied ? "failed-but-applied" : "failed";
    const isRefused = REFUSALS.includes(event.error.code);
    this.#log.add({
      id,
      client,
      member,
      askedAt,
      at,
      fate,
      error: event.error.message,
      ...(isRefused && { isRefused }),
    });
    if (!isApplied && member !== null) limit(failed.add(id));
  }
}

const ticketOf = (client: ProcessId, call: number): string => `${client} ${call}`;

function limit<Key>(items: Map<Key, unknown> | Set<Key>): void {
  if (items.size > FOLLOWED_MAX) items.delete(items.keys().next().value as Key);
}

function copyOf({ open, sent, proposed, failed }: Partial<State>): State {
  return { open: new Map(open), sent: new Map(sent), proposed: new Map(proposed), failed: new Set(failed) };
}
