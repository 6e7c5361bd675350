/** What the trace says about the cost of faults: the times without a commit, and each write's fate. */
import type { AnyEvent, TraceEvent } from "../../../../../engine/bus/events.ts";
import { clientName, SECOND } from "../../../../../engine/index.ts";
import type { ClientFrame } from "../../../../../engine/systems/etcd/core/api/methods.ts";
import { callId } from "../../../../../engine/systems/etcd/core/member/core.ts";
import { type FaultRecord, isDuring, isMember, type Period } from "./fault-record.ts";

/** A time without a commit, in which no leader could take a write, or an entry waited at the leader. */
export interface Wait extends Period {
  /** The times in it without a leader that could take a write. */
  readonly blocked: Period[];
}

export interface TrueWrite {
  readonly who: string;
  readonly askedAt: number;
  /** The calls that carried it to a member. */
  readonly calls: string[];
  endedAt: number;
  error?: string;
}

export interface TrueIncident extends Period {
  readonly stalls: readonly Wait[];
}

/** Faults with less than this between them are one incident. */
const PAUSE = 8 * SECOND;
const WRITES =
  /^(?:KV\/(?:Put|DeleteRange|Txn)|Lease\/Lease(?:Grant|Revoke)|Lock\/|Election\/(?:Campaign|Proclaim|Resign))/;
const AFFECTS_LEADER =
  /^(?:role-changed|crashed|panicked|booted|paused|resumed|cut|mended|transfer-\w+|sync-began|synced)$/;

export const lengthOf = (periods: readonly Period[], now: number): number =>
  periods.reduce((sum, { from, to }) => sum + Math.min(to, now) - from, 0);

export class CostRecord {
  readonly writes: TrueWrite[] = [];
  /** When each client thought that it held the lock. */
  readonly beliefs: (Period & { readonly who: string })[] = [];
  /** The leader that has begun a transfer of leadership, and its successor. */
  handover: { readonly from: string; readonly to: string } | null = null;
  readonly #faults: FaultRecord;
  readonly #ofClients: (Period & { readonly who: string; readonly is: string })[] = [];
  readonly #waits: Wait[] = [];
  /** The last index and the commit index of each member that thinks that it leads. */
  readonly #leaders = new Map<string, { last: number; commit: number }>();
  readonly #open = new Map<string, TrueWrite>();
  readonly #keys = new Map<string, string>();
  readonly #effective = new Set<string>();
  #leader: string | undefined;
  /** A client may report a call as sent although its connection is not open yet, and then nothing has left. */
  #transmitted: string | null = null;
  #committedAt = Infinity;

  constructor(faults: FaultRecord) {
    this.#faults = faults;
  }

  add({ event, process, at }: TraceEvent): void {
    const who = String(process);
    this.#addWrite(who, event, at);
    this.#addClientFault(who, event, at);
    if (process === null || isMember(who)) return this.#addProgress(who, event, at);
    if (event.type !== "lock-believes" && event.type !== "crashed") return;
    for (const belief of this.beliefs) if (belief.who === clientName(who)) belief.to = Math.min(belief.to, at);
    if (event.type === "lock-believes" && event.holds)
      this.beliefs.push({ who: clientName(who), from: at, to: Infinity });
  }

  /** @param is `paused`, `down`, or `cut off` from every member */
  hadFault(who: string, is: string, at: number): boolean {
    const has = (what: string): boolean =>
      this.#ofClients.some((one) => one.who === who && one.is === what && isDuring(one, at));
    return is === "cut off" ? this.#faults.founders.every((id) => has(`cut from ${id}`)) : has(is);
  }

  #addClientFault(process: string, event: AnyEvent, at: number): void {
    const set = (id: string, is: string, isOn: boolean): void => {
      if (!/^c\d/.test(id)) return;
      const who = clientName(id);
      for (const one of this.#ofClients) if (one.who === who && one.is === is) one.to = Math.min(one.to, at);
      if (isOn) this.#ofClients.push({ who, is, from: at, to: Infinity });
    };
    if (event.type === "cut" || event.type === "mended")
      for (const { from, to } of event.links) set(from, `cut from ${to}`, event.type === "cut");
    if (!/^(?:paused|resumed|crashed|booted)$/.test(event.type)) return;
    set(process, "paused", event.type === "paused");
    set(process, "down", event.type === "crashed");
  }

  tookEffect({ calls }: TrueWrite): boolean {
    return calls.some((call) => this.#effective.has(this.#keys.get(call) ?? ""));
  }

  /**
   * The latest incident, read narrowly and widely. The narrow one has the waits in which no leader could take a write.
   * The wide one also has those in which an entry waited for longer than an election timeout.
   */
  incidents(now: number): readonly [narrow: TrueIncident, wide: TrueIncident] {
    const isBlocked = ({ blocked }: Wait): boolean => blocked.some(({ from, to }) => to > from);
    const isLong = (wait: Wait): boolean => lengthOf([wait], now) > this.#faults.timeout;
    return [
      this.#lastSeries(this.#waits.filter(isBlocked)),
      this.#lastSeries(this.#waits.filter((wait) => isBlocked(wait) || isLong(wait))),
    ];
  }

  #lastSeries(stalls: readonly Wait[]): TrueIncident {
    let [from, to] = [Infinity, -Infinity];
    for (const one of [...this.#faults.faults, ...stalls].sort((a, b) => a.from - b.from)) {
      if (one.from - to >= PAUSE) ({ from } = one);
      to = Math.max(to, one.to);
    }
    return { from, to, stalls: stalls.filter((stall) => stall.from >= from) };
  }

  #takesWrites(id: string, at: number): boolean {
    const faults = this.#faults;
    const { founders, terms, timeout } = faults;
    const runs = (one: string): boolean => !faults.has(one, at, "crash", "stop", "pause");
    const reached = founders.filter(
      (one) => runs(one) && faults.isLinked(id, one, at) && (terms.get(one) ?? 0) <= (terms.get(id) ?? 0),
    );
    const waitsLong = faults.of(id, "disk").some(({ to, takes = 0 }) => to > at && takes > timeout);
    return runs(id) && 2 * reached.length > founders.length && !waitsLong && this.handover?.from !== id;
  }

  #addLeader(who: string, event: AnyEvent): void {
    if (event.type === "transfer-started") this.handover = { from: who, to: event.to };
    const endsRole = event.type === "role-changed" || event.type === "crashed" || event.type === "panicked";
    if (who === this.handover?.from && (endsRole || event.type === "transfer-aborted")) this.handover = null;
    if (endsRole) this.#leaders.delete(who);
    // A new leader's no-op waits from the start.
    if (event.type === "role-changed" && event.role === "leader") this.#leaders.set(who, { last: 1, commit: 0 });
  }

  #addProgress(who: string, event: AnyEvent, at: number): void {
    const own = this.#leaders.get(who);
    if (AFFECTS_LEADER.test(event.type)) {
      this.#addLeader(who, event);
      this.#leader = [...this.#leaders.keys()].find((id) => this.#takesWrites(id, at));
    } else if (own && event.type === "entries-shown") own.last = event.entries.at(-1)?.index ?? own.last;
    else if (own && event.type === "commit-advanced") {
      own.commit = event.to;
      this.#committedAt = at;
      // Answers that were on their way have committed an entry after the fault, so the stall is yet to begin.
      const last = this.#waits.at(-1);
      if (last?.to === Infinity && this.#leader === undefined) last.blocked.pop();
      this.#setWaiting(false, false, at);
    } else return;
    const { last = 1, commit = 0 } = this.#leaders.get(this.#leader ?? "") ?? {};
    if (this.#committedAt <= at) this.#setWaiting(last > commit, this.#leader === undefined, at);
  }

  #setWaiting(isWaiting: boolean, isBlocked: boolean, at: number): void {
    const set = <Kind extends Period>(periods: Kind[], isOn: boolean, opened: Kind): void => {
      const last = periods.at(-1);
      if (last?.to === Infinity) last.to = isOn ? Infinity : at;
      else if (isOn) periods.push(opened);
    };
    // The leader's state may change twice in one instant, and only a commit divides a wait then.
    const latest = this.#waits.at(-1);
    if (isWaiting && latest?.to === at && this.#committedAt < at) latest.to = Infinity;
    set(this.#waits, isWaiting, { from: at, to: Infinity, blocked: [] });
    set(this.#waits.at(-1)?.blocked ?? [], isBlocked, { from: at, to: Infinity });
  }

  #addWrite(who: string, event: AnyEvent, at: number): void {
    const transmitted = this.#transmitted;
    if (event.type === "call-sent") this.#transmitted = null;
    if (event.type === "sent" && event.segment?.part === "data") {
      const frame = event.segment.data as ClientFrame;
      if (frame.type === "call") this.#transmitted = callId(event.segment.connection, frame.call);
    }
    if (event.type === "etcd-proposed") this.#keys.set(event.call, event.key);
    if (event.type === "etcd-applied" && (event.changes.length > 0 || event.granted || event.ended))
      this.#effective.add(event.key);
    if (!("method" in event) || !WRITES.test(event.method) || !("call" in event)) return;
    const ticket = `${who} ${event.call}`;
    if (event.type === "call-asked") {
      this.writes.push({ who: clientName(who), askedAt: at, calls: [], endedAt: Infinity });
      this.#open.set(ticket, this.writes.at(-1)!);
    }
    const write = this.#open.get(ticket);
    if (write === undefined) return;
    if (event.type === "call-sent" && transmitted !== null) write.calls.push(transmitted);
    if (event.type === "call-failed") write.error = event.error.message;
    if (event.type === "call-failed" || event.type === "call-answered") write.endedAt = at;
  }
}
