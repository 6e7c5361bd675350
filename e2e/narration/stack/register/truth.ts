/** The facts about a replicated register. They come from the trace and the members' memory, and never from a fold. */
import type { ConfState, EntryId, Message } from "../../../../engine/raft/types.ts";
import type { EntryShown } from "../../../../engine/replica/events.ts";
import type { RegisterMessage, Response } from "../../../../engine/replica/protocol.ts";
import type { TraceEvent } from "../../../../engine/sim/events.ts";
import { type TrueMember, Truth } from "../truth.ts";

export interface Peer extends TrueMember {
  readonly progress: readonly {
    readonly id: string;
    readonly match: number;
    readonly next: number;
    readonly state: string;
  }[];
}

export interface Sent {
  readonly from: string;
  readonly to: string;
  readonly at: number;
  readonly body: Message | RegisterMessage | Response;
  releasedAt?: number;
  deliveredAt?: number;
}

export interface Request {
  readonly client: string;
  readonly number: number;
  /** Null for a read. */
  readonly value: string | null;
  readonly isSerializable: boolean;
  outcome: string;
  /** The client may believe that it has sent a request on a connection that is already dead. */
  sentTo?: string;
  sent?: Sent;
  response?: Sent;
  key?: string;
  got?: string | null;
  /** The contexts of a read's ReadIndex rounds. A retry abandons the earlier ones. */
  readonly rounds: Set<string>;
}

interface ReadsMemory {
  readonly reads: readonly (readonly [context: string, { readonly ticket: number }])[];
  readonly service: {
    readonly waiting: readonly Record<"ticket" | "connection" | "request", number>[];
    readonly clients: readonly (readonly [connection: number, client: string])[];
  };
}

export const nameOf = ({ changeLabel, label }: EntryShown): string => changeLabel ?? (label || "no-op");
/** The leg of a message that was held gets another start, so that its token goes on from where it stopped. */
export const leavesAt = ({ at, releasedAt }: Sent, start: number): boolean =>
  releasedAt === undefined ? start === at : start <= releasedAt;
export const lastIndexOf = ({ log, commit }: TrueMember): number => log.at(-1)?.index ?? commit;
export const votersOf = ({ voters, votersOutgoing }: ConfState): string[] => [
  ...new Set([...voters, ...votersOutgoing]),
];
export const isMajority = ({ voters, votersOutgoing }: ConfState, counts: (id: string) => boolean): boolean =>
  [voters, votersOutgoing].every(
    (half, i) => (i > 0 && half.length === 0) || 2 * half.filter(counts).length > half.length,
  );

export class RegisterTruth extends Truth {
  declare members: readonly Peer[];
  readonly sent = new Map<number, Sent>();
  readonly requests: Request[] = [];
  /** Every entry that any log has had. */
  readonly entries: EntryShown[] = [];
  /** These lists are by log index. A log keeps its compacted entries, and outlasts a crash. */
  readonly logs = new Map<string, (EntryShown | undefined)[]>();
  readonly committed: (EntryShown | undefined)[] = [];
  /** The first entry that each member's last truncation removed. */
  readonly overwritten = new Map<string, EntryShown | undefined>();
  readonly values = new Map<string, string | null>();
  readonly traced: TraceEvent[] = [];

  protected override add(traced: TraceEvent): void {
    const { event, process } = traced;
    super.add(traced);
    this.#addLog(String(process), traced);
    this.#addRequest(String(process), traced);
    if (event.type === "panicked") this.crashed.add(String(process));
    if ("summary" in event) this.values.set(String(process), event.summary);
    if (/^(?:role|read-index|conf)-/.test(event.type)) this.traced.push({ ...traced });
  }

  #addLog(id: string, { event }: TraceEvent): void {
    if (event.type === "wiped") this.logs.set(id, []);
    if (event.type === "recovered" || event.type === "snapshot-restored")
      this.logs.set(id, this.committed.slice(0, event.snapshot.index + 1));
    const log = this.logs.get(id) ?? [];
    if (event.type === "entries-truncated") this.overwritten.set(id, log.splice(event.from)[0]);
    if (event.type === "commit-advanced") for (let i = 1; i <= event.to; i++) this.committed[i] ??= log[i];
    if (event.type !== "recovered" && event.type !== "entries-shown") return;
    for (const entry of event.entries) {
      if (this.entry(entry) === undefined) this.entries.push(entry);
      log[entry.index] = this.entry(entry);
    }
    this.logs.set(id, log);
  }

  #addRequest(id: string, { event, at }: TraceEvent): void {
    const amend = (client: string, number: unknown, change: Partial<Request>): object =>
      Object.assign(this.requests.findLast((one) => one.client === client && one.number === number) ?? {}, change);
    if (event.type === "write-asked" || event.type === "read-asked") {
      const value = "value" in event ? event.value : null;
      const isSerializable = "serializable" in event && event.serializable;
      this.requests.push({
        client: id,
        number: event.request,
        value,
        isSerializable,
        outcome: "pending",
        rounds: new Set(),
      });
    }
    const outcome = /^(?:write|read)-(done|refused|unknown)$/.exec(event.type)?.[1];
    if (outcome !== undefined && "request" in event) amend(id, event.request, { outcome });
    if (event.type === "read-done") amend(id, event.request, { got: event.value });
    if (event.type === "request-received") amend(event.client, event.request, { key: event.key });
    if (event.type === "crashed")
      for (const one of this.requests) if (one.client === id && one.outcome === "pending") one.outcome = "unknown";
    if (event.type === "request-sent") amend(id, event.request, { sentTo: event.member });
    if (event.type === "released") Object.assign(this.sent.get(event.message) ?? {}, { releasedAt: at });
    if (event.type === "delivered") Object.assign(this.sent.get(event.message) ?? {}, { deliveredAt: at });
    if (event.type !== "sent" || (event.segment !== null && event.segment.part !== "data")) return;
    const body = (event.segment?.data ?? event.body) as Sent["body"];
    const sent = { from: id, to: event.to, at, body };
    this.sent.set(event.message, sent);
    if (body.type === "request") amend(id, body.request, { sent });
    else if ("request" in body) amend(event.to, body.request, { response: sent });
  }

  protected override onMemory(memory: unknown): void {
    const { reads, service } = memory as ReadsMemory;
    for (const [context, { ticket }] of reads) {
      const { connection, request } = service.waiting.find((one) => one.ticket === ticket) ?? {};
      const client = service.clients.find(([one]) => one === connection)?.[1];
      this.requests.findLast((one) => one.client === client && one.number === request)?.rounds.add(context);
    }
  }

  protected override storeOf(): Pick<TrueMember, "history" | "expiries"> {
    return { history: [], expiries: new Map() };
  }

  override member(id: string | undefined): Peer | undefined {
    return this.members.find((member) => member.id === id);
  }

  override reachesQuorum(id: string, termMax = Infinity, conf = this.member(id)?.conf): boolean {
    const reached = this.running.filter((one) => one.term <= termMax && this.isLinked(id, one.id));
    return conf !== undefined && isMajority(conf, (voter) => reached.some((one) => one.id === voter));
  }

  get running(): Peer[] {
    return this.members.filter(({ isPaused }) => !isPaused);
  }

  /** Members apply a membership change at different times, so a sentence may describe the configuration of any. */
  get confs(): ConfState[] {
    const past = this.traced.flatMap(({ event }) => (event.type === "conf-switched" ? event.conf : []));
    return this.members.some(({ conf }) => conf.voters.length > 0) ? this.members.map(({ conf }) => conf) : past;
  }

  /** The leader with the highest term, whether or not it has a quorum. */
  get newestLeader(): Peer | undefined {
    return this.members.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
  }

  entry({ index, term }: EntryId): EntryShown | undefined {
    return this.entries.find((one) => one.index === index && one.term === term);
  }

  isCommitted(entry: EntryId | undefined): boolean {
    return entry !== undefined && this.committed[entry.index]?.term === entry.term;
  }

  messages(test: (sent: Sent) => boolean): Sent[] {
    return [...this.sent.values()].filter(test);
  }
}
