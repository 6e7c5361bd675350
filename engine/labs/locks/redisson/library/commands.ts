/**
 * Redisson's command executor. It retries after a failure, and appends WAIT if it knows of replicas. It waits for the
 * replicas that the primary reports as connected, and accepts one acknowledgement. With none connected, it omits WAIT.
 */
import { type Micros, MS } from "../../../../base/units.ts";
import type { DriverOutcome } from "../../../../systems/contract/driver.ts";
import type { ConnEvent, RedisConn, RedisTicket } from "../../../../systems/redis/core/client.ts";
import { summarizeReply } from "../../../../systems/redis/core/messages.ts";
import type { RedisReply } from "../../../../systems/redis/core/reply.ts";
import {
  NO_RESPONSE,
  NOT_SYNCED,
  NOT_WRITTEN,
  RETRY_ATTEMPTS,
  RETRY_DELAY,
  SLAVES_SYNC_TIMEOUT,
  TIMEOUT,
} from "./settings.ts";

export interface RedissonCommand {
  readonly args: readonly string[];
  /** If omitted, the command does not wait for replicas. */
  readonly sync?: "checked" | "unchecked";
  /** Whether the command is retried even if it may already have been executed. */
  readonly repeats: boolean;
}

type Stage =
  | { readonly is: "unsent"; readonly retryAt: Micros }
  | { readonly is: "counting"; readonly ticket: RedisTicket }
  | { readonly is: "sent"; readonly ticket: RedisTicket; readonly wait: RedisTicket | null }
  | { readonly is: "syncing"; readonly ticket: RedisTicket; readonly reply: RedisReply };

interface Call extends RedissonCommand {
  readonly number: number;
  readonly attempts: number;
}

export interface CommandsCheckpoint {
  readonly open: ReadonlyMap<number, Call & { readonly stage: Stage }>;
  readonly replicas: number | null;
}

export class CommandExecutor {
  readonly #conn: RedisConn;
  readonly #emit: (outcome: DriverOutcome) => void;
  #open = new Map<number, Call & { readonly stage: Stage }>();
  /** The number of connected replicas. Null if it must be queried again. */
  #replicas: number | null = null;

  constructor(conn: RedisConn, emit: (outcome: DriverOutcome) => void) {
    this.#conn = conn;
    this.#emit = emit;
  }

  call(number: number, command: RedissonCommand, now: Micros): void {
    this.#send({ ...command, number, attempts: 0 }, now);
  }

  forget(number: number): void {
    this.#open.delete(number);
  }

  on(events: readonly ConnEvent[], now: Micros): void {
    for (const event of events)
      for (const call of this.#open.values()) {
        const { stage } = call;
        if (stage.is === "unsent") {
          if (event.type === "connected") this.#send(call, now);
        } else if (event.type === "reply" && event.ticket === stage.ticket)
          this.#onReply(call, stage, event.reply, now);
        else if (event.type === "lost" && event.ticket === stage.ticket) this.#onConnectionLost(call, now);
      }
    for (const call of this.#open.values())
      if (call.stage.is === "unsent" && call.stage.retryAt <= now) this.#send(call, now);
  }

  timers(): Micros[] {
    return [...this.#open.values()].flatMap(({ stage }) => (stage.is === "unsent" ? [stage.retryAt] : []));
  }

  checkpoint(): CommandsCheckpoint {
    return { open: new Map(this.#open), replicas: this.#replicas };
  }

  restore({ open, replicas }: CommandsCheckpoint): void {
    this.#open = new Map(open);
    this.#replicas = replicas;
  }

  #send(call: Call, now: Micros): void {
    const conn = this.#conn;
    if (!conn.isOpen) return this.#retry(call, NOT_WRITTEN, now);
    const replicas = call.sync === undefined ? 0 : this.#replicas;
    if (replicas === null)
      return this.#setStage(call, { is: "counting", ticket: conn.call(["INFO", "replication"], now) });
    if (replicas === 0) return this.#setStage(call, { is: "sent", ticket: conn.call(call.args, now), wait: null });
    const ticket = conn.call(call.args, now, TIMEOUT + SLAVES_SYNC_TIMEOUT);
    const wait = conn.call(
      ["WAIT", String(replicas), String(SLAVES_SYNC_TIMEOUT / MS)],
      now,
      TIMEOUT + SLAVES_SYNC_TIMEOUT,
    );
    this.#setStage(call, { is: "sent", ticket, wait });
  }

  #onReply(call: Call, stage: Exclude<Stage, { is: "unsent" }>, reply: RedisReply, now: Micros): void {
    const text = summarizeReply(reply);
    if (reply.type === "error") return this.#fail(call, `RedisException: ${text}`);
    switch (stage.is) {
      case "counting":
        this.#replicas = Number(/connected_slaves:(\d+)/.exec(text)?.[1] ?? 0);
        return this.#send(call, now);
      case "sent":
        return stage.wait === null
          ? this.#answer(call, reply)
          : this.#setStage(call, { is: "syncing", ticket: stage.wait, reply });
      case "syncing":
        if (Number(text) !== this.#replicas) this.#replicas = null;
        return text === "0" && call.sync === "checked" ? this.#fail(call, NOT_SYNCED) : this.#answer(call, stage.reply);
    }
  }

  #onConnectionLost(call: Call, now: Micros): void {
    if (call.repeats) this.#retry(call, NO_RESPONSE, now);
    else this.#fail(call, NO_RESPONSE);
  }

  #retry(call: Call, error: string, now: Micros): void {
    if (call.attempts >= RETRY_ATTEMPTS) return this.#fail(call, error);
    this.#setStage({ ...call, attempts: call.attempts + 1 }, { is: "unsent", retryAt: now + RETRY_DELAY });
  }

  #setStage(call: Call, stage: Stage): void {
    this.#open.set(call.number, { ...call, stage });
  }

  #answer({ number }: Call, reply: RedisReply): void {
    this.forget(number);
    this.#emit({ type: "answer", ticket: number, body: { reply } });
  }

  #fail({ number }: Call, error: string): void {
    this.forget(number);
    this.#emit({ type: "error", ticket: number, error, unknown: true });
  }
}
