/** Sends a trace's commands to a real Redis, and returns the trace with that server's replies. */
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "../../../engine/base/assert.ts";
import type { RedisReply } from "../../../engine/systems/redis/core/reply.ts";
import { until } from "../loopback.ts";
import type { Installed } from "../real-system.ts";
import { ServerProcess } from "../server-process.ts";
import type { TraceLine } from "../trace-lines.ts";
import { ask, configureSentinel, RealRedisConnection, startSentinel, startServer } from "./real-server.ts";
import {
  ASK_FOR_PRIMARY,
  ClientIds,
  isSettled,
  matches,
  portIn,
  readable,
  readablePush,
  type RedisLine,
  SENTINEL,
  SERVICE,
  toBytes,
} from "./trace.ts";

const PUSH_WITHIN_MS = 3_000;
/** A blocked client gets no sign that the server has read its command. */
const SETTLE_MS = 100;
const SYNC_WITHIN_MS = 20_000;
/** A sentinel asks for INFO only every 10 s, and may need two answers before it reconfigures a server. */
const SENTINEL_WITHIN_MS = 60_000;

export async function recordTrace(installed: Installed, program: readonly TraceLine[]): Promise<readonly TraceLine[]> {
  const recorder = new Recorder(installed);
  const lines: TraceLine[] = [];
  try {
    // Steps are sequential.
    for (const line of program) lines.push(...(await recorder.runStep(line as RedisLine)));
    return lines;
  } finally {
    await recorder.close();
  }
}

class Recorder {
  readonly #installed: Installed;
  readonly #servers = new Map<string, ServerProcess>();
  readonly #connections = new Map<string, RealRedisConnection>();
  /** The replies to `send` lines that no `replies` line has taken yet. */
  #replies: { readonly conn: string; readonly reply: RedisReply }[] = [];
  readonly #ids = new ClientIds();
  #options: readonly string[] = [];

  constructor(installed: Installed) {
    this.#installed = installed;
  }

  async runStep(line: RedisLine): Promise<readonly TraceLine[]> {
    if (line.op === "cmd") return [await this.#command(line)];
    if (line.op === "push" || line.op === "nopush") return this.#pushes(line.op, line.conn);
    if (line.op === "replies") return [await this.#takeReplies(line.conn)];
    if (line.op === "primary") return [{ op: "primary", node: await this.#primary() }];
    await this.#runControlStep(line);
    return [line];
  }

  async close(): Promise<void> {
    await Promise.all([...this.#servers.values()].map((server) => server.remove()));
  }

  /** Runs a step that has no reply. */
  async #runControlStep(line: RedisLine): Promise<unknown> {
    switch (line.op) {
      case "case":
        this.#options = line.conf ?? [];
        return startServer(await this.#server("main"), this.#installed, this.#options);
      case "sentinel":
        return this.#sentinel(line.downAfterMs);
      case "settle":
        return this.#awaitSettled();
      case "restart":
        if (line.node === SENTINEL) return startSentinel(await this.#server(SENTINEL), this.#installed);
        return startServer(await this.#server(line.node), this.#installed, this.#options);
      case "node":
        return this.#replica(await this.#server(line.node), await this.#server(line.replicaof));
      case "cut":
        // Disconnect the replica by pointing it at a server that is never started.
        return ask((await this.#server(line.node)).port, [
          "REPLICAOF",
          "127.0.0.1",
          String((await this.#server("")).port),
        ]);
      case "kill":
        return (await this.#server(line.node)).kill();
      case "open":
        return this.#connections.set(
          line.conn,
          await RealRedisConnection.open((await this.#server(line.node ?? "main")).port),
        );
      case "close":
        return this.#connection(line.conn).command(["QUIT"]);
      case "send":
        void this.#connection(line.conn)
          .command(line.args.map(toBytes))
          .then((reply) => reply && this.#replies.push({ conn: line.conn, reply }));
        return sleep(SETTLE_MS);
      case "sleep":
        return sleep(line.ms);
      case "note":
        return null;
      default:
        throw new Error(`${line.op} cannot be recorded`);
    }
  }

  async #command(line: RedisLine & { readonly op: "cmd" }): Promise<TraceLine> {
    const reply = await this.#connection(line.conn).command(this.#ids.expand(line.args).map(toBytes));
    if (reply === null) throw new Error(`no answer to ${line.args.join(" ")}`);
    this.#ids.noteReply(line.conn, line.args, reply);
    // Keep a recorded reply that still matches, because it may allow a range of values.
    return line.reply !== undefined && matches(line.reply, readable(reply))
      ? line
      : { ...line, reply: readable(reply) };
  }

  async #takeReplies(conn: string): Promise<TraceLine> {
    await sleep(SETTLE_MS);
    const replies = this.#replies.filter((one) => one.conn === conn).map(({ reply }) => readable(reply));
    this.#replies = this.#replies.filter((one) => one.conn !== conn);
    return { op: "replies", conn, replies };
  }

  /** `push` waits for one message, and `nopush` records all that have arrived. */
  async #pushes(op: "push" | "nopush", conn: string): Promise<readonly TraceLine[]> {
    const connection = this.#connection(conn);
    if (op === "nopush") await connection.command(["PING"]);
    else await until(() => connection.pushes.length > 0, PUSH_WITHIN_MS);
    const lines = connection.pushes
      .splice(0, op === "push" ? 1 : Infinity)
      .map((push) => ({ op: "push", conn, message: readablePush(push) }));
    return op === "push" && lines.length > 0 ? lines : [...lines, { op: "nopush", conn }];
  }

  async #replica(server: ServerProcess, primary: ServerProcess): Promise<void> {
    await startServer(server, this.#installed, ["--replicaof", "127.0.0.1", String(primary.port)]);
    const isInStep = async (): Promise<boolean> =>
      JSON.stringify(await ask(server.port, ["ROLE"])).includes('"connected"');
    if (!(await until(isInStep, SYNC_WITHIN_MS))) throw new Error("the replica did not catch up in time");
  }

  /** Starts the sentinel, and waits until it has heard from every replica. */
  async #sentinel(downAfterMs: number): Promise<void> {
    const sentinel = await this.#server(SENTINEL);
    configureSentinel(sentinel, await this.#server("main"), downAfterMs);
    await startSentinel(sentinel, this.#installed);
    const knowsAll = async (): Promise<boolean> => {
      const replicas = JSON.stringify(await ask(sentinel.port, ["SENTINEL", "replicas", SERVICE]));
      // A replica's `master-link-status` is "ok" only after its first reply to INFO.
      return replicas.split('"ok"').length === this.#running().length;
    };
    if (!(await until(knowsAll, SENTINEL_WITHIN_MS))) throw new Error("the sentinel did not find the replicas in time");
  }

  async #primaryPort(): Promise<number | null> {
    return portIn(await ask((await this.#server(SENTINEL)).port, ASK_FOR_PRIMARY));
  }

  async #primary(): Promise<string | undefined> {
    const port = await this.#primaryPort();
    return [...this.#servers].find(([, server]) => server.port === port)?.[0];
  }

  async #awaitSettled(): Promise<void> {
    const allSettled = async (): Promise<boolean> => {
      const primary = await this.#primaryPort();
      const roles = this.#running().map(async ({ port }) => [port, await ask(port, ["ROLE"])] as const);
      return isSettled(primary, new Map(await Promise.all(roles)));
    };
    if (!(await until(allSettled, SENTINEL_WITHIN_MS))) throw new Error("the servers did not settle in time");
  }

  /** The running servers, without the sentinel. */
  #running(): readonly ServerProcess[] {
    return [...this.#servers].flatMap(([name, server]) => (name !== SENTINEL && server.isRunning ? server : []));
  }

  async #server(name: string): Promise<ServerProcess> {
    const server = this.#servers.get(name) ?? (await ServerProcess.make());
    this.#servers.set(name, server);
    return server;
  }

  #connection(name: string): RealRedisConnection {
    return present(this.#connections.get(name), `an open connection ${name}`);
  }
}
