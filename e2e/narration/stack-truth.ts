/** The facts that the whole stack's words are checked against. They are read from the members' memory, not the fold. */
import { clientName, type ProcessId } from "../../engine/index.ts";
import { envelopeOf, requestKey } from "../../engine/replica/envelope.ts";
import type { Run } from "../../engine/scenario/run.ts";
import type { TraceEvent } from "../../engine/sim/events.ts";
import type { InternalRaftRequest } from "../../engine/systems/etcd/core/api/messages.ts";
import { readRequest } from "../../engine/systems/etcd/core/member/requests.ts";
import type { MvccChange } from "../../engine/systems/etcd/core/mvcc/history.ts";

type LogEntry = Parameters<typeof envelopeOf>[0];

interface SharedList<Item> {
  readonly appendOnly: readonly Item[];
  readonly length: number;
}

interface Memory {
  readonly peer: {
    readonly role: string;
    readonly term: number;
    readonly vote: string | null;
    readonly log: { readonly entries: SharedList<LogEntry>; readonly commit: number; readonly unstableFrom: number };
  };
  readonly service: {
    readonly state: {
      readonly mvcc: { readonly history: SharedList<MvccChange> };
      readonly lessor: { readonly counting: { readonly expiresAt: readonly (readonly [string, number])[] } | null };
    };
  };
}

export interface TrueMember extends Pick<Memory["peer"], "role" | "term" | "vote"> {
  readonly id: ProcessId;
  readonly isPaused: boolean;
  readonly commit: number;
  readonly durable: number;
  readonly log: readonly LogEntry[];
  readonly history: readonly MvccChange[];
  /** Oldest first. */
  readonly keys: readonly MvccChange["kv"][];
  readonly expiries: ReadonlyMap<string, number>;
}

const itemsOf = <Item>({ appendOnly, length }: SharedList<Item>): Item[] => appendOnly.slice(0, length);

export class Truth {
  at = 0;
  /** A crashed member has no memory, and is left out. */
  members: readonly TrueMember[] = [];
  /** A member forgets which entry made a revision and which client asked, so these are noted as it reports them. */
  readonly applied = new Map<string, { readonly index: number; readonly changes: readonly MvccChange[] }>();
  /** By etcd's lease id, or by the identity in a Kubernetes Lease. */
  readonly leaseOwners = new Map<string, string | undefined>();
  readonly slowDisks = new Set<string>();
  /** The member that each client sent its latest call to. */
  readonly called = new Map<string, string>();
  /** The clients that have had a transaction applied that changed nothing. */
  readonly failedTransactions = new Set<string | undefined>();
  /** When each client last gave up, whom it had asked last, and whether its own deadline had passed. */
  readonly gaveUpAt = new Map<string, number>();
  readonly askedBeforeGivingUp = new Map<string, string | undefined>();
  readonly wasLate = new Set<string>();
  /** The last write that fencing refused. */
  refusal: { readonly who: string; readonly token: string; readonly greatest: string } | undefined;
  /** The state that each program last reported. */
  readonly states = new Map<string, string>();
  readonly #deadlines = new Map<string, number>();
  readonly #expired = new Set<string>();
  readonly #askers = new Map<string, string | undefined>();
  readonly #cuts = new Set<string>();
  readonly #run: Run;

  constructor(run: Run) {
    this.#run = run;
    run.listener = (traced) => this.#add(traced);
  }

  hasExpired(who: string): boolean {
    return [...this.#expired].some((lease) => this.leaseOwners.get(lease) === who);
  }

  #add({ event, process, at }: TraceEvent): void {
    const who = clientName(String(process));
    if (event.type === "etcd-lease-expired") this.#expired.add(event.lease);
    if (event.type === "resource-refused") this.refusal = { ...event, who: clientName(event.client) };
    if (event.type === "program-state") this.states.set(who, event.state);
    if (event.type === "own-deadline" && event.endsIn !== null) this.#deadlines.set(who, at + event.endsIn);
    if (event.type === "program-state" && event.state === "acquiring") this.#deadlines.delete(who);
    if (event.type === "program-state" && event.state === "gave-up") {
      this.gaveUpAt.set(who, at);
      this.askedBeforeGivingUp.set(who, this.called.get(who));
      this.wasLate[(this.#deadlines.get(who) ?? Infinity) <= at ? "add" : "delete"](who);
    }
    if (event.type === "etcd-received") this.#askers.set(event.call, clientName(event.client));
    if (event.type === "etcd-proposed") this.#askers.set(event.key, this.#askers.get(event.call));
    if (event.type === "lock-identity") this.leaseOwners.set(event.identity ?? "", clientName(String(process)));
    if (event.type === "cut") for (const { from, to } of event.links) this.#cuts.add(`${from} ${to}`);
    if (event.type === "mended") for (const { from, to } of event.links) this.#cuts.delete(`${from} ${to}`);
    if (event.type === "disk") this.slowDisks[event.quality.fsyncMax > 100_000 ? "add" : "delete"](String(process));
    if (event.type === "sent" && event.segment?.part === "data") {
      const { type } = event.segment.data as { type: string };
      if (type === "call" || type === "http-request") this.called.set(clientName(String(process)), event.to);
    }
    if (event.type !== "etcd-applied" || this.applied.has(event.key)) return;
    this.applied.set(event.key, event);
    if (event.changes.length === 0 && event.granted === null) this.failedTransactions.add(this.#askers.get(event.key));
    if (event.granted !== null) this.leaseOwners.set(event.granted.lease, this.#askers.get(event.key));
  }

  async read(): Promise<void> {
    const { sim, inline } = await this.#run.lookahead();
    this.at = sim.now;
    this.members = sim.living().flatMap(({ id }): TrueMember[] => {
      if (!/^n\d$/.test(id)) return [];
      const saved = inline.get(id).checkpoint() as Memory & { member?: Memory };
      const { peer, service } = saved.member ?? saved;
      const history = itemsOf(service.state.mvcc.history);
      const latest = [...new Map(history.map((change) => [change.kv.key, change])).values()];
      const keys = latest.flatMap(({ tombstone, kv }) => (tombstone ? [] : kv));
      return [
        {
          ...peer,
          id,
          isPaused: sim.stateOf(id) === "paused",
          commit: peer.log.commit,
          durable: peer.log.unstableFrom - 1,
          log: itemsOf(peer.log.entries),
          history,
          keys: keys.toSorted((a, b) => a.createRevision - b.createRevision),
          expiries: new Map(service.state.lessor.counting?.expiresAt),
        },
      ];
    });
  }

  member(id: string | undefined): TrueMember | undefined {
    return this.members.find((member) => member.id === id);
  }

  isLinked(a: string, b: string): boolean {
    return !this.#cuts.has(`${a} ${b}`) && !this.#cuts.has(`${b} ${a}`);
  }

  /** Whether a majority would answer this member, if it ran. */
  reachesQuorum(id: string, termMax = Infinity): boolean {
    const reached = this.members.filter(
      (one) => one.id === id || (!one.isPaused && one.term <= termMax && this.isLinked(id, one.id)),
    );
    return 2 * reached.length > this.#run.spec.config.members;
  }

  get leader(): TrueMember | undefined {
    return this.members.find((one) => one.role === "leader" && !one.isPaused && this.reachesQuorum(one.id, one.term));
  }

  /** `changes` is undefined until the entry is applied. */
  meaningOf(entry: LogEntry): {
    request: InternalRaftRequest;
    asker: string | undefined;
    changes: readonly MvccChange[] | undefined;
  } {
    const envelope = envelopeOf(entry);
    const key = requestKey(envelope);
    const applied = this.applied.get(key);
    const changes = applied?.index === entry.index ? applied.changes : undefined;
    return { request: readRequest(envelope.command.bytes), asker: this.#askers.get(key), changes };
  }
}
