/** Folds Redis's events into its view, and joins them into the chains of commands, expiries and failovers. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { AnyEvent } from "../../../bus/events.ts";
import type { WriteRequest } from "../../../trace/lab-view.ts";
import type { ProcessLiveness } from "../../../trace/liveness.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { clientOf } from "../../contract/oracle.ts";
import { NO_SHARED_STATE, type SharedState, StackFold, type Tables } from "../../contract/stack/fold.ts";
import type { Sending } from "../../contract/stack/legs.ts";
import type { OpenChain } from "../../contract/stack/open-chains.ts";
import { type ClockView, entryId, readingOf } from "../../contract/stack/view.ts";
import type { RedisEvent } from "../core/events.ts";
import { summarizeReply } from "../core/messages.ts";
import type { ClientCommand, PrimaryMessage, RedisServerMessage } from "../core/protocol.ts";
import { NO_PRIMACY, type Primacy, primacyAfter } from "../primary.ts";
import { type RedisView, type RedisWrite, type SentinelView, type Takeover } from "../view.ts";
import { commandText, meaningOf } from "./command-name.ts";
import { type Change, Histories, type HistoriesState, NO_HISTORIES } from "./histories.ts";
import { NO_WAITS, Waits, type WaitsState } from "./waits.ts";

/** When a connection last carried a command that may set the key. A paused server runs it after its chain has gone. */
interface Take {
  readonly id: string;
  readonly sentAt: Micros;
}

interface State extends SharedState {
  readonly histories: HistoriesState;
  readonly waits: WaitsState;
  readonly primacy: Primacy;
  readonly takeovers: readonly Takeover[];
  readonly monitors: readonly SentinelView[];
  readonly clocks: readonly ClockView[];
  readonly following: readonly (readonly [ProcessId, ProcessId | null])[];
  readonly takes: readonly Take[];
}

const START: State = {
  ...NO_SHARED_STATE,
  histories: NO_HISTORIES,
  waits: NO_WAITS,
  primacy: NO_PRIMACY,
  takeovers: [],
  monitors: [],
  clocks: [],
  following: [],
  takes: [],
};

const TAKEOVERS_KEPT = 4;
const TAKES_KEPT = 256;

const LIVENESS: Readonly<Record<string, ProcessLiveness>> = {
  booted: "running",
  resumed: "running",
  paused: "paused",
  crashed: "crashed",
  panicked: "panicked",
};

export class RedisFold extends StackFold<RedisView> {
  readonly #sentinel: Pick<SentinelView, "id" | "waits">;
  readonly #fallsBack: boolean;
  readonly #histories: Histories;
  readonly #waits: Waits;
  readonly #takeovers: TrackedMap<number, Takeover>;
  readonly #monitors: TrackedMap<ProcessId, SentinelView>;
  readonly #clocks: TrackedMap<ProcessId, ClockView>;
  /** The primary of each replica. A former one may still send on a connection that the replica has closed. */
  readonly #following: Map<ProcessId, ProcessId | null>;
  readonly #takes: TrackedMap<string, Take>;
  #primacy: Primacy;
  /** A server reports its changes and its offset just before their cause, in the same round. */
  #changes: Change[] = [];
  #offset: number | null = null;

  constructor(sentinel: Pick<SentinelView, "id" | "waits">, saved: unknown, fallsBack: boolean) {
    const state = (saved as State | undefined) ?? START;
    super(state);
    this.#sentinel = sentinel;
    this.#fallsBack = fallsBack;
    this.#histories = new Histories(state.histories);
    this.#waits = new Waits(state.waits, this.chains);
    this.#primacy = state.primacy;
    this.#takeovers = new TrackedMap(state.takeovers);
    this.#monitors = new TrackedMap(state.monitors);
    this.#clocks = new TrackedMap(state.clocks);
    this.#following = new Map(state.following);
    this.#takes = new TrackedMap(state.takes);
  }

  override state(): State {
    return {
      ...super.state(),
      histories: this.#histories.state(),
      waits: this.#waits.state(),
      primacy: this.#primacy,
      takeovers: this.#takeovers.all(),
      monitors: this.#monitors.all(),
      clocks: this.#clocks.all(),
      following: [...this.#following],
      takes: this.#takes.all(),
    };
  }

  protected tables(): Tables {
    return {
      histories: this.#histories.kept,
      streams: this.#histories.streams,
      waits: this.#waits.kept,
      takeovers: this.#takeovers,
      monitors: this.#monitors,
      clocks: this.#clocks,
    };
  }

  protected onEvent(at: Micros, process: ProcessId, event: AnyEvent): void {
    if (process === this.#sentinel.id) return this.#onSentinelEvent(at, event);
    switch (event.type) {
      case "sent":
        return this.#onSend({ at, from: process, sent: event });
      case "delivered":
        return this.#waits.onDeliver(at, event.message);
      case "clock": {
        const reading = readingOf(this.#clocks.get(process), at) + event.jumpUs;
        return this.#clocks.put({ id: process, at, reading, driftPpm: event.driftPpm });
      }
      case "redis-started":
        return this.#histories.onStart(process, this.#changes.splice(0));
      case "redis-role":
        this.#following.set(process, event.primary);
        this.#histories.onRole(process, event.role === "primary");
        return this.#choosePrimary(at, process, event);
      case "crashed":
        this.#following.delete(process);
        return this.#choosePrimary(at, process, event);
      case "redis-key":
        return this.#onChange(process, event);
      case "redis-key-gone": {
        const change = { key: event.key, value: null, expireAt: null };
        const isExpiry = event.why === "expired" && this.#primacy.acting.includes(process);
        return isExpiry ? this.#onExpiry(at, process, change) : this.#onChange(process, change);
      }
      case "redis-offset":
        this.#offset = event.offset;
        return this.#histories.onOffset(at, process, event.offset);
      case "redis-link":
        return event.state === "full-sync" ? this.#histories.onFullSync(process) : undefined;
      case "redis-command":
        return this.#onCommand(at, process, event);
      default:
    }
  }

  #onSentinelEvent(at: Micros, event: AnyEvent): void {
    const { id } = this.#sentinel;
    const known = this.#monitors.get(id);
    const liveness = LIVENESS[event.type];
    // A sentinel that restarts knows only its configuration file, and reports the failover that it finds there.
    if (liveness !== undefined)
      this.#monitors.put({
        ...this.#sentinel,
        liveness,
        primary: event.type === "booted" ? null : (known?.primary ?? null),
      });
    if (event.type === "sentinel-loaded" && known) this.#monitors.put({ ...known, primary: event.primary });
    if (event.type === "sentinel-switch" && known) this.#monitors.put({ ...known, primary: event.to });
    if (event.type === "sentinel-switch" || event.type === "sentinel-loaded") return this.#choosePrimary(at, id, event);
    if (event.type !== "sent" || event.segment?.part !== "data") return;
    const message = event.segment.data as ClientCommand | RedisServerMessage;
    if (message.type !== "cmd" || message.args[1] !== "NO") return;
    const chain = this.chains.open({ cause: { is: "failover" }, startedAt: at, subject: event.to });
    this.chains.send("promote", { at, from: id, sent: event }, chain);
  }

  #choosePrimary(at: Micros, server: ProcessId, event: AnyEvent): void {
    const from = this.#primacy.primary;
    this.#primacy = primacyAfter(this.#primacy, server, event, this.#fallsBack);
    const to = this.#primacy.primary;
    const why = event.type === "redis-role" && event.role === "primary" && server === to ? event.why.rule : null;
    if (to === null || (to === from && why === null)) return;
    const beforeRestart = this.#histories.beforeStartOf(to);
    const before = from === to && why === "configured" ? beforeRestart : from && this.#histories.lastOn(from);
    const id = (this.#takeovers.all().at(-1)?.id ?? 0) + 1;
    this.#takeovers.put({
      id,
      at,
      from,
      to,
      isPromotion: why === "replicaof" || server === this.#sentinel.id,
      watched: event.type === "sentinel-switch" ? event.from : (this.#monitors.get(this.#sentinel.id)?.primary ?? null),
      before,
      beforeRestart,
      after: this.#histories.lastOn(to),
    });
    this.#takeovers.limit(TAKEOVERS_KEPT);
  }

  /** A replica's changes are known from the stream. */
  #onChange(server: ProcessId, { key, value, expireAt }: Change): void {
    if (this.#following.get(server)) return;
    this.#changes.push({ key, value, expireAt });
    this.#offset = null;
  }

  #onSend(sending: Sending): void {
    const { from, sent } = sending;
    if (sent.segment?.part !== "data" || sent.to === this.#sentinel.id) return;
    const { connection, data } = sent.segment;
    const message = data as ClientCommand | RedisServerMessage | PrimaryMessage | WriteRequest;
    switch (message.type) {
      case "resource-write":
        return this.chains.update(sending, message);
      case "cmd":
        return this.#onAsk(sending, connection, message);
      case "reply": {
        this.#waits.onReply(sending, `${connection}#${message.n}`, message.reply);
        const chain = this.chains.all.find(
          ({ cause }) => cause.is === "command" && cause.call === `${connection}#${message.n}`,
        );
        return chain && this.chains.send("reply", sending, chain, summarizeReply(message.reply));
      }
      case "continue":
      case "fullresync":
      case "stream":
        if (this.#following.get(sent.to) !== from) return;
        for (const { id } of this.#histories.onSend(from, sent.to, message)) {
          const chain = this.chains.all.find(({ entry }) => entry && entryId(entry) === id);
          if (chain !== undefined) this.chains.send("copy", sending, chain);
        }
        return;
      default:
    }
  }

  #onAsk(sending: Sending, connection: string, { n, args }: ClientCommand): void {
    const { at, from, sent } = sending;
    const call = `${connection}#${n}`;
    const { name, intent } = meaningOf(args);
    if (name === "WAIT") return this.#waits.onAsk(sending, call);
    if (intent === "take") this.#takes.putLast({ id: connection, sentAt: at });
    this.#takes.limit(TAKES_KEPT);
    // Polls and renewals would push every other chain out, so a client keeps only its latest.
    for (const chain of this.chains.all) {
      const { cause, subject, applied, isTakenUp } = chain;
      if (subject === from && cause.is === "command" && !applied && (isTakenUp || cause.name === name))
        this.chains.remove(chain);
    }
    const last = this.#histories.lastOn(sent.to);
    const isFree = last === null || last.effect === "delete";
    const isPromising =
      intent === "take" ? isFree || !name.endsWith("NX") : intent === "release" && !isFree && last.owner === from;
    const place = isPromising &&
      this.#primacy.acting.includes(sent.to) && { headsFor: this.#histories.nextIndexOn(sent.to) };
    const cause = { is: "command", call, name, intent, ...place } as const;
    this.chains.send("ask", sending, this.chains.open({ cause, startedAt: at, subject: from }));
  }

  #onCommand(at: Micros, server: ProcessId, { connection, args }: RedisEvent & { type: "redis-command" }): void {
    // A script changes the lock's key first, and then its counter.
    const [change] = this.#changes.splice(0);
    const { name } = meaningOf(args);
    const asked = this.chains.all.find(
      ({ cause, isTakenUp }) =>
        !isTakenUp && cause.is === "command" && cause.name === name && cause.call.startsWith(`${connection}#`),
    );
    const chain = asked && this.chains.amend(asked, { isTakenUp: true });
    if (change === undefined) return chain && this.#withoutPlace(chain);
    const { sentAt = at } = this.#takes.get(connection) ?? {};
    const command = { client: clientOf(connection), name, text: commandText(args) };
    const write = this.#histories.append(at, server, change, command, this.#offset, sentAt);
    if (chain !== undefined) this.#attach(chain, write);
  }

  /** A command that has changed nothing no longer heads for a write, even while a slow disk holds its answer back. */
  #withoutPlace({ id }: OpenChain): void {
    const leg = this.tracker.kept.get(id);
    if (leg?.cause?.is !== "command" || leg.cause.headsFor === undefined) return;
    const { headsFor: _place, ...cause } = leg.cause;
    this.tracker.kept.put({ ...leg, cause });
  }

  #onExpiry(at: Micros, server: ProcessId, change: Change): void {
    const chain = this.chains.open({ cause: { is: "expiry", lease: change.key }, startedAt: at, subject: server });
    this.#attach(chain, this.#histories.append(at, server, change, null, null, at));
  }

  #attach(asked: OpenChain, { id, stream, index, at, server, effect }: RedisWrite): void {
    const chain = this.chains.amend(asked, { entry: { term: stream, index } });
    this.tracker.setEntry(chain.id, id);
    if (effect !== "renew")
      this.chains.beat(
        "apply",
        at,
        server,
        this.chains.amend(chain, { applied: { at, revision: index, deleted: [] } }),
      );
  }
}
