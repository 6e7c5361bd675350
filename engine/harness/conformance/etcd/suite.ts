/**
 * The `etcd` conformance suite: replays recordings of a real etcd on simulated clusters of one and three members.
 * Recordings about the cluster itself run only on one member.
 */
import { MS } from "../../../base/units.ts";
import { fill, type Json, writeMessage } from "../../../node/json/codec.ts";
import * as jsonpb from "../../../node/json/codec.ts";
import * as protojson from "../../../node/json/protojson.ts";
import { httpStatus, notFound, STREAM_PATHS, unaryAt } from "../../../node/json/routes.ts";
import { JsonProblem } from "../../../node/json/text.ts";
import { gatewayOf, releaseOf } from "../../../node/release.ts";
import type { EtcdOptions } from "../../../systems/etcd/about.ts";
import { CODES } from "../../../systems/etcd/core/api/errors.ts";
import { leaseFromHex } from "../../../systems/etcd/core/api/ids.ts";
import {
  LeaseKeepAliveRequest,
  LeaseTimeToLiveRequest,
  WatchRequest,
} from "../../../systems/etcd/core/api/messages.ts";
import { type StreamMethod, STREAMS, UNARY, type UnaryMethod } from "../../../systems/etcd/core/api/methods.ts";
import { create, type Descriptor } from "../../../systems/etcd/core/api/proto.ts";
import { type EtcdRules, rulesOf } from "../../../systems/etcd/core/releases.ts";
import type { Suite } from "../suite.ts";
import { type ProbeResult, EtcdCluster, type OpenStream } from "./cluster.ts";
import { Compacting } from "./compacting.ts";
import { EtcdNormaliser } from "./normalise.ts";
import { type EtcdRecordingHeader, type EtcdStep, readRecording } from "./recording.ts";

/** A stream counts as drained after this much silence, which is longer than the period of etcd's watch loops. */
const QUIET = 400 * MS;
const BLOCKED_AFTER = 250 * MS;
/** Longer than the shortest lease TTL. */
const SHORT_LEASE = 4_000 * MS;

export const etcdSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: async (_path, text) => {
    const { head, steps } = readRecording(text);
    const alone = steps.some(
      ({ t, path }) => t === "restart" || /\/v3\/(?:cluster|maintenance\/status)/u.test(path ?? ""),
    );
    for (const members of alone ? [1] : [1, 3]) {
      const failure = new Replay(members, head, false).run(steps);
      // Recordings have no timestamps. On an idle machine a short lease outlives more steps, so retry on a fast
      // network.
      if (failure !== null && new Replay(members, head, true).run(steps) !== null)
        return `with ${members === 1 ? "one member" : `${members} members`}: ${failure}`;
    }
    return null;
  },
};

const requestOf = (method: UnaryMethod): Descriptor<object> => UNARY[method].request;
const streamRequestOf = (method: StreamMethod): Descriptor<object> => STREAMS[method].request;

class Replay {
  readonly #cluster: EtcdCluster;
  readonly #compacting: Compacting;
  readonly #names = new EtcdNormaliser();
  readonly #streams = new Map<string, { readonly stream: OpenStream; readonly path: string }>();
  readonly #pending = new Map<string, { readonly call: number; readonly path: string }>();
  readonly #rules: EtcdRules;
  readonly #gateway: 1 | 2;
  readonly #reader: Pick<typeof jsonpb, "readMessage" | "readMessages">;

  constructor(members: number, head: EtcdRecordingHeader, isQuick: boolean) {
    this.#rules = rulesOf(releaseOf(head.etcd));
    this.#gateway = gatewayOf(head.etcd);
    this.#reader = this.#gateway === 1 ? jsonpb : protojson;
    this.#cluster = new EtcdCluster(members, optionsOf(head), isQuick);
    this.#compacting = new Compacting(this.#cluster);
  }

  run(lines: readonly EtcdStep[]): string | null {
    for (const line of lines) {
      const failure = this.#step(line);
      if (failure !== null) return `step ${line.n} ${line.t} ${describeRequest(line)}\n${failure}`;
    }
    return null;
  }

  #step(line: EtcdStep): string | null {
    switch (line.t) {
      case "note":
        return null;
      case "log_in":
        return this.#cluster.logIn(line.user, line.password);
      case "call":
        if (line.status === 200 && line.path === "/v3/kv/compaction") return this.#compaction(line);
        if (line.status === 200 && line.path === "/v3/maintenance/hashkv") return this.#hash(line);
        if (line.path === "/v3/lease/grant" || line.path === "/v3/lease/timetolive") return this.#ofLease(line);
        if (line.path === "/v3/cluster/member/add") return this.#add(line);
        return differ(pick(line), this.#call(line.path, line.raw, line.req));
      case "call_async": {
        this.#names.noteChosen(line.path, line.req ?? {});
        const method = unaryAt(line.path, this.#rules);
        if (method === undefined) return `no call at ${line.path}`;
        const body = this.#reader.readMessage(requestOf(method), this.#textOf(line.req));
        const call = this.#cluster.start(method, body);
        this.#pending.set(line.id, { call, path: line.path });
        this.#cluster.pass(BLOCKED_AFTER);
        return differ({ blocked: line.blocked }, { blocked: this.#cluster.answerOf(call) === null });
      }
      case "still_blocked": {
        const call = this.#pendingOf(line.id).call;
        return differ({ blocked: line.blocked }, { blocked: this.#cluster.answerOf(call) === null });
      }
      case "await": {
        const { call, path } = this.#pendingOf(line.id);
        return differ(pick(line), this.#toRecordedForm(path, this.#cluster.await(call)));
      }
      case "abort":
        this.#cluster.cancel(this.#pendingOf(line.id).call);
        this.#cluster.pass(BLOCKED_AFTER);
        return null;
      case "watch_open":
        this.#streams.set(line.stream, { stream: this.#cluster.open("Watch/Watch"), path: "/v3/watch" });
        return null;
      case "watch_send":
        return this.#watchSend(line);
      case "watch_drain": {
        this.#cluster.pass(QUIET);
        this.#compacting.settled();
        const { stream } = this.#streamOf(line.stream);
        const got = stream.got.splice(0).map((body) => writeMessage(STREAMS["Watch/Watch"].response, body));
        const split = splitRevision(got);
        return split ?? differ(line.got, this.#names.watchGroups(got));
      }
      case "stream_open": {
        const method = STREAM_PATHS[line.path];
        if (method === undefined) return `no stream at ${line.path}`;
        const stream = this.#cluster.open(method);
        this.#names.noteChosen(line.path, line.req ?? {});
        this.#cluster.send(stream, this.#reader.readMessage(streamRequestOf(method), this.#textOf(line.req)));
        this.#streams.set(line.stream, { stream, path: line.path });
        this.#cluster.pass(BLOCKED_AFTER);
        return null;
      }
      case "stream_drain": {
        this.#cluster.pass(QUIET);
        const { stream, path } = this.#streamOf(line.stream);
        const method = STREAM_PATHS[path] as keyof typeof STREAMS;
        const got = stream.got
          .splice(0)
          .map((body) => this.#names.answer(path, writeMessage(STREAMS[method].response, body)));
        return differ({ got: line.got, ended: line.ended }, { got, ended: stream.ended });
      }
      case "watch_close":
      case "stream_close":
        this.#cluster.close(this.#streamOf(line.stream).stream);
        this.#streams.delete(line.stream);
        return null;
      case "until_expired":
        return this.#untilExpired(line.lease);
      case "restart":
        this.#streams.clear();
        this.#cluster.restart(line.mode);
        return null;
      default:
        return `unknown step kind: ${line.t}`;
    }
  }

  /** Recordings have no timestamps, so a lease of a few seconds may have expired before this step. */
  #ofLease(line: EtcdStep): string | null {
    const difference = differ(pick(line), this.#call(line.path, line.raw, line.req));
    if (difference === null || line.status !== 200) return difference;
    this.#cluster.pass(SHORT_LEASE);
    return differ(pick(line), this.#call(line.path, line.raw, line.req));
  }

  /**
   * A member id derives from its URLs and the current second, so a removed member can be added again a second later.
   */
  #add(line: EtcdStep): string | null {
    const answer = this.#call(line.path, line.raw, line.req);
    const difference = differ(pick(line), answer);
    if (difference === null || !("err" in answer)) return difference;
    this.#cluster.pass(1_000 * MS);
    return differ(pick(line), this.#call(line.path, line.raw, line.req));
  }

  #compaction(line: EtcdStep): string | null {
    const { physical = false } = (line.req ?? {}) as { readonly physical?: boolean };
    const onAccepted = this.#compacting.begin(physical);
    const difference = differ(pick(line), this.#call(line.path, line.raw, line.req));
    if (difference === null) onAccepted();
    return difference;
  }

  /** The recorded hash may come from a store with a compaction in progress. */
  #hash(line: EtcdStep): string | null {
    const answer = this.#call(line.path, line.raw, line.req);
    const difference = differ(pick(line), answer);
    const { res } = answer as { readonly res?: { readonly header?: { readonly revision?: string } } };
    if (difference === null || res === undefined) return difference;
    const { revision: asked = "0" } = (line.req ?? {}) as { readonly revision?: string };
    const revision = asked === "0" ? Number(res.header?.revision) : Number(asked);
    const isOther = (hash: number) => differ(pick(line), { ...answer, res: { ...res, hash } }) === null;
    return this.#compacting.hashes(revision).some(isOther) ? null : difference;
  }

  #pendingOf(id: string): { readonly call: number; readonly path: string } {
    const found = this.#pending.get(id);
    if (found === undefined) throw new Error(`no call ${id} is in progress`);
    return found;
  }

  #streamOf(id: string): { readonly stream: OpenStream; readonly path: string } {
    const found = this.#streams.get(id);
    if (found === undefined) throw new Error(`no stream ${id} is open`);
    return found;
  }

  /** The request as JSON text, with placeholders and abbreviations expanded. */
  #textOf(request: Json = {}): string {
    return JSON.stringify(fill(this.#names.expand(request)));
  }

  #call(path: string, raw: string | undefined, request: Json = {}): object {
    if (raw === undefined) this.#names.noteChosen(path, request);
    const text = raw ?? this.#textOf(request);
    const method = unaryAt(path, this.#rules);
    const isStream = path === "/v3/lease/keepalive";
    try {
      if (isStream) return this.#keepAlive(path, text);
      if (method === undefined) return notFound(path, this.#gateway);
      return this.#toRecordedForm(path, this.#cluster.call(method, this.#reader.readMessage(requestOf(method), text)));
    } catch (error) {
      // A stream starts before its request is parsed, so a parse error there has the code Unknown.
      if (error instanceof JsonProblem) {
        // The newer gateway only logs the error and ends the stream.
        if (isStream && this.#gateway === 2) return { status: 200, stream: [] };
        const code = isStream ? CODES.Unknown : CODES.InvalidArgument;
        return { status: httpStatus({ code }, this.#gateway), err: { code, message: JSON_TEXT } };
      }
      throw error;
    }
  }

  #toRecordedForm(path: string, answer: ProbeResult): object {
    if ("error" in answer) return { status: httpStatus(answer.error, this.#gateway), err: answer.error };
    const method = unaryAt(path, this.#rules) as UnaryMethod;
    return { status: 200, res: this.#names.answer(path, writeMessage(UNARY[method].response, answer.body)) };
  }

  /** A keep-alive through the JSON gateway, which ends the stream after the requests. */
  #keepAlive(path: string, text: string): object {
    const requests = this.#reader.readMessages(LeaseKeepAliveRequest, text);
    const stream = this.#cluster.open("Lease/LeaseKeepAlive");
    for (const request of requests) this.#cluster.send(stream, request);
    this.#cluster.until(() => stream.got.length >= requests.length || stream.ended);
    this.#cluster.halfClose(stream);
    const rows = stream.got.map((body) =>
      this.#names.answer(path, writeMessage(STREAMS["Lease/LeaseKeepAlive"].response, body)),
    );
    const { error } = stream;
    this.#cluster.close(stream);
    if (error !== null && rows.length === 0 && this.#gateway === 2)
      return { status: httpStatus(error, this.#gateway), err: error };
    const errors = error === null ? [] : [{ error }];
    return { status: 200, stream: [...rows, ...errors] };
  }

  #watchSend(line: EtcdStep): string | null {
    const { stream } = this.#streamOf(line.stream);
    this.#cluster.send(stream, this.#reader.readMessage(WatchRequest, this.#textOf(line.msg)));
    // Let the server respond, and send any historical events, before the next step.
    this.#cluster.pass(QUIET);
    return null;
  }

  #untilExpired(lease: string): string | null {
    const id = this.#names.expand(lease) as string;
    const body = create(LeaseTimeToLiveRequest, { id: (leaseFromHex(BigInt(id).toString(16)) ?? "0") as never });
    for (let polls = 0; polls < 600; polls += 1) {
      const answer = this.#cluster.call("Lease/LeaseTimeToLive", body);
      if ("body" in answer && (answer.body as { readonly ttl: number }).ttl === -1) {
        this.#cluster.pass(120 * MS);
        return null;
      }
      this.#cluster.pass(50 * MS);
    }
    return `lease ${lease} did not expire in time`;
  }
}

/** Describes a step's request for failure messages. */
function describeRequest(line: EtcdStep): string {
  const { path, stream, raw, req } = line;
  return `${path ?? stream ?? ""} ${raw ?? (req === undefined ? "" : JSON.stringify(req))}`.slice(0, 300).trim();
}

/** The error texts of Go's JSON parser are not compared. */
const JSON_TEXT = "(of the JSON reader)";
const FROM_READER =
  /^(?:json:|invalid character|illegal base64|proto:|unknown value|unexpected EOF|unexpected end of JSON|strconv\.)/u;

/** The fields of a recorded step that are compared. */
function pick({ status, res, err, stream, text }: EtcdStep): object {
  const error = err === undefined ? undefined : FROM_READER.test(err.message) ? { ...err, message: JSON_TEXT } : err;
  return {
    status,
    ...(res !== undefined && { res }),
    ...(error !== undefined && { err: error }),
    ...(stream !== undefined && { stream }),
    ...(text !== undefined && { text }),
  };
}

function optionsOf({ etcd, flags = [] }: EtcdRecordingHeader): EtcdOptions {
  const at = flags.indexOf("--experimental-watch-progress-notify-interval");
  const quota = flags.indexOf("--quota-backend-bytes");
  return {
    release: releaseOf(etcd),
    ...(at >= 0 && { progressEvery: parseDuration(flags[at + 1] ?? "") }),
    ...(quota >= 0 && { quotaBytes: Number(flags[quota + 1]) }),
  };
}

/** Parses a Go duration such as 300ms, 5s or 1m. */
function parseDuration(text: string): number {
  const [, figure, unit] = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/u.exec(text) ?? [];
  const units: Readonly<Record<string, number>> = { ms: 1_000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000 };
  const size = units[unit ?? ""];
  if (size === undefined) throw new Error(`${text} is not a duration`);
  return Number(figure) * size;
}

interface WatchJson {
  readonly watch_id?: string;
  readonly events?: readonly { readonly kv: { readonly mod_revision: string } }[];
  readonly fragment?: boolean;
}

/** A revision is never split over two responses of a watch. */
function splitRevision(responses: readonly Json[]): string | null {
  const last = new Map<string, string | undefined>();
  for (const response of responses) {
    const { watch_id: id = "0", events = [], fragment } = response as WatchJson;
    const revisions = events.map(({ kv }) => kv.mod_revision);
    if (revisions.length === 0) continue;
    if (last.get(id) === revisions[0]) return `watch ${id}: revision ${revisions[0]} is split over two responses`;
    if (fragment !== true) last.set(id, revisions.at(-1));
  }
  return null;
}

/** Null if they are equal. Otherwise shows both values, the recorded one first. */
function differ(expected: unknown, actual: unknown): string | null {
  const [a, b] = [expected, actual].map((json) => maskRandomText(canonical(json) ?? ""));
  return a === b ? null : `recorded ${a}\nanswered ${b}`;
}

/**
 * Masks random text: auth tokens, and the one or two spaces that Go's protobuf prints depending on the binary's hash.
 */
function maskRandomText(text: string): string {
  return text.replace(/"token":"[A-Za-z]{16}\.\d+"/u, '"token":"(drawn)"').replaceAll("  alarm:", " alarm:");
}

function canonical(json: unknown): string | undefined {
  return JSON.stringify(json, (_key, value: unknown) =>
    value !== null && typeof value === "object" && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}
