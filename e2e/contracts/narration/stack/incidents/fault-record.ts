/** What the trace says about the servers' faults, their heartbeats and their elections. No fold has a part in it. */
import type { AnyEvent, LossReason, TraceEvent } from "../../../../../engine/bus/events.ts";
import type { LinkQuality, RunConfig } from "../../../../../engine/index.ts";
import type { Message } from "../../../../../engine/raft/types.ts";
import { timingOf } from "../../../../../engine/systems/contract/config.ts";

/** `to` is Infinity while it lasts. */
export interface Period {
  readonly from: number;
  to: number;
}

export interface Fault extends Period {
  readonly kind: "crash" | "stop" | "pause" | "disk" | "cut" | "quality";
  /** A member, one direction such as `n1>n2`, or `network`. */
  readonly where: string;
  /** How long an fsync was due to take. */
  readonly takes?: number;
  readonly quality?: LinkQuality;
}

export interface Journey {
  readonly body: Message;
  readonly at: number;
  readonly takes: number;
  lost: LossReason | null;
  deliveredAt: number;
  /** The receiver's term on delivery. */
  metTerm?: number;
}

export type Noted<Type extends AnyEvent["type"]> = Extract<AnyEvent, { type: Type }> & { at: number; who: string };

export const isMember = (id: unknown): boolean => /^n\d$/.test(String(id));
export const isDuring = ({ from, to }: Period, at: number): boolean => from <= at && at < to;

const NOTED =
  /^(?:role-changed|election-started|step-down|higher-term-seen|conf-switched|transfer-started|booted|retired)$/;

export class FaultRecord {
  readonly heartbeat: number;
  readonly timeout: number;
  readonly founders: readonly string[];
  readonly faults: Fault[] = [];
  /** The longest fsync that each member's disk has been set to. */
  readonly fsyncs = new Map<string, number>();
  readonly terms = new Map<string, number>();
  readonly #usual: LinkQuality;
  readonly #noted = new Map<string, object[]>();
  readonly #journeys = new Map<string, Journey[]>();
  readonly #inFlight = new Map<number, Journey>();
  readonly #syncs = new Map<string, Fault>();

  constructor(config: RunConfig) {
    const { tick, heartbeatTicks, electionTicks } = timingOf(config);
    this.heartbeat = tick * heartbeatTicks;
    this.timeout = tick * electionTicks;
    this.founders = Array.from({ length: config.members }, (_, i) => `n${i + 1}`);
    this.#usual = config.network;
  }

  add({ event, process, at }: TraceEvent): void {
    this.#addMessage(String(process), event, at);
    if (process === null) return this.#addNetwork(event, at);
    if (!isMember(process)) return;
    this.#addMember(process, event, at);
    if (event.type === "role-changed") this.terms.set(process, event.term);
    if (NOTED.test(event.type)) append(this.#noted, event.type, { ...event, at, who: process });
  }

  all<Type extends AnyEvent["type"]>(type: Type): readonly Noted<Type>[] {
    return (this.#noted.get(type) ?? []) as Noted<Type>[];
  }

  get wins(): Noted<"role-changed">[] {
    return this.all("role-changed").filter(({ role }) => role === "leader");
  }

  /** Raft's messages in one direction, oldest first. */
  journeys(from: string, to: string): readonly Journey[] {
    return this.#journeys.get(`${from}>${to}`) ?? [];
  }

  of(where: string, ...kinds: Fault["kind"][]): Fault[] {
    return this.faults.filter((fault) => fault.where === where && kinds.includes(fault.kind));
  }

  has(where: string, at: number, ...kinds: Fault["kind"][]): boolean {
    return this.of(where, ...kinds).some((fault) => isDuring(fault, at));
  }

  isLinked(a: string, b: string, at: number): boolean {
    return !this.has(`${a}>${b}`, at, "cut") && !this.has(`${b}>${a}`, at, "cut");
  }

  qualityAt(link: string, at: number): LinkQuality {
    const setFor = (where: string) => this.of(where, "quality").find((fault) => isDuring(fault, at))?.quality;
    return setFor(link) ?? setFor("network") ?? this.#usual;
  }

  isSlow = ({ latencyMax }: LinkQuality): boolean => latencyMax > this.#usual.latencyMax;
  isLossy = ({ lossPerMillion }: LinkQuality): boolean => lossPerMillion > this.#usual.lossPerMillion;

  votersOf(id: string, at: number): readonly string[] {
    return this.all("conf-switched").findLast((one) => one.who === id && one.at <= at)?.conf.voters ?? this.founders;
  }

  #open(fault: Omit<Fault, "to">): Fault {
    this.faults.push({ ...fault, to: Infinity });
    return this.faults.at(-1)!;
  }

  #close(where: string, at: number, ...kinds: Fault["kind"][]): void {
    for (const fault of this.of(where, ...kinds)) fault.to = Math.min(fault.to, at);
  }

  #addMember(where: string, event: AnyEvent, from: number): void {
    if (event.type === "crashed" || event.type === "panicked") {
      this.#close(where, from, "pause", "disk");
      this.#open({ kind: "isExit" in event ? "stop" : "crash", where, from });
    }
    if (event.type === "booted") this.#close(where, from, "crash", "stop");
    if (event.type === "paused") this.#open({ kind: "pause", where, from });
    if (event.type === "resumed") this.#close(where, from, "pause");
    if (event.type === "disk") this.fsyncs.set(where, event.quality.fsyncMax);
    if (event.type === "sync-began" && event.endsAt - from > this.heartbeat)
      this.#syncs.set(`${where} ${event.token}`, this.#open({ kind: "disk", where, from, takes: event.endsAt - from }));
    const sync = event.type === "synced" && this.#syncs.get(`${where} ${event.token}`);
    if (sync) sync.to = Math.min(sync.to, from);
  }

  #addNetwork(event: AnyEvent, at: number): void {
    if (event.type === "cut" || event.type === "mended")
      for (const { from, to } of event.links.filter((link) => isMember(link.from) && isMember(link.to)))
        if (event.type === "mended") this.#close(`${from}>${to}`, at, "cut");
        else this.#open({ kind: "cut", where: `${from}>${to}`, from: at });
    if (event.type !== "network" && event.type !== "link") return;
    const where = event.type === "link" ? `${event.link.from}>${event.link.to}` : "network";
    const { quality } = event;
    this.#close(where, at, "quality");
    if (/^(?:network|n\d>n\d)$/.test(where) && (this.isSlow(quality) || this.isLossy(quality)))
      this.#open({ kind: "quality", where, from: at, quality });
  }

  #addMessage(id: string, event: AnyEvent, at: number): void {
    if (event.type === "sent" && event.segment === null && isMember(id) && isMember(event.to)) {
      const { body, arrivesAt, lost } = event;
      const journey = { body: body as Message, at, takes: (arrivesAt ?? at) - at, lost, deliveredAt: Infinity };
      append(this.#journeys, `${id}>${event.to}`, journey);
      if (lost === null) this.#inFlight.set(event.message, journey);
    }
    if (event.type !== "delivered" && event.type !== "lost") return;
    const change = event.type === "lost" ? { lost: event.why } : { deliveredAt: at, metTerm: this.terms.get(id) };
    Object.assign(this.#inFlight.get(event.message) ?? {}, change);
    this.#inFlight.delete(event.message);
  }
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
  lists.getOrInsert(key, []).push(item);
}
