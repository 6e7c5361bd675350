/** What the trace says about Raft: the messages, the logs and the changes of role. No fold has a part in it. */
import type { EntryId, Message } from "../../../../engine/raft/types.ts";
import type { EntryShown } from "../../../../engine/replica/events.ts";
import type { RegisterMessage, Response } from "../../../../engine/replica/protocol.ts";
import type { TraceEvent } from "../../../../engine/bus/events.ts";

export interface Sent {
  readonly from: string;
  readonly to: string;
  readonly at: number;
  readonly body: Message | RegisterMessage | Response;
  releasedAt?: number;
  deliveredAt?: number;
}

/** The leg of a message that was held gets another start, so that its token goes on from where it stopped. */
export const leavesAt = ({ at, releasedAt }: Pick<Sent, "at" | "releasedAt">, start: number): boolean =>
  releasedAt === undefined ? start === at : start <= releasedAt;

export class RaftRecord {
  /** Every message except the plain heartbeats, which would only make a long run slow. */
  readonly sent = new Map<number, Sent>();
  /** Every entry that any log has had. */
  readonly entries: EntryShown[] = [];
  /** These lists are by log index. A log keeps its compacted entries, and outlasts a crash. */
  readonly logs = new Map<string, (EntryShown | undefined)[]>();
  readonly committed: (EntryShown | undefined)[] = [];
  /** The first entry that each member's last truncation removed. */
  readonly overwritten = new Map<string, EntryShown | undefined>();
  readonly traced: TraceEvent[] = [];
  /** When each member last took a message from each other one, by `from to`. */
  readonly heardAt = new Map<string, number>();
  readonly #links = new Map<number, string>();

  protected add(traced: TraceEvent): void {
    this.#addLog(String(traced.process), traced);
    this.#addMessage(String(traced.process), traced);
    if (/^(?:role|read-index|conf|vote|transfer)-/.test(traced.event.type)) this.traced.push({ ...traced });
  }

  #addLog(id: string, { event }: TraceEvent): void {
    if (event.type === "wiped") this.logs.set(id, []);
    if (event.type === "recovered" || event.type === "snapshot-restored")
      this.logs.set(id, this.committed.slice(0, event.snapshot.index + 1));
    const log = this.logs.get(id) ?? [];
    if (event.type === "entries-truncated") this.overwritten.set(id, log.splice(event.from)[0]);
    if (event.type === "commit-advanced")
      for (let i = event.to; i > 0 && !this.committed[i]; i--) this.committed[i] = log[i];
    if (event.type !== "recovered" && event.type !== "entries-shown") return;
    for (const entry of event.entries) {
      if (this.entry(entry) === undefined) this.entries.push(entry);
      log[entry.index] = this.entry(entry);
    }
    this.logs.set(id, log);
  }

  #addMessage(id: string, { event, at }: TraceEvent): void {
    if (event.type === "released") Object.assign(this.sent.get(event.message) ?? {}, { releasedAt: at });
    if (event.type === "delivered") {
      Object.assign(this.sent.get(event.message) ?? {}, { deliveredAt: at });
      this.heardAt.set(this.#links.get(event.message) ?? "", at);
    }
    if (event.type !== "sent" || (event.segment !== null && event.segment.part !== "data")) return;
    const body = (event.segment?.data ?? event.body) as Sent["body"];
    if (body.type === "Heartbeat" || body.type === "AppendEntries") this.#links.set(event.message, `${id} ${event.to}`);
    if ((body.type === "Heartbeat" || body.type === "HeartbeatReply") && body.context === null) return;
    this.sent.set(event.message, { from: id, to: event.to, at, body });
  }

  entry({ index, term }: EntryId): EntryShown | undefined {
    return this.entries.findLast((one) => one.index === index && one.term === term);
  }

  isCommitted(entry: EntryId | undefined): boolean {
    return entry !== undefined && this.committed[entry.index]?.term === entry.term;
  }

  /** Whether the two members' logs have the same entry at this index. */
  shareEntry(a: string, b: string, index: number): boolean {
    return this.logs.get(a)?.[index]?.term === this.logs.get(b)?.[index]?.term;
  }

  messages(test: (sent: Sent) => boolean): Sent[] {
    return [...this.sent.values()].filter(test);
  }

  /** When the latest leader was elected. */
  get takenOverAt(): number {
    return this.traced.findLast(({ event }) => event.type === "role-changed" && event.role === "leader")?.at ?? 0;
  }
}
