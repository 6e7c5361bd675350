/** Server administration commands, such as INFO, ROLE, REPLICAOF, WAIT, CONFIG, CLIENT and DEBUG. */
import { type Micros, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { lower } from "./bytes.ts";
import type { RedisServerConfig } from "./config.ts";
import type { RoleReason } from "./events.ts";
import { toDouble, toInt64 } from "./numbers.ts";
import { array, bulk, bulks, error, int, NIL, NIL_ARRAY, OK, type RedisReply, status, SYNTAX } from "./reply.ts";
import { type RedisSession, subscriptions } from "./session.ts";
import { setCaching, setTracking, trackingInfo } from "./tracking-commands.ts";
import { progress, wait, type WaitView } from "./waits.ts";

/** The part of the server that these commands can read and control. */
export interface RedisServerView extends WaitView {
  readonly release: string;
  readonly config: RedisServerConfig;
  readonly startedAt: Micros;
  follow(primary: ProcessId, why: RoleReason): void;
  lead(why: RoleReason): void;
  readonly isRewriting: boolean;
  rewriteFile(keepOld: boolean): void;
  removeFile(): void;
  setActiveExpire(on: boolean): void;
  sleepUntil(until: Micros): void;
  /** Closes a client's connection. The caller's own is closed after the reply. */
  hangUp(session: RedisSession, asker: RedisSession): void;
}

/** Executes a server command. Returns null if the reply is deferred. */
export function serverCommand(
  server: RedisServerView,
  session: RedisSession,
  name: string,
  args: readonly string[],
  n: number,
  mayBlock: boolean,
): RedisReply | null {
  switch (name) {
    case "wait":
    case "waitaof":
      return wait(server, session, args, n, mayBlock);
    case "config":
      return config(server, args);
    case "client":
      return client(server, session, args);
    case "command":
      return lower(args[1] ?? "") === "count"
        ? int(server.executor.commands.size)
        : error("ERR COMMAND is not carried out here");
    case "debug":
      return debug(server, args);
    case "info":
      return bulk(info(server, args.slice(1).map(lower)));
    case "role":
      return role(server);
    case "replicaof":
    case "slaveof":
      return replicaOf(server, session, args);
    case "bgrewriteaof":
      if (server.isRewriting) return error("ERR Background append only file rewriting already in progress");
      if (server.options.flag("appendonly")) server.rewriteFile(true);
      return status("Background append only file rewriting started");
    case "slowlog":
      return lower(args[1] ?? "") === "len" ? int(0) : lower(args[1] ?? "") === "reset" ? OK : array([]);
    case "acl":
      return lower(args[1] ?? "") === "whoami"
        ? bulk("default")
        : bulks([
            `user default on nopass ${server.executor.keys.rules.sanitizePayloadShown ? "sanitize-payload " : ""}~* &* +@all`,
          ]);
    case "cluster":
    case "readonly":
    case "readwrite":
    case "asking":
      return error("ERR This instance has cluster support disabled");
    case "lastsave":
      return int(Math.floor(server.startedAt / SECOND));
    default:
      return error(`ERR ${name.toUpperCase()}: there are no snapshot files here`);
  }
}

function config(server: RedisServerView, args: readonly string[]): RedisReply {
  switch (lower(args[1] ?? "")) {
    case "get":
      return server.options.get(args.slice(2));
    case "set": {
      if (args.length % 2 !== 0) return error(SYNTAX);
      const had = server.options.flag("appendonly");
      const reply = server.options.set(args.slice(2));
      const has = server.options.flag("appendonly");
      if (!had && has) server.rewriteFile(false);
      if (had && !has) server.removeFile();
      return reply;
    }
    case "resetstat":
      return OK;
    default:
      return error("ERR The server is running without a config file");
  }
}

function client(server: RedisServerView, session: RedisSession, args: readonly string[]): RedisReply {
  const line = (one: RedisSession): string =>
    `id=${one.number} addr=${one.id} name=${one.name} db=${one.db} sub=${one.channels.length} psub=${one.patterns.length} multi=${one.queue === null ? -1 : one.queue.length} watch=${one.watched.length}\n`;
  switch (lower(args[1] ?? "")) {
    case "id":
      return int(session.number);
    case "getname":
      return session.name === "" ? NIL : bulk(session.name);
    case "setname": {
      const name = args[2] ?? "";
      if (/[^!-~]/.test(name)) return error("ERR Client names cannot contain spaces, newlines or special characters.");
      session.name = name;
      return OK;
    }
    case "kill":
      return kill(server, session, args.slice(2));
    case "unblock":
      return unblock(server, args.slice(2));
    case "tracking":
      return setTracking(session, args.slice(2), server.executor.sessions);
    case "caching":
      return setCaching(session, args[2] ?? "");
    case "getredir":
      return int(session.tracking?.redirect ?? -1);
    case "trackinginfo":
      return trackingInfo(session);
    case "setinfo":
      return checkInfo(args.slice(2));
    case "no-evict":
    case "no-touch":
      return ["on", "off"].includes(lower(args[2] ?? "")) ? OK : error(SYNTAX);
    case "info":
      return bulk(line(session));
    case "list":
      return bulk(server.executor.sessions.map(line).join(""));
    default:
      return OK;
  }
}

/** Validates CLIENT SETINFO. The values are not stored, because the simulated CLIENT LIST omits those columns. */
function checkInfo([name = "", value = ""]: readonly string[]): RedisReply {
  if (!["lib-name", "lib-ver"].includes(lower(name))) return error(`ERR Unrecognized option '${name}'`);
  return /[^!-~]/.test(value) ? error(`ERR ${name} cannot contain spaces, newlines or special characters.`) : OK;
}

/** CLIENT KILL by ID or address, including the old syntax. The caller is skipped unless SKIPME is no. */
function kill(server: RedisServerView, own: RedisSession, args: readonly string[]): RedisReply {
  const { sessions } = server.executor;
  if (args.length === 1) {
    const found = sessions.find(({ id }) => id === args[0]);
    if (found === undefined) return error("ERR No such client");
    server.hangUp(found, own);
    return OK;
  }
  let skipsOwn = true;
  const tests: ((one: RedisSession) => boolean)[] = [];
  for (let i = 0; i < args.length; i += 2) {
    const value = args[i + 1];
    if (value === undefined) return error(SYNTAX);
    switch (lower(args[i] as string)) {
      case "id": {
        const number = toInt64(value);
        if (number === null || number < 1n) return error("ERR client-id should be greater than 0");
        tests.push((one) => BigInt(one.number) === number);
        break;
      }
      case "addr":
        tests.push(({ id }) => id === value);
        break;
      case "type":
        if (!["normal", "master", "replica", "slave", "pubsub"].includes(lower(value)))
          return error(`ERR Unknown client type '${value}'`);
        tests.push((one) => lower(value) === (subscriptions(one) > 0 ? "pubsub" : "normal"));
        break;
      case "user":
        if (value !== "default") return error(`ERR No such user '${value}'`);
        break;
      case "skipme":
        if (lower(value) !== "yes" && lower(value) !== "no") return error(SYNTAX);
        skipsOwn = lower(value) === "yes";
        break;
      default:
        return error(SYNTAX);
    }
  }
  const doomed = sessions.filter((one) => !(skipsOwn && one === own) && tests.every((test) => test(one)));
  for (const one of doomed) server.hangUp(one, own);
  return int(doomed.length);
}

function unblock(server: RedisServerView, [number = "", how = "timeout", ...more]: readonly string[]): RedisReply {
  const word = lower(how);
  if (more.length > 0) return error(SYNTAX);
  if (word !== "timeout" && word !== "error") return error("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
  const wanted = toInt64(number);
  if (wanted === null) return error("ERR value is not an integer or out of range");
  const found = server.executor.sessions.find((one) => BigInt(one.number) === wanted);
  if (found?.blocked == null) return int(0);
  if (word === "error") server.executor.unblock(found, error("UNBLOCKED client unblocked via CLIENT UNBLOCK"));
  else if (found.blocked.type === "list") server.executor.unblock(found, NIL_ARRAY);
  else server.executor.unblock(found, progress(server, found, found.blocked).reply);
  return int(1);
}

function debug(server: RedisServerView, args: readonly string[]): RedisReply {
  const [, sub = "", value = ""] = args;
  switch (lower(sub)) {
    case "set-active-expire":
      if (args.length !== 3) break;
      server.setActiveExpire(toInt64(value) !== 0n);
      return OK;
    case "sleep":
      if (args.length !== 3) break;
      server.sleepUntil(server.now + Math.max(0, Math.round((toDouble(value) ?? 0) * SECOND)));
      return OK;
    case "jmap":
      return OK;
  }
  return error(`ERR unknown subcommand or wrong number of arguments for '${sub}'. Try DEBUG HELP.`);
}

function replicaOf(server: RedisServerView, session: RedisSession, args: readonly string[]): RedisReply {
  const [, host = "", port = ""] = args;
  const why = { rule: "replicaof", by: session.id } as const;
  if (lower(host) === "no" && lower(port) === "one") {
    server.lead(why);
    return OK;
  }
  const number = toInt64(port);
  if (number === null || number < 0n || number > 65_535n) return error("ERR Invalid master port");
  const peer = server.config.peers.find((one) => one.port === Number(number) && (one.host === host || one.id === host));
  // An unknown host is unreachable, so the link stays down, as with a wrong address.
  const primary = peer?.id ?? (`${host}:${port}` as ProcessId);
  if (server.link?.primary === primary) return status("OK Already connected to specified master");
  server.follow(primary, why);
  return OK;
}

function addressOf(server: RedisServerView, id: ProcessId): { readonly host: string; readonly port: number } {
  const peer = server.config.peers.find((one) => one.id === id);
  if (peer !== undefined) return peer;
  const [host = "", port = "0"] = id.split(":");
  return { host, port: Number(port) };
}

function role(server: RedisServerView): RedisReply {
  const { link, stream } = server;
  if (link === null)
    return array([
      bulk("master"),
      int(stream.offset),
      array(
        stream.followers.map(([, { id, acked }]) => {
          const { host, port } = addressOf(server, id);
          return bulks([host, String(port), String(acked)]);
        }),
      ),
    ]);
  const { host, port } = addressOf(server, link.primary);
  const offset = link.state === "connected" ? stream.offset : -1;
  return array([bulk("slave"), bulk(host), int(port), bulk(link.state), int(offset)]);
}

type Section = (server: RedisServerView) => readonly string[];

const SECTIONS: Readonly<Record<string, Section>> = {
  server: ({ release, now, startedAt, options }) => [
    `redis_version:${release}`,
    "redis_mode:standalone",
    `tcp_port:${options.text("port")}`,
    `uptime_in_seconds:${Math.floor((now - startedAt) / SECOND)}`,
    `hz:${options.text("hz")}`,
  ],
  clients: ({ executor: { sessions } }) => [
    `connected_clients:${sessions.length}`,
    `blocked_clients:${sessions.filter(({ blocked }) => blocked !== null).length}`,
  ],
  persistence: ({ options }) => ["loading:0", `aof_enabled:${options.flag("appendonly") ? 1 : 0}`],
  stats: ({ executor: { sessions } }) => [
    `pubsub_channels:${new Set(sessions.flatMap(({ channels }) => channels)).size}`,
    `pubsub_patterns:${new Set(sessions.flatMap(({ patterns }) => patterns)).size}`,
    `pubsub_clients:${sessions.filter((session) => subscriptions(session) > 0).length}`,
  ],
  replication,
  keyspace: ({ executor: { keys } }) => {
    const counts = new Map<number, { keys: number; expires: number }>();
    for (const { db, expireAt } of keys.entries()) {
      const count = counts.get(db) ?? { keys: 0, expires: 0 };
      counts.set(db, { keys: count.keys + 1, expires: count.expires + (expireAt === null ? 0 : 1) });
    }
    return [...counts]
      .sort(([a], [b]) => a - b)
      .map(([db, count]) => `db${db}:keys=${count.keys},expires=${count.expires},avg_ttl=0`);
  },
};

function replication(server: RedisServerView): readonly string[] {
  const { link, stream, now } = server;
  const lines = [`role:${link === null ? "master" : "slave"}`];
  if (link !== null) {
    const { host, port } = addressOf(server, link.primary);
    lines.push(
      `master_host:${host}`,
      `master_port:${port}`,
      `master_link_status:${link.state === "connected" ? "up" : "down"}`,
      `master_last_io_seconds_ago:${link.state === "connected" ? Math.floor((now - link.heardAt) / SECOND) : -1}`,
      `master_sync_in_progress:${link.state === "sync" ? 1 : 0}`,
      `slave_read_repl_offset:${stream.offset}`,
      `slave_repl_offset:${stream.offset}`,
    );
    if (link.downSince !== null)
      lines.push(`master_link_down_since_seconds:${Math.floor((now - link.downSince) / SECOND)}`);
    lines.push("slave_priority:100", `slave_read_only:${server.options.flag("replica-read-only") ? 1 : 0}`);
  }
  lines.push(`connected_slaves:${stream.followers.length}`);
  for (const [i, [, { id, acked, heardAt }]] of stream.followers.entries()) {
    const { host, port } = addressOf(server, id);
    const lag = Math.floor((now - heardAt) / SECOND);
    lines.push(`slave${i}:ip=${host},port=${port},state=online,offset=${acked},lag=${lag}`);
  }
  lines.push(
    "master_failover_state:no-failover",
    `master_replid:${stream.replid}`,
    `master_replid2:${stream.former?.replid ?? "0".repeat(40)}`,
    `master_repl_offset:${stream.offset}`,
    `second_repl_offset:${stream.former === null ? -1 : stream.former.until + 1}`,
    `repl_backlog_active:${stream.isActive || (stream.offset > 0 && link !== null) ? 1 : 0}`,
    `repl_backlog_size:${server.options.text("repl-backlog-size")}`,
    `repl_backlog_first_byte_offset:${stream.backlogStart + 1}`,
    `repl_backlog_histlen:${stream.offset - stream.backlogStart}`,
  );
  return lines;
}

function info(server: RedisServerView, wanted: readonly string[]): string {
  const all = wanted.length === 0 || wanted.some((name) => ["all", "default", "everything"].includes(name));
  return Object.entries(SECTIONS)
    .filter(([name]) => all || wanted.includes(name))
    .map(([name, lines]) => `# ${name.slice(0, 1).toUpperCase()}${name.slice(1)}\r\n${lines(server).join("\r\n")}\r\n`)
    .join("\r\n");
}
