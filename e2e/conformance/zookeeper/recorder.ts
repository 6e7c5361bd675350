/** Sends a trace's requests to a real ZooKeeper, and returns the trace with that server's responses. */
import { setTimeout as sleep } from "node:timers/promises";
import type { WatchEvent } from "../../../engine/systems/zookeeper/core/api.ts";
import { until } from "../loopback.ts";
import type { Installed } from "../real-system.ts";
import { ServerProcess } from "../server-process.ts";
import type { TraceLine } from "../trace-lines.ts";
import { RealZkConnection, type RealPacket, type RealSession, startServer } from "./real-server.ts";
import { callOf, TraceError } from "./trace.ts";
import type { WireResult, WireStat } from "./wire.ts";

const WAIT_MS = 3_000;

export async function recordTrace(installed: Installed, program: readonly TraceLine[]): Promise<readonly TraceLine[]> {
  const server = await ServerProcess.make();
  const recorder = new Recorder(server.port, () =>
    startServer(server, installed, Number(program[0]?.["tickTime"] ?? 2_000)),
  );
  try {
    return await recorder.record(program);
  } finally {
    await server.remove();
  }
}

interface Client {
  readonly connection: RealZkConnection;
  readonly session: RealSession;
  lastZxid: number;
  /** Events that have arrived but are not recorded yet. */
  readonly events: WatchEvent[];
}

class Recorder {
  readonly #port: number;
  readonly #start: () => Promise<void>;
  readonly #clients = new Map<unknown, Client>();
  #todo: TraceLine[] = [];
  /** The trace's zxids are relative to this one. */
  #base = 0;

  constructor(port: number, start: () => Promise<void>) {
    this.#port = port;
    this.#start = start;
  }

  async record(program: readonly TraceLine[]): Promise<readonly TraceLine[]> {
    const lines: TraceLine[] = [];
    this.#todo = [...program];
    for (let line = this.#todo.shift(); line !== undefined; line = this.#todo.shift())
      lines.push(...(await this.#take(line)));
    return lines;
  }

  async #take(line: TraceLine): Promise<readonly TraceLine[]> {
    switch (line.op) {
      case "open":
      case "reopen":
        return [await this.#open(line)];
      case "request":
        return this.#request(line);
      case "event":
      case "noevent":
        return this.#events(line);
      default:
        if ((await this.#runControlStep(line)) === false) throw new TraceError(`${JSON.stringify(line)} timed out`);
        return [line];
    }
  }

  /** Runs a step that has no response. Returns false if the step timed out. */
  async #runControlStep(line: TraceLine): Promise<unknown> {
    switch (line.op) {
      case "note":
        return true;
      case "case":
      case "restartServer":
        return this.#start();
      case "sleep":
        return sleep(Number(line["ms"]));
      case "closeSession":
        return this.#client(line["client"]).connection.exchange([{ call: "closeSession" }]);
      case "cut":
        return this.#client(line["client"]).connection.close();
      case "stall":
        return this.#client(line["client"]).connection.stall();
      case "closedByServer":
        return until(() => this.#client(line["client"]).connection.isClosed, WAIT_MS);
      case "gone":
        return this.#waitForDeletion(line);
      default:
        throw new TraceError(`${line.op} cannot be recorded`);
    }
  }

  async #open(line: TraceLine): Promise<TraceLine> {
    const old = line.op === "reopen" ? this.#client(line["client"]) : null;
    const lastZxid = old?.lastZxid ?? 0;
    old?.connection.close();
    const connection = await RealZkConnection.open(
      this.#port,
      Number(line["askedTimeout"]),
      old?.session ?? null,
      lastZxid,
    );
    const client: Client = { connection, session: old?.session ?? connection.session, lastZxid, events: [] };
    this.#clients.set(line["client"], client);
    this.#base ||= (await readBarrier(client))?.zxid ?? 0;
    const { timeout } = connection;
    return old === null
      ? { ...line, timeout }
      : { ...line, result: timeout > 0 ? "SameSession" : "SessionExpired", timeout };
  }

  /** `event` waits for one event, and `noevent` records all that have arrived. */
  async #events({ op, client: name }: TraceLine): Promise<readonly TraceLine[]> {
    const client = this.#client(name);
    if (op === "noevent") await readBarrier(client);
    else await until(async () => client.events.length > 0 || (await readBarrier(client)) === undefined, WAIT_MS);
    const lines = client.events.splice(0, op === "event" ? 1 : Infinity).map((event) => eventLine(name, event));
    return op === "event" && lines.length > 0 ? lines : [...lines, { op: "noevent", client: name }];
  }

  async #waitForDeletion({ seenBy, path, betweenMs }: TraceLine): Promise<boolean> {
    const [least, most] = betweenMs as readonly [number, number];
    const from = Date.now();
    const isGone = async (): Promise<boolean> =>
      (await readBarrier(this.#client(seenBy), String(path)))?.err === "NoNode";
    return (await until(isGone, most)) && Date.now() - from >= least;
  }

  async #request(line: TraceLine): Promise<readonly TraceLine[]> {
    const name = line["client"];
    const client = this.#client(name);
    const requests = this.#pipelinedWith(line).map((request) => this.#withLastZxid(request, client));
    const { first, packets } = await client.connection.exchange(
      requests.map(({ call, args }) => callOf(String(call), args as readonly unknown[], this.#base)),
    );
    if (this.#todo[0]?.["lost"] !== undefined) return requests;
    const answers = packets.map((packet): TraceLine => {
      if (packet.type === "event") return eventLine(name, packet.event);
      client.lastZxid = Math.max(client.lastZxid, packet.zxid);
      const { call, n } = requests[packet.xid - first] as TraceLine;
      const zxid = call === "setWatches" || call === "addAuth" ? undefined : packet.zxid - this.#base;
      return { op: "reply", client: name, n, err: packet.err, ...this.#result(packet.result), zxid };
    });
    if (!answers.some(({ op }) => op === "reply")) answers.push({ op: "reply", client: name, err: "ConnectionLoss" });
    return [...requests, ...client.events.splice(0).map((event) => eventLine(name, event)), ...answers];
  }

  /** Consumes the requests that are pipelined with this one, and drops their old responses. */
  #pipelinedWith(line: TraceLine): readonly TraceLine[] {
    const todo = this.#todo;
    const requests = [line];
    while (todo[0]?.op === "request" && Number(todo[0]["n"]) > 1) requests.push(todo.shift() as TraceLine);
    const next = todo.findIndex(({ op }) => op !== "reply" && op !== "event");
    todo.splice(0, todo.slice(0, next < 0 ? undefined : next).findLastIndex(({ op }) => op === "reply") + 1);
    return requests;
  }

  /** Fills in the client's last zxid, which a program cannot know in advance. */
  #withLastZxid(request: TraceLine, { lastZxid }: Client): TraceLine {
    if (request["call"] !== "setWatches") return request;
    const [watches] = request["args"] as readonly object[];
    return { ...request, args: [{ lastZxid: Math.max(0, lastZxid - this.#base), ...watches }] };
  }

  #result(result: WireResult): object {
    return { ...this.#withStat(result), results: result.results?.map((one) => this.#withStat(one)) };
  }

  #withStat(result: object & { readonly stat?: WireStat }): object {
    if (result.stat === undefined) return result;
    const { owner, czxid, mzxid, pzxid, ...rest } = result.stat;
    const zxids = { czxid: czxid - this.#base, mzxid: mzxid - this.#base, pzxid: pzxid - this.#base };
    const found = [...this.#clients].find(([, { session }]) => session.id === owner);
    return { ...result, stat: { ...rest, ...zxids, ephemeralOwner: found?.[0] ?? null } };
  }

  #client(name: unknown): Client {
    const client = this.#clients.get(name);
    if (client === undefined) throw new TraceError(`unknown client: ${String(name)}`);
    return client;
  }
}

function eventLine(client: unknown, event: WatchEvent): TraceLine {
  return { op: "event", client, ...event };
}

/** An unrecorded read. Once it is answered, everything that the server sent earlier has arrived. */
async function readBarrier(
  client: Client,
  path = "/zookeeper",
): Promise<(RealPacket & { readonly type: "reply" }) | undefined> {
  const { packets } = await client.connection.exchange([{ call: "exists", path, watch: false }]);
  for (const packet of packets) if (packet.type === "event") client.events.push(packet.event);
  return packets.find((packet) => packet.type === "reply");
}
