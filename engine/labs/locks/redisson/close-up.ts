/** The close-up of a Redisson lock: each server's hash, the scripts that a client runs, and its watchdog. */
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { AnyEvent } from "../../../bus/events.ts";
import type { CloseUp, RecordReader, ShortRequest, TimerReader } from "../../../systems/contract/close-up.ts";
import { summarizeReply } from "../../../systems/redis/core/messages.ts";
import type { ClientCommand } from "../../../systems/redis/core/protocol.ts";
import type { RedisAnswer } from "../../../systems/redis/driver.ts";
import { RedisOracle } from "../../../systems/redis/oracle.ts";
import type { ClientTimer, RecordFields, RequestResult } from "../../../trace/close-up.ts";
import { clientIds, type LabConfig, paramsOf, programOf, serverIds } from "../../config.ts";
import { watchdogPeriod } from "./library/settings.ts";
import { numbersIn } from "./locals.ts";
import { purposeOf, tokenKeyOf } from "./scripts.ts";

export const closeUp = (config: LabConfig): CloseUp => ({
  record: hashReader(config),
  requestIn: (data) => requestIn(data, config.servers > 1),
  timerOf(client) {
    const index = clientIds(config).indexOf(client);
    return new LockerTimer(programOf(config, index) === "redisson-lease-time" ? null : paramsOf(config, index).ttl);
  },
});

function hashReader(config: LabConfig): RecordReader {
  const servers = serverIds(config);
  const hashes = new RedisOracle(config.lock, "value", servers);
  const tokens = new RedisOracle(tokenKeyOf(config.lock), "value", servers);
  const hasTokens = config.variant === "fenced";
  const fieldsOn = (server: ProcessId): RecordFields | null => {
    const stored = hashes.storedOn(server);
    const token = tokens.storedOn(server)?.value;
    // The token has a key of its own, which outlives the hash.
    if (stored === undefined) return token === undefined ? null : { token };
    const [, identity = stored.value, holdCount = ""] = /^(.*)=(\d+)$/.exec(stored.value) ?? [];
    return { holder: { identity }, holdCount, ttl: stored.ttl, ...(token !== undefined && { token }) };
  };
  return {
    add: (traced) => [hashes.add(traced), tokens.add(traced)].includes(true),
    record: () => ({
      kind: "hash",
      name: config.lock,
      shown: ["holder", "holdCount", "ttl", ...(hasTokens ? (["token"] as const) : [])],
      copies: servers.map((server) => ({ server, fields: fieldsOn(server) })),
    }),
  };
}

type Results = (numbers: readonly number[]) => RequestResult[];

const NOT_OWNER: RequestResult = { is: "notOwner", isFailure: true };
/** See `LockScripts` for the replies. */
const RESULTS: Readonly<Record<string, Results>> = {
  lock: ([left, token]) => {
    if (left === undefined) return [{ is: "locked" }];
    if (left === -1 && token !== undefined) return [{ is: "token", value: token }];
    return [{ is: "busy", value: left, isFailure: true }];
  },
  renew: ([isRenewed]) => [isRenewed ? { is: "renewed" } : NOT_OWNER],
  unlock: ([isFree]) => [isFree === undefined ? NOT_OWNER : { is: isFree ? "released" : "stillHeld" }],
  WAIT: ([value = 0]) => [{ is: "replicas", value, ...(value === 0 && { isFailure: true }) }],
  SUBSCRIBE: () => [{ is: "text", value: "OK" }],
};

function requestIn(data: unknown, hasReplicas: boolean): ShortRequest | null {
  const [command = "", script = "", keyCount, ...rest] = (data as ClientCommand).args;
  const name = command === "EVAL" ? purposeOf(script) : command;
  const results = RESULTS[name];
  if (results === undefined) return null;
  const resultsIn = (response: unknown): RequestResult[] => {
    const answer = response as RedisAnswer;
    if (answer.reply.type !== "error") return results(numbersIn(answer));
    return [{ is: "text", value: summarizeReply(answer.reply).replace(/ .*/s, ""), isFailure: true }];
  };
  if (command !== "EVAL") return { text: name, joinsPrevious: name === "WAIT", resultsIn };
  // The lease time is the first argument after the keys.
  const lease = name === "lock" ? ` ${(Number(rest[Number(keyCount)]) * MS) / SECOND} s` : "";
  const text = `EVAL ${name}${lease}`;
  return { text, resultsIn, ...(hasReplicas && name === "lock" && { alone: `${text}, no WAIT` }) };
}

class LockerTimer implements TimerReader {
  timer: ClientTimer | null = null;
  /** Null if a lease time has switched the watchdog off. */
  readonly #ttl: Micros | null;
  /** The time that the holder had left, according to the last refusal. */
  #left: Micros = 0;

  constructor(ttl: Micros | null) {
    this.#ttl = ttl;
  }

  receive(response: unknown, request: string): void {
    if (request.startsWith("EVAL lock")) this.#left = (numbersIn(response as RedisAnswer)[0] ?? 0) * MS;
  }

  add(event: AnyEvent, now: Micros): void {
    if (this.timer?.is === "threw") return;
    if (event.type === "program-knows" && event.name === "exception" && event.value !== null)
      this.timer = { is: "threw", exception: event.value.replace(/:.*/s, "") };
    else if (event.type === "lock-believes" && this.#ttl === null)
      this.timer = event.holds ? { is: "noWatchdog" } : null;
    else if (event.type === "program-state" && event.state === "done") this.timer = null;
    else if (event.type === "program-step") this.#onStep(event.thread, event.step, event.waits, now);
  }

  #onStep(thread: string, step: string | null, waits: string | null, now: Micros): void {
    if (thread === "watchdog") {
      if (step === null) this.timer = { is: "watchdogStopped" };
      else if (waits === "time") this.timer = { is: "watchdog", startedAt: now, span: watchdogPeriod(this.#ttl ?? 0) };
    } else if (step === "wait" && waits === "event" && this.#left >= 0)
      this.timer = { is: "retry", startedAt: now, span: this.#left };
    else if (this.timer?.is === "retry" && step !== "wait") this.timer = null;
  }
}
