/**
 * The `zookeeper` conformance suite: replays a trace of a real ZooKeeper on simulated ensembles of one and three
 * members, and reports the lines that differ.
 */
import { MS } from "../../../engine/base/units.ts";
import type { Stat, WatchEvent, ZkCredentials, ZkResult } from "../../../engine/systems/zookeeper/core/api.ts";
import { NEWEST } from "../../../engine/systems/zookeeper/core/releases.ts";
import { canonicalJson, type Suite } from "../suite.ts";
import { releasesIn } from "../trace-lines.ts";
import { Ensemble, type Packet } from "./ensemble.ts";
import { callOf, parseTrace, TraceError, type ZkTraceLine } from "./trace.ts";

export const zookeeperSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: async (_path, text) => runTrace(text),
};

/** @returns the differences, or null if both ensembles match the trace */
export function runTrace(text: string): string | null {
  let lines: readonly ZkTraceLine[];
  try {
    lines = parseTrace(text);
  } catch (error) {
    if (error instanceof TraceError) return error.message;
    throw error;
  }
  const differences = releasesIn(lines[0], NEWEST).flatMap((release) =>
    [1, 3].flatMap((members) => {
      const runner = new ConformanceRunner(lines, members, release);
      runner.run();
      return runner.differences.map(
        (difference) => `${members} member${members === 1 ? "" : "s"}, ${difference} (as ${release})`,
      );
    }),
  );
  return differences.length === 0 ? null : differences.join("\n");
}

const EVENT_WAIT_MS = 10_000;
const POLL_MS = 5;

class ConformanceRunner {
  readonly differences: string[] = [];
  readonly #lines: readonly ZkTraceLine[];
  readonly #ensemble: Ensemble;
  readonly #sessions = new Map<string, ZkCredentials>();
  /** The trace's zxids are relative to this one. */
  #baseZxid: number | null = null;
  #lineIndex = 0;

  constructor(lines: readonly ZkTraceLine[], members: number, release: string) {
    const clients = new Set(lines.flatMap(({ client }) => (client === undefined ? [] : [client])));
    this.#lines = lines;
    this.#ensemble = new Ensemble(members, [...clients], Number(lines[0]?.["tickTime"] ?? 2_000) * MS, release);
  }

  run(): void {
    try {
      while (this.#lineIndex < this.#lines.length) this.#runStep(this.#takeLine());
    } catch (error) {
      this.differences.push(`line ${this.#lineIndex - 1}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }

  #takeLine(): ZkTraceLine {
    this.#lineIndex += 1;
    return this.#lines[this.#lineIndex - 1] as ZkTraceLine;
  }

  #runStep(line: ZkTraceLine): void {
    const client = line.client ?? "";
    const ensemble = this.#ensemble;
    switch (line.op) {
      case "case":
      case "note":
      case "summary":
        return;
      case "open":
        return this.#compare(line, line["timeout"], this.#openSession(client, Number(line["askedTimeout"])));
      case "reopen": {
        const hello = ensemble.connect(client, Number(line["askedTimeout"]) * MS, this.#sessions.get(client) ?? null);
        const result = hello.session === null ? "SessionExpired" : "SameSession";
        const want = { result: line["result"], timeout: line["timeout"] };
        return this.#compare(line, want, { result, timeout: hello.timeout / MS });
      }
      case "closeSession":
        ensemble.exchange(client, [{ call: "closeSession" }]);
        return ensemble.wire(client).close();
      case "cut":
        ensemble.wire(client).close();
        return ensemble.settle();
      case "stall":
        ensemble.wire(client).stalled = true;
        return;
      case "sleep":
        return ensemble.run(Number(line["ms"]) * MS);
      case "event":
        return this.#compare(line, { type: line["type"], path: line["path"] }, this.#nextEvent(client));
      case "noevent":
        return this.#compare(line, null, this.#pollForEvent(client));
      case "gone":
        return this.#checkNodeDeleted(line);
      case "closedByServer":
        return this.#compare(line, true, this.#closedByServer(client));
      case "restartServer":
        return ensemble.restart();
      case "request":
        return this.#checkRequests(line, client);
      default:
        throw new TraceError(`unknown op ${line.op}`);
    }
  }

  #openSession(client: string, askedTimeout: number): number {
    const { session, timeout } = this.#ensemble.connect(client, askedTimeout * MS, null);
    if (session !== null) this.#sessions.set(client, session);
    if (this.#baseZxid === null) {
      this.#ensemble.exchange(client, [{ call: "exists", path: "/zookeeper", watch: false }]);
      this.#baseZxid = this.#ensemble.wire(client).lastZxid;
    }
    return timeout / MS;
  }

  /** Sends one request or several pipelined ones, and compares with the trace's lines up to the last reply. */
  #checkRequests(line: ZkTraceLine, client: string): void {
    const next = this.#lines[this.#lineIndex];
    if (next?.op === "cut" && next["lost"] !== undefined) {
      this.#takeLine();
      this.#ensemble.exchange(client, [this.#parseCall(line)]);
      return this.#ensemble.wire(client).close();
    }
    const requests = [line];
    while (this.#lines[this.#lineIndex]?.op === "request") requests.push(this.#takeLine());
    const want: unknown[] = [];
    for (let replies = 0; replies < requests.length;) {
      if (this.#lineIndex >= this.#lines.length) throw new TraceError("a request has no reply in the trace");
      const { i: _i, op, client: _client, ...fields } = this.#takeLine();
      if (op === "event") want.push({ event: fields });
      else {
        want.push({ reply: fields });
        replies += 1;
      }
    }
    const { first, packets } = this.#ensemble.exchange(
      client,
      requests.map((request) => this.#parseCall(request)),
    );
    const numbered = line["n"] !== undefined;
    const withZxid = line["call"] !== "setWatches" && line["call"] !== "addAuth";
    const got = packets.map((packet) => this.#toTraceForm(packet, numbered ? first : null, withZxid));
    // ConnectionLoss is generated by the client, not sent by a server.
    if (!packets.some(({ type }) => type === "reply")) got.push({ reply: { err: "ConnectionLoss" } });
    this.#compare(line, want, got);
  }

  #parseCall(line: ZkTraceLine): ReturnType<typeof callOf> {
    return callOf(String(line["call"]), (line["args"] ?? []) as readonly unknown[], this.#baseZxid ?? 0);
  }

  #toTraceForm(packet: Packet, first: number | null, withZxid: boolean): unknown {
    if (packet.type === "event") return { event: packet.event };
    const { xid, zxid, answer } = packet;
    const n = first === null ? {} : { n: xid - first + 1 };
    const result = answer.err === "OK" ? this.#normaliseResult(answer.result) : {};
    return { reply: { ...n, err: answer.err, ...result, ...(withZxid ? { zxid: this.#relativeZxid(zxid) } : {}) } };
  }

  #normaliseResult(result: ZkResult): object {
    const { stat, results } = result;
    return {
      ...result,
      ...(stat === undefined ? {} : { stat: this.#normaliseStat(stat) }),
      ...(results === undefined
        ? {}
        : { results: results.map((one) => ("stat" in one ? { ...one, stat: this.#normaliseStat(one.stat) } : one)) }),
    };
  }

  #normaliseStat(stat: Stat): object {
    const { czxid, mzxid, pzxid, version, cversion, ephemeralOwner, dataLength, numChildren } = stat;
    const zxids = {
      czxid: this.#relativeZxid(czxid),
      mzxid: this.#relativeZxid(mzxid),
      pzxid: this.#relativeZxid(pzxid),
    };
    return { ...zxids, version, cversion, ephemeralOwner: this.#ownerName(ephemeralOwner), dataLength, numChildren };
  }

  #ownerName(owner: Stat["ephemeralOwner"]): string | null {
    if (owner === null) return null;
    for (const [client, { session }] of this.#sessions) if (session === owner) return client;
    return "?";
  }

  #relativeZxid(zxid: number): number {
    return zxid - (this.#baseZxid ?? 0);
  }

  #nextEvent(client: string): WatchEvent | null {
    for (let ms = 0; ms < EVENT_WAIT_MS; ms += POLL_MS) {
      const event = this.#takeEvent(client);
      if (event !== null) return event;
      this.#ensemble.run(POLL_MS * MS);
    }
    return null;
  }

  #takeEvent(client: string): WatchEvent | null {
    const wire = this.#ensemble.wire(client);
    const events = wire.packets.filter((packet) => packet.type === "event");
    wire.packets = events.slice(1);
    return events[0]?.event ?? null;
  }

  /** Once the server answers a request, everything that it sent earlier has arrived. */
  #pollForEvent(client: string): WatchEvent | null {
    const { packets } = this.#ensemble.exchange(client, [{ call: "exists", path: "/zookeeper", watch: false }]);
    return packets.find((packet) => packet.type === "event")?.event ?? null;
  }

  #checkNodeDeleted(line: ZkTraceLine): void {
    const [minMs, maxMs] = line["betweenMs"] as readonly [number, number];
    const seenBy = String(line["seenBy"]);
    const wire = this.#ensemble.wire(seenBy);
    const from = this.#ensemble.now;
    const elapsed = (): number => (this.#ensemble.now - from) / MS;
    for (;;) {
      const { packets } = this.#ensemble.exchange(seenBy, [
        { call: "exists", path: String(line["path"]), watch: false },
      ]);
      wire.packets.push(...packets.filter(({ type }) => type === "event"));
      if (packets.some((packet) => packet.type === "reply" && packet.answer.err === "NoNode")) break;
      if (elapsed() > maxMs) return this.#compare(line, `gone within ${maxMs} ms`, "still there");
      this.#ensemble.run(POLL_MS * MS);
    }
    if (elapsed() < minMs) this.#compare(line, `gone after ${minMs} ms`, `gone after ${elapsed()} ms`);
  }

  #closedByServer(client: string): boolean {
    for (let ms = 0; ms < EVENT_WAIT_MS; ms += POLL_MS) {
      if (this.#ensemble.wire(client).connection === null) return true;
      this.#ensemble.run(POLL_MS * MS);
    }
    return false;
  }

  #compare(line: ZkTraceLine, want: unknown, got: unknown): void {
    const [wanted, found] = [canonicalJson(want), canonicalJson(got)];
    if (wanted === found) return;
    const { i, ...rest } = line;
    this.differences.push(`line ${i}: ${JSON.stringify(rest)}\n  want ${wanted}\n  got  ${found}`);
  }
}
