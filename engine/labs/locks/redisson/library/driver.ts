/**
 * Redisson's connections: one for commands and one for pub/sub, both to the primary. It asks the sentinel for the
 * primary every second. That also models a single endpoint that a provider moves to the new primary.
 */
import { present } from "../../../../base/assert.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { Env, ProcessInput, Stamp } from "../../../../bus/process.ts";
import { running } from "../../../../bus/timers.ts";
import type { Driver, DriverOutcome } from "../../../../systems/contract/driver.ts";
import { type ConnEvent, RedisConn } from "../../../../systems/redis/core/client.ts";
import { summarizeReply } from "../../../../systems/redis/core/messages.ts";
import { CommandExecutor, type RedissonCommand } from "./commands.ts";
import { NOT_SUBSCRIBED, RECONNECTION_DELAY, SCAN_INTERVAL, SUBSCRIPTION_TIMEOUT, TIMEOUT } from "./settings.ts";

/** A subscription is answered with `{ watch }`, the id under which its messages arrive. */
export type RedissonRequest = RedissonCommand | { readonly channel: string };

export const SENTINEL = "s1" as ProcessId;
const WHO_IS_PRIMARY = ["SENTINEL", "get-master-addr-by-name", "mymaster"];

interface State {
  incarnation: number;
  now: Micros;
  calls: number;
  scanAt: Micros | null;
  /** `confirmBy` is null once the server has confirmed the subscription. */
  subscription: { readonly watch: number; readonly channel: string; readonly confirmBy: Micros | null } | null;
}

export class RedissonDriver implements Driver {
  readonly #servers: readonly ProcessId[];
  readonly #env: Env;
  readonly #outcomes: DriverOutcome[] = [];
  #state: State = { incarnation: 0, now: 0, calls: 0, scanAt: null, subscription: null };
  #parts;

  constructor(servers: readonly ProcessId[], env: Env) {
    this.#servers = servers;
    this.#env = env;
    this.#parts = this.#newParts();
  }

  call(request: RedissonRequest): number {
    const state = this.#state;
    state.calls += 1;
    if ("args" in request) this.#parts.commands.call(state.calls, request, state.now);
    else {
      state.subscription = {
        watch: state.calls,
        channel: request.channel,
        confirmBy: state.now + SUBSCRIPTION_TIMEOUT,
      };
      this.#sendOnChannel("SUBSCRIBE");
    }
    return state.calls;
  }

  watch(): number {
    throw new Error("a subscription is a call, since it is confirmed");
  }

  unwatch(): void {
    this.#sendOnChannel("UNSUBSCRIBE");
    this.#state.subscription = null;
  }

  forget(number: number): void {
    this.#parts.commands.forget(number);
  }

  cancel(number: number): void {
    this.forget(number);
  }

  on(input: ProcessInput, { awake: now }: Stamp): readonly DriverOutcome[] {
    this.#state.now = now;
    if (input.type === "boot") this.#boot(input.incarnation);
    const { commands, main, pubSub, sentinel } = this.#parts;
    commands.on(main.on(input, now), now);
    this.#onPubSubEvents(pubSub.on(input, now));
    this.#onSentinelEvents(sentinel.on(input, now));
    return this.take();
  }

  take(): readonly DriverOutcome[] {
    return this.#outcomes.splice(0);
  }

  timers(): Micros[] {
    const { scanAt, subscription } = this.#state;
    const ofConns = this.#conns().map((conn) => conn.nextDue());
    return running([scanAt, subscription?.confirmBy ?? null, ...ofConns, ...this.#parts.commands.timers()]);
  }

  checkpoint() {
    const conns = this.#conns().map((conn) => conn.checkpoint());
    return { state: { ...this.#state }, conns, commands: this.#parts.commands.checkpoint() };
  }

  restore({ state, conns, commands }: ReturnType<RedissonDriver["checkpoint"]>): void {
    this.#state = { ...state };
    this.#parts = this.#newParts();
    this.#parts.commands.restore(commands);
    for (const [i, conn] of this.#conns().entries()) conn.restore(present(conns[i], "a connection"));
  }

  /** Recreated at each boot, because connection names include the incarnation. */
  #newParts() {
    const { id, out } = this.#env;
    const conn = (use: string, to = present(this.#servers[0], "a server")) =>
      new RedisConn(
        { name: `${id}/${this.#state.incarnation}/${use}`, timeout: TIMEOUT, reconnectAfter: RECONNECTION_DELAY },
        to,
        out,
      );
    const main = conn("commands");
    const commands = new CommandExecutor(main, (outcome) => this.#outcomes.push(outcome));
    return { main, commands, pubSub: conn("pubsub"), sentinel: conn("sentinel", SENTINEL) };
  }

  #conns(): readonly RedisConn[] {
    return [this.#parts.main, this.#parts.pubSub, this.#parts.sentinel];
  }

  #boot(incarnation: number): void {
    this.#state.incarnation = incarnation;
    this.#parts = this.#newParts();
    if (this.#servers.length > 1) this.#state.scanAt = this.#state.now;
    else this.#switchPrimary(this.#parts.main.server);
  }

  #onSentinelEvents(events: readonly ConnEvent[]): void {
    for (const event of events)
      if (event.type === "reply" && event.reply.type === "array")
        this.#switchPrimary(summarizeReply(present(event.reply.items[0], "a host")) as ProcessId);
    const { scanAt, now } = this.#state;
    if (scanAt === null || now < scanAt) return;
    this.#parts.sentinel.call(WHO_IS_PRIMARY, now);
    this.#state.scanAt = now + SCAN_INTERVAL;
  }

  #switchPrimary(primary: ProcessId): void {
    const { main, pubSub, commands } = this.#parts;
    const { now } = this.#state;
    if (primary !== main.server) {
      commands.on(main.moveTo(primary, now), now);
      pubSub.moveTo(primary, now);
    }
    main.open(now);
    pubSub.open(now);
  }

  /** A new connection subscribes again. What was published in between is lost. */
  #onPubSubEvents(events: readonly ConnEvent[]): void {
    const { subscription, now } = this.#state;
    if (subscription === null) return;
    const { watch, confirmBy } = subscription;
    for (const { type } of events) {
      if (type === "connected") this.#sendOnChannel("SUBSCRIBE");
      if (type === "push") this.#outcomes.push({ type: "event", watch, event: { type: "message" } });
    }
    if (confirmBy === null) return;
    if (events.some(({ type }) => type === "reply")) {
      this.#state.subscription = { ...subscription, confirmBy: null };
      this.#outcomes.push({ type: "answer", ticket: watch, body: { watch } });
    } else if (confirmBy <= now) {
      this.unwatch();
      this.#outcomes.push({ type: "error", ticket: watch, error: NOT_SUBSCRIBED, unknown: false });
    }
  }

  #sendOnChannel(command: string): void {
    const { subscription, now } = this.#state;
    if (subscription !== null && this.#parts.pubSub.isOpen)
      this.#parts.pubSub.call([command, subscription.channel], now);
  }
}
