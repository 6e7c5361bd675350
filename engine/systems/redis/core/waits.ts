/** WAIT and WAITAOF, which block a client until enough replicas have acknowledged or fsynced its writes. */
import { type Micros, MS } from "../../../base/units.ts";
import { lower } from "./bytes.ts";
import type { Durability } from "./durability.ts";
import type { Executor } from "./executor.ts";
import { int64, INT64_MAX, integer } from "./numbers.ts";
import type { RedisOptions } from "./options.ts";
import type { Link, ReplicationStream } from "./replication.ts";
import { array, error, int, RedisCommandError, type RedisReply } from "./reply.ts";
import type { Blocked, RedisSession } from "./session.ts";

/** The part of the server that WAIT and WAITAOF use. */
export interface WaitView {
  readonly options: RedisOptions;
  readonly executor: Executor;
  readonly stream: ReplicationStream;
  readonly durability: Durability;
  readonly link: Link | null;
  /** Awake time of the current command. */
  readonly now: Micros;
  requestAcks(): void;
}

type Wait = Blocked & { readonly type: "wait" };
type WaitRequest = Pick<Wait, "replicas" | "local" | "until">;

const NOT_POSITIVE = "ERR value is out of range, must be positive";
const NO_FILE = "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

/** Handles WAIT and WAITAOF. Returns null if the client blocks and the reply is deferred. */
export function wait(
  server: WaitView,
  session: RedisSession,
  [name = "", ...args]: readonly string[],
  n: number,
  mayBlock: boolean,
): RedisReply | null {
  const asked = lower(name) === "wait" ? readWait(server, args) : readWaitAof(server, args);
  const blocked: Wait = { type: "wait", n, offset: session.wrote, ...asked };
  const { isEnough, reply } = progress(server, session, blocked);
  if (isEnough || !mayBlock) return reply;
  session.blocked = blocked;
  server.requestAcks();
  return null;
}

/** Returns whether the wait is satisfied, and the reply that the client would get if it ended now. */
export function progress(
  server: WaitView,
  session: RedisSession,
  { offset, replicas, local }: Wait,
): { readonly isEnough: boolean; readonly reply: RedisReply } {
  const count = server.stream.countAcknowledged(offset, local === null ? "acked" : "synced");
  if (local === null) return { isEnough: count >= replicas, reply: int(count) };
  const hasFile = server.options.flag("appendonly");
  if (local && !hasFile) return { isEnough: true, reply: error(NO_FILE) };
  const isSynced = hasFile && server.durability.synced.writes >= session.filed;
  return { isEnough: count >= replicas && (isSynced || !local), reply: array([int(isSynced), int(count)]) };
}

function readWait(server: WaitView, [replicas = "", timeout = ""]: readonly string[]): WaitRequest {
  if (server.link !== null)
    throw new RedisCommandError(
      "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.",
    );
  return { replicas: integer(replicas), local: null, until: readTimeout(server, timeout) };
}

function readWaitAof(server: WaitView, [own = "", others = "", timeout = ""]: readonly string[]): WaitRequest {
  const local = integer(own);
  if (local !== 0 && local !== 1) throw new RedisCommandError("ERR value is out of range, value must between 0 and 1");
  const replicas = integer(others, NOT_POSITIVE);
  if (replicas < 0) throw new RedisCommandError(NOT_POSITIVE);
  const until = readTimeout(server, timeout);
  if (server.link !== null)
    throw new RedisCommandError(
      "ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated.",
    );
  return { replicas, local: local === 1, until };
}

function readTimeout({ now, executor: { keys } }: WaitView, text: string): Micros | null {
  const ms = int64(text, "ERR timeout is not an integer or out of range");
  if (ms < 0n) throw new RedisCommandError("ERR timeout is negative");
  if (keys.rules.overflowsRefused && ms > INT64_MAX - BigInt(keys.now))
    throw new RedisCommandError("ERR timeout is out of range");
  return ms === 0n ? null : now + Number(ms) * MS;
}
