/** The facts that the whole stack's words are checked against. They are read from the members' memory, not the fold. */
import { memoized } from "../../../../app/shared/memoized.ts";
import { clientName, type ProcessId } from "../../../../engine/index.ts";
import type { ConfState } from "../../../../engine/raft/types.ts";
import { envelopeOf, requestKey } from "../../../../engine/replica/envelope.ts";
import type { EntryShown } from "../../../../engine/replica/events.ts";
import type { Run } from "../../../../engine/run/run.ts";
import type { TraceEvent } from "../../../../engine/bus/events.ts";
import type { LinkCondition } from "../../../../engine/bus/network.ts";
import type { Simulator } from "../../../../engine/bus/simulator.ts";
import type { InternalRaftRequest, TxnRequest } from "../../../../engine/systems/etcd/core/api/messages.ts";
import type { ClientFrame } from "../../../../engine/systems/etcd/core/api/methods.ts";
import { callId } from "../../../../engine/systems/etcd/core/member/core.ts";
import { callLabel, readRequest } from "../../../../engine/systems/etcd/core/member/requests.ts";
import type { MvccChange } from "../../../../engine/systems/etcd/core/mvcc/history.ts";
import { CostRecord } from "./incidents/cost-record.ts";
import { FaultRecord } from "./incidents/fault-record.ts";
import { RaftRecord } from "./raft-record.ts";

export type LogEntry = Parameters<typeof envelopeOf>[0];

interface SharedList<Item> {
  readonly appendOnly: readonly Item[];
  readonly length: number;
}

interface Memory {
  readonly awaited?: number;
  readonly peer: {
    readonly conf: ConfState;
    readonly role: string;
    readonly term: number;
    readonly vote: string | null;
    readonly votes: readonly (readonly [string, boolean])[];
    readonly progress: readonly { readonly id: string; readonly match: number }[];
    readonly log: {
      readonly entries: SharedList<LogEntry>;
      readonly commit: number;
      readonly applied: number;
      readonly unstableFrom: number;
    };
  };
  readonly service: {
    readonly state: {
      readonly mvcc: { readonly history: SharedList<MvccChange> };
      readonly lessor: { readonly counting: { readonly expiresAt: readonly (readonly [string, number])[] } | null };
    };
  };
}

export interface TrueMember extends Pick<Memory["peer"], "conf" | "role" | "term" | "vote" | "votes" | "progress"> {
  readonly id: ProcessId;
  readonly isPaused: boolean;
  /** Its Raft loop is blocked by an fsync. */
  readonly waitsForDisk: boolean;
  readonly commit: number;
  readonly applied: number;
  readonly durable: number;
  readonly log: readonly LogEntry[];
  readonly history: readonly MvccChange[];
  /** Oldest first. */
  readonly keys: readonly MvccChange["kv"][];
  readonly expiries: ReadonlyMap<string, number>;
}

/** A client's request. `key` names its log entry, once a member has proposed one. */
export interface TrueCall {
  readonly who: string;
  readonly member: string;
  readonly label: string;
  key?: string;
  isAnswered?: boolean;
  answeredAt?: number;
  isConfirmed?: boolean;
  error?: string | undefined;
}

export type Applied = TraceEvent["event"] & { readonly type: "etcd-applied" };

type Key = MvccChange["kv"];

/** The keys that a history leaves, oldest first. */
export function keysAfter(history: readonly MvccChange[]): Key[] {
  const latest = [...new Map(history.map((change) => [change.kv.key, change])).values()];
  return latest
    .flatMap(({ tombstone, kv }) => (tombstone ? [] : kv))
    .sort((a, b) => a.createRevision - b.createRevision);
}

const requestIn = memoized(({ command }: ReturnType<typeof envelopeOf>) => readRequest(command.bytes));

export const isAsking = (state: string | undefined): boolean => state === "acquiring" || state === "waiting";

const itemsOf = <Item>({ appendOnly, length }: SharedList<Item>): Item[] => appendOnly.slice(0, length);

export class Truth extends RaftRecord {
  at = 0;
  /** A crashed member has no memory, and is left out. */
  members: readonly TrueMember[] = [];
  /** The simulator's links, and when each process's last fsync ends. */
  links: readonly LinkCondition[] = [];
  syncEnds: ReadonlyMap<string, number> = new Map();
  /** A member forgets which entry made a revision and which client asked, so these are noted as it reports them. */
  readonly applied = new Map<string, Applied>();
  /** By etcd's lease id, or by the identity in a Kubernetes Lease. */
  readonly leaseOwners = new Map<string, string | undefined>();
  readonly slowDisks = new Set<string>();
  /** The member that each client sent its latest call to. */
  readonly called = new Map<string, string>();
  readonly calls = new Map<string, TrueCall>();
  /** The line that a terminal read last. Its exit code is null while it runs, and 1 if the shell never starts it. */
  command: { readonly who: string; readonly text: string; code: number | null } | null = null;
  /** The revisions that each client's watches were sent. */
  readonly told = new Map<string, Set<number>>();
  /** The clients that think they hold the lock, and when each number of them last ended. */
  readonly believers = new Set<string>();
  readonly crowds = new Map<number, number>();
  /** When each member was last without an entry that was committed. */
  readonly behindAt = new Map<string, number>();
  /** When each client last began to ask for the lock, and when any client last began to believe that it has it. */
  readonly askedAt = new Map<string, number>();
  readonly believedAt = new Map<string, number>();
  /** When each member last crashed. */
  readonly crashedAt = new Map<string, number>();
  readonly crashed = new Set<string>();
  readonly paused = new Set<string>();
  /** The key that each client calls its own, and the one that it waits for. */
  readonly identities = new Map<string, string | null>();
  readonly watched = new Map<string, string | null>();
  /** The counter's accepted writes. */
  readonly writes: { readonly who: string; readonly value: number; readonly at: number }[] = [];
  /** The leases that a leader has found to be expired. */
  readonly expired = new Set<string>();
  /** When each client gave up its present attempt, whom it had asked last, and whether its own deadline had passed. */
  readonly gaveUpAt = new Map<string, number>();
  readonly askedBeforeGivingUp = new Map<string, string | undefined>();
  readonly wasLate = new Set<string>();
  /** The last write that fencing refused. */
  refusal: { readonly who: string; readonly token: string; readonly greatest: string; readonly at: number } | undefined;
  /** The state that each program last reported. */
  readonly states = new Map<string, string>();
  /** When each entry was first applied, by its request. */
  readonly appliedAt = new Map<string, number>();
  /** Whether the resource is set to refuse old tokens. */
  isFenced: boolean;
  /** The token of the resource's last write. Undefined before the first. */
  lastToken: string | null | undefined;
  readonly faults: FaultRecord;
  readonly costs: CostRecord;
  readonly #deadlines = new Map<string, number>();
  readonly #watchers = new Map<string, string>();
  readonly #askers = new Map<string, string | undefined>();
  readonly #cuts = new Set<string>();
  protected readonly run: Run;
  #commit = 0;

  constructor(run: Run) {
    super();
    this.run = run;
    this.faults = new FaultRecord(run.spec.config);
    this.costs = new CostRecord(this.faults);
    this.isFenced = run.spec.config.lab?.fenced === true;
    run.listener = (traced) => this.add(traced);
  }

  /** Whether the client got this lease before its present attempt. */
  isOldLease(who: string, lease: string): boolean {
    const grant = [...this.applied.values()].find(({ granted }) => granted?.lease === lease);
    return grant !== undefined && !this.isOfAttempt(who, this.appliedAt.get(grant.key));
  }

  /** Whether a lease that the client got in its present attempt has expired. */
  hasExpired(who: string): boolean {
    return [...this.expired].some((lease) => this.leaseOwners.get(lease) === who && !this.isOldLease(who, lease));
  }

  /** Whether the store has ever had this key. */
  hasHad(key: string): boolean {
    return this.history.some(({ kv }) => kv.key === key);
  }

  /** Whether something happened during the client's present attempt. */
  isOfAttempt(who: string, at: number | undefined): boolean {
    return at !== undefined && at >= (this.askedAt.get(who) ?? 0);
  }

  isRecent(at: number | undefined, span: number): boolean {
    return at !== undefined && this.at - at <= span;
  }

  /** The client whose request an entry has, if that is known. */
  clientOf(entry: EntryShown): string | undefined {
    return this.askerOf(entry.request ?? "");
  }

  /** Forgets all that belongs to the client's last attempt. */
  protected onAttempt(who: string): void {
    this.#deadlines.delete(who);
    this.gaveUpAt.delete(who);
    this.wasLate.delete(who);
  }

  protected override add(traced: TraceEvent): void {
    super.add(traced);
    this.faults.add(traced);
    this.costs.add(traced);
    this.#addFault(traced);
    this.#addProgram(traced);
    this.#addRequest(traced);
  }

  #addFault({ event, process, at }: TraceEvent): void {
    const who = /^c\d/.test(String(process)) ? clientName(String(process)) : String(process);
    if (event.type === "cut") for (const { from, to } of event.links) this.#cuts.add(`${from} ${to}`);
    if (event.type === "mended") for (const { from, to } of event.links) this.#cuts.delete(`${from} ${to}`);
    if (event.type === "disk") this.slowDisks[event.quality.fsyncMax > 100_000 ? "add" : "delete"](String(process));
    if (event.type === "paused") this.paused.add(who);
    if (event.type === "resumed" || event.type === "crashed") this.paused.delete(who);
    if (event.type === "entries-shown" && event.entries.some(({ index }) => index <= this.#commit))
      this.behindAt.set(String(process), at);
    if (event.type === "commit-advanced") this.#commit = Math.max(this.#commit, event.to);
    if (event.type === "booted") this.crashed.delete(who);
    if (event.type !== "crashed") return;
    this.crashed.add(who);
    this.crashedAt.set(who, at);
    this.crowds.set(this.believers.size, at);
    this.believers.delete(who);
    this.states.delete(who);
    this.identities.delete(who);
  }

  #addProgram({ event, process, at }: TraceEvent): void {
    const who = clientName(String(process));
    if (event.type === "resource-fence") this.isFenced = event.on;
    if (event.type === "resource-wrote") this.lastToken = event.token;
    if (event.type === "resource-refused") this.refusal = { ...event, who: clientName(event.client), at };
    if (event.type === "resource-wrote")
      this.writes.push({ who: clientName(event.client), value: Number(event.value), at });
    if (event.type === "own-deadline" && event.endsIn !== null) this.#deadlines.set(who, at + event.endsIn);
    if (event.type === "lock-watches") this.watched.set(who, event.identity);
    if (event.type === "lock-identity") {
      this.leaseOwners.set(event.identity ?? "", who);
      this.identities.set(who, event.identity);
    }
    if (event.type === "lock-believes") {
      this.crowds.set(this.believers.size, at);
      this.believers[event.holds ? "add" : "delete"](who);
      if (event.holds) this.believedAt.set(who, at);
    }
    if (event.type !== "program-state") return;
    const [was, is] = [this.states.get(who), event.state].map((state) => state === "not-started" || isAsking(state));
    if (is && !was) {
      this.askedAt.set(who, at);
      this.onAttempt(who);
    }
    this.states.set(who, event.state);
    if (event.state !== "gave-up") return;
    this.gaveUpAt.set(who, at);
    this.askedBeforeGivingUp.set(who, this.called.get(who));
    this.wasLate[(this.#deadlines.get(who) ?? Infinity) <= at ? "add" : "delete"](who);
  }

  #addRequest({ event, process, at }: TraceEvent): void {
    const call = "call" in event ? this.calls.get(String(event.call)) : undefined;
    if (event.type === "sent") this.#addCall(clientName(String(process)), event);
    if (event.type === "console-read" && event.by === "prompt")
      this.command = { who: clientName(String(process)), text: event.text.split("\n")[0]!, code: 1 };
    const command = this.command?.who === clientName(String(process)) ? this.command : null;
    if (command && event.type === "console-started") command.code = null;
    if (command && event.type === "console-exit") command.code = event.code;
    if (event.type === "etcd-lease-expired") this.expired.add(event.lease);
    // Kubernetes's API server asks on behalf of a client that etcd does not know.
    if (event.type === "etcd-received" && event.client !== process)
      this.#askers.set(event.call, clientName(event.client));
    if (event.type === "etcd-proposed") this.#askers.set(event.key, this.#askers.get(event.call));
    if (event.type === "etcd-proposed" && call) call.key = event.key;
    if (event.type === "etcd-read-confirmed" && call) call.isConfirmed = true;
    if (event.type === "etcd-answered" && call)
      Object.assign(call, { isAnswered: true, answeredAt: at, error: event.error?.message });
    if (event.type === "etcd-watch-created") this.#watchers.set(event.watch, clientName(event.client));
    if (event.type === "etcd-watch-told") {
      const who = this.#watchers.get(event.watch) ?? "";
      this.told.set(who, new Set([...(this.told.get(who) ?? []), ...event.events.map(({ revision }) => revision)]));
    }
    if (event.type !== "etcd-applied" || this.applied.has(event.key)) return;
    this.applied.set(event.key, event);
    this.appliedAt.set(event.key, at);
    if (event.granted !== null) this.leaseOwners.set(event.granted.lease, this.#askers.get(event.key));
  }

  #addCall(who: string, { segment, to }: TraceEvent["event"] & { readonly type: "sent" }): void {
    if (segment?.part !== "data") return;
    const frame = segment.data as ClientFrame | { readonly type: "http-request" };
    if (frame.type === "call" || frame.type === "http-request") this.called.set(who, to);
    if (frame.type !== "call") return;
    const label = callLabel(frame.method, frame.body);
    this.calls.set(callId(segment.connection, frame.call), { who, member: to, label });
  }

  askerOf(key: string): string | undefined {
    return this.#askers.get(key);
  }

  /** Every change that any member has applied. It outlasts the members' memory. */
  get history(): MvccChange[] {
    return [...this.applied.values()].flatMap(({ changes }) => changes);
  }

  historyUntil(at: number): MvccChange[] {
    return [...this.applied.values()].flatMap(({ key, changes }) => (this.appliedAt.get(key)! <= at ? changes : []));
  }

  /** The client's transactions that were applied during its present attempt, and changed nothing. */
  failedTransactionsOf(who: string): (Applied & { readonly txn: TxnRequest })[] {
    const entries = this.members
      .flatMap(({ log }) => log)
      .filter(({ data, type }) => type === "normal" && data.length > 0);
    return entries.flatMap((entry) => {
      const { request, asker, applied } = this.meaningOf(entry);
      const isCurrent = asker === who && this.isOfAttempt(who, this.appliedAt.get(applied?.key ?? ""));
      return request.txn !== null && isCurrent && applied?.changes.length === 0 ? { ...applied, txn: request.txn } : [];
    });
  }

  protected readSimulator(sim: Simulator): void {
    this.at = sim.now;
    this.links = [...this.run.links()];
    this.syncEnds = new Map(sim.state().processes.map(({ id, syncEndsAt }) => [id, syncEndsAt]));
  }

  async read(): Promise<void> {
    const { sim, inline } = await this.run.lookahead();
    this.readSimulator(sim);
    this.members = sim.living().flatMap(({ id }): TrueMember[] => {
      if (!/^n\d$/.test(id)) return [];
      const saved = inline.get(id).checkpoint() as Memory & { member?: Memory };
      const { peer, service } = saved.member ?? saved;
      const { history, expiries } = this.storeOf(service);
      this.onMemory?.(saved);
      return [
        {
          ...peer,
          id,
          waitsForDisk: Boolean((saved.member ?? saved).awaited),
          isPaused: sim.stateOf(id) === "paused",
          commit: peer.log.commit,
          applied: peer.log.applied,
          durable: peer.log.unstableFrom - 1,
          log: itemsOf(peer.log.entries),
          history,
          keys: keysAfter(history),
          expiries,
        },
      ];
    });
    for (const { id, durable, log } of this.members) {
      const own = log.find(({ index }) => index === this.#commit);
      if (durable < this.#commit || (own !== undefined && !this.isCommitted(own))) this.behindAt.set(id, this.at);
    }
  }

  /** Gets all that a member has in memory, whenever the members are read. */
  protected onMemory?(memory: unknown): void;

  protected storeOf({ state }: Memory["service"]): Pick<TrueMember, "history" | "expiries"> {
    return { history: itemsOf(state.mvcc.history), expiries: new Map(state.lessor.counting?.expiresAt) };
  }

  member(id: string | undefined): TrueMember | undefined {
    return this.members.find((member) => member.id === id);
  }

  isCut(from: string, to: string): boolean {
    return this.#cuts.has(`${from} ${to}`);
  }

  /** The last entry that the member's WAL files have fsynced. */
  lastOnDisk(id: string): number {
    const files = this.run.disks().find(({ member }) => member === id)?.files ?? [];
    return Math.max(0, ...files.map((file) => (file.kind === "wal" ? file.durableIndex : 0)));
  }

  isLinked(a: string, b: string): boolean {
    return !this.isCut(a, b) && !this.isCut(b, a);
  }

  /** Whether a majority would answer this member, if it ran. */
  reachesQuorum(id: string, termMax = Infinity): boolean {
    const reached = this.members.filter(
      (one) => one.id === id || (!one.isPaused && one.term <= termMax && this.isLinked(id, one.id)),
    );
    return 2 * reached.length > this.run.spec.config.members;
  }

  get isHealthy(): boolean {
    const hasFault = this.#cuts.size + this.crashed.size + this.paused.size + this.slowDisks.size > 0;
    return !hasFault && this.members.every(({ term }) => term === 1);
  }

  get leader(): TrueMember | undefined {
    return this.members.find((one) => one.role === "leader" && !one.isPaused && this.reachesQuorum(one.id, one.term));
  }

  /** The servers that think that they lead, whether they do or not. */
  get selfStyledLeaders(): string[] {
    return this.members.flatMap(({ id, role }) => (role === "leader" ? id : []));
  }

  /** The running server whose store decides who holds the lock. */
  get decidingLeader(): string | undefined {
    return this.leader?.id;
  }

  /** Whether a server acts as a primary, although another has been promoted since. */
  isReplaced(_id: string): boolean {
    return false;
  }

  /** `applied` is undefined until a member has applied the entry. */
  meaningOf(entry: LogEntry): {
    request: InternalRaftRequest;
    asker: string | undefined;
    applied: Applied | undefined;
  } {
    const envelope = envelopeOf(entry);
    const key = requestKey(envelope);
    const applied = this.applied.get(key);
    return {
      request: requestIn(envelope),
      asker: this.#askers.get(key),
      applied: applied?.index === entry.index ? applied : undefined,
    };
  }
}
