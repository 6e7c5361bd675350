/** The facts about a replicated register. They come from the trace and the members' memory, and never from a fold. */
import type { Reason } from "../../../../../engine/raft/events.ts";
import type { ConfState } from "../../../../../engine/raft/types.ts";
import type { EntryShown } from "../../../../../engine/replica/events.ts";
import type { TraceEvent } from "../../../../../engine/bus/events.ts";
import { timingOf } from "../../../../../engine/systems/contract/config.ts";
import type { Sent } from "../raft-record.ts";
import { type TrueMember, Truth } from "../truth.ts";

export interface Peer extends TrueMember {
  readonly progress: readonly {
    readonly id: string;
    readonly match: number;
    readonly next: number;
    readonly state: string;
  }[];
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

/** A voter's answer to a candidate. */
export interface TrueAnswer {
  readonly voter: string;
  readonly candidate: string;
  readonly askedTerm: number;
  readonly pre: boolean;
  readonly type: string;
  readonly why?: Reason;
  /** For how long the voter had really not heard from its leader, and what had held it up in that time. */
  readonly silence: number;
  readonly stalls: readonly string[];
}

interface ReadsMemory {
  readonly reads: readonly (readonly [context: string, { readonly ticket: number }])[];
  readonly service: {
    readonly waiting: readonly Record<"ticket" | "connection" | "request", number>[];
    readonly clients: readonly (readonly [connection: number, client: string])[];
  };
}

export const nameOf = ({ changeLabel, label }: EntryShown): string => changeLabel ?? (label || "no-op");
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
  readonly requests: Request[] = [];
  readonly answers: TrueAnswer[] = [];
  /** When each member's last pause and last fsync ended, by `id paused` and `id disk`. */
  readonly #stalledUntil = new Map<string, number>();
  /** Whether a rule of Raft has been switched off. */
  hasBrokenRule = false;
  readonly values = new Map<string, string | null>();

  protected override add(traced: TraceEvent): void {
    const { event, process } = traced;
    super.add(traced);
    this.#addRequest(String(process), traced);
    this.#addAnswer(String(process), traced);
    if (event.type === "settings") this.hasBrokenRule = event.settings.broken.length > 0;
    if (event.type === "panicked") this.crashed.add(String(process));
    if ("summary" in event) this.values.set(String(process), event.summary);
  }

  get electionTimeout(): number {
    const { tick, electionTicks } = timingOf(this.run.spec.config);
    return tick * electionTicks;
  }

  #addAnswer(voter: string, { event, at }: TraceEvent): void {
    if (event.type === "resumed") this.#stalledUntil.set(`${voter} paused`, at);
    if (event.type === "sync-began" && this.slowDisks.has(voter)) this.#stalledUntil.set(`${voter} disk`, event.endsAt);
    if (event.type !== "vote-cast" && event.type !== "vote-refused" && event.type !== "vote-ignored") return;
    const heardAt = event.type === "vote-ignored" ? (this.heardAt.get(`${event.why.leader} ${voter}`) ?? 0) : at;
    const stalls = ["paused", "disk"].filter((by) => (this.#stalledUntil.get(`${voter} ${by}`) ?? -1) > heardAt);
    this.answers.push({ ...event, voter, silence: at - heardAt, stalls });
  }

  #addRequest(id: string, { event }: TraceEvent): void {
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
    const sent = event.type === "sent" ? this.sent.get(event.message) : undefined;
    if (sent === undefined) return;
    const { body } = sent;
    if (body.type === "request") amend(id, body.request, { sent });
    else if ("request" in body) amend(sent.to, body.request, { response: sent });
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
}
