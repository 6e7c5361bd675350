/**
 * The `etcd` conformance suite: replays recordings of a real etcd on simulated clusters of one and three members.
 * Recordings about the cluster itself run only on one member.
 */
import { MS } from "../../../engine/base/units.ts";
import { expandFill, type Json, writeMessage } from "../../../engine/node/json/codec.ts";
import * as jsonpb from "../../../engine/node/json/codec.ts";
import * as protojson from "../../../engine/node/json/protojson.ts";
import { httpStatus, notFound, STREAM_PATHS, unaryAt } from "../../../engine/node/json/routes.ts";
import { JsonProblem } from "../../../engine/node/json/text.ts";
import { gatewayOf, releaseOf } from "../../../engine/node/release.ts";
import type { EtcdOptions } from "../../../engine/systems/etcd/about.ts";
import { CODES } from "../../../engine/systems/etcd/core/api/errors.ts";
import { leaseFromHex } from "../../../engine/systems/etcd/core/api/ids.ts";
import {
  LeaseKeepAliveRequest,
  LeaseTimeToLiveRequest,
  WatchRequest,
} from "../../../engine/systems/etcd/core/api/messages.ts";
import { type StreamMethod, STREAMS, UNARY, type UnaryMethod } from "../../../engine/systems/etcd/core/api/methods.ts";
import { create, type Descriptor } from "../../../engine/systems/etcd/core/api/proto.ts";
import { type EtcdRules, rulesOf } from "../../../engine/systems/etcd/core/releases.ts";
import { canonicalJson, type Suite } from "../suite.ts";
import { type ProbeResult, EtcdCluster, type OpenStream } from "./cluster.ts";
import { CompactionTracker } from "./compacting.ts";
import { EtcdNormaliser } from "./normalise.ts";
import { type EtcdRecordingHeader, type EtcdStep, readRecording } from "./recording.ts";

/** A stream counts as drained after this much silence, which is longer than the period of etcd's watch loops. */
const DRAIN_TIME = 400 * MS;
const BLOCKED_AFTER = 250 * MS;
/** Longer than the shortest lease TTL. */
const SHORT_LEASE = 4_000 * MS;

export const etcdSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: async (_path, text) => {
    const { head, steps } = readRecording(text);
    const isSingleMemberOnly = steps.some(
      ({ t, path }) => t === "restart" || /\/v3\/(?:cluster|maintenance\/status)/u.test(path ?? ""),
    );
    for (const members of isSingleMemberOnly ? [1] : [1, 3]) {
      const failure = new ConformanceRunner(members, head, false).run(steps);
      // Recordings have no timestamps. On an idle machine a short lease outlives more steps, so retry on a fast
      // network.
      if (failure !== null && new ConformanceRunner(members, head, true).run(steps) !== null)
        return `with ${members === 1 ? "one member" : `${members} members`}: ${failure}`;
    }
    return null;
  },
};

const requestOf = (method: UnaryMethod): Descriptor<object> => UNARY[method].request;
const streamRequestOf = (method: StreamMethod): Descriptor<object> => STREAMS[method].request;

class ConformanceRunner {
  readonly #cluster: EtcdCluster;
  readonly #compacting: CompactionTracker;
  readonly #normaliser = new EtcdNormaliser();
  readonly #streams = new Map<string, { readonly stream: OpenStream; readonly path: string }>();
  readonly #pendingCalls = new Map<string, { readonly call: number; readonly path: string }>();
  readonly #rules: EtcdRules;
  readonly #gatewayVersion: 1 | 2;
  readonly #jsonReader: Pick<typeof jsonpb, "readMessage" | "readMessages">;

  constructor(members: number, head: EtcdRecordingHeader, hasFastNetwork: boolean) {
    this.#rules = rulesOf(releaseOf(head.etcd));
    this.#gatewayVersion = gatewayOf(head.etcd);
    this.#jsonReader = this.#gatewayVersion === 1 ? jsonpb : protojson;
    this.#cluster = new EtcdCluster(members, optionsOf(head), hasFastNetwork);
    this.#compacting = new CompactionTracker(this.#cluster);
  }

  run(lines: readonly EtcdStep[]): string | null {
    for (const line of lines) {
      const failure = this.#runStep(line);
      if (failure !== null) return `step ${line.n} ${line.t} ${describeRequest(line)}\n${failure}`;
    }
    return null;
  }

  #runStep(line: EtcdStep): string | null {
    switch (line.t) {
      case "note":
        return null;
      case "log_in":
        return this.#cluster.logIn(line.user, line.password);
      case "call":
        if (line.status === 200 && line.path === "/v3/kv/compaction") return this.#checkCompaction(line);
        if (line.status === 200 && line.path === "/v3/maintenance/hashkv") return this.#checkHash(line);
        if (line.path === "/v3/lease/grant" || line.path === "/v3/lease/timetolive") return this.#checkLeaseCall(line);
        if (line.path === "/v3/cluster/member/add") return this.#checkMemberAdd(line);
        return describeMismatch(comparedFields(line), this.#call(line.path, line.raw, line.req));
      case "call_async": {
        this.#normaliser.noteChosen(line.path, line.req ?? {});
        const method = unaryAt(line.path, this.#rules);
        if (method === undefined) return `no call at ${line.path}`;
        const body = this.#jsonReader.readMessage(requestOf(method), this.#requestText(line.req));
        const call = this.#cluster.start(method, body);
        this.#pendingCalls.set(line.id, { call, path: line.path });
        this.#cluster.pass(BLOCKED_AFTER);
        return describeMismatch({ blocked: line.blocked }, { blocked: this.#cluster.answerOf(call) === null });
      }
      case "still_blocked": {
        const call = this.#pendingCall(line.id).call;
        return describeMismatch({ blocked: line.blocked }, { blocked: this.#cluster.answerOf(call) === null });
      }
      case "await": {
        const { call, path } = this.#pendingCall(line.id);
        return describeMismatch(comparedFields(line), this.#toRecordedForm(path, this.#cluster.await(call)));
      }
      case "abort":
        this.#cluster.cancel(this.#pendingCall(line.id).call);
        this.#cluster.pass(BLOCKED_AFTER);
        return null;
      case "watch_open":
        this.#streams.set(line.stream, { stream: this.#cluster.open("Watch/Watch"), path: "/v3/watch" });
        return null;
      case "watch_send":
        return this.#watchSend(line);
      case "watch_drain": {
        this.#cluster.pass(DRAIN_TIME);
        this.#compacting.finishAll();
        const { stream } = this.#streamOf(line.stream);
        const got = stream.got.splice(0).map((body) => writeMessage(STREAMS["Watch/Watch"].response, body));
        const split = findSplitRevision(got);
        return split ?? describeMismatch(line.got, this.#normaliser.watchGroups(got));
      }
      case "stream_open": {
        const method = STREAM_PATHS[line.path];
        if (method === undefined) return `no stream at ${line.path}`;
        const stream = this.#cluster.open(method);
        this.#normaliser.noteChosen(line.path, line.req ?? {});
        this.#cluster.send(stream, this.#jsonReader.readMessage(streamRequestOf(method), this.#requestText(line.req)));
        this.#streams.set(line.stream, { stream, path: line.path });
        this.#cluster.pass(BLOCKED_AFTER);
        return null;
      }
      case "stream_drain": {
        this.#cluster.pass(DRAIN_TIME);
        const { stream, path } = this.#streamOf(line.stream);
        const method = STREAM_PATHS[path] as keyof typeof STREAMS;
        const got = stream.got
          .splice(0)
          .map((body) => this.#normaliser.answer(path, writeMessage(STREAMS[method].response, body)));
        return describeMismatch({ got: line.got, ended: line.ended }, { got, ended: stream.ended });
      }
      case "watch_close":
      case "stream_close":
        this.#cluster.close(this.#streamOf(line.stream).stream);
        this.#streams.delete(line.stream);
        return null;
      case "until_expired":
        return this.#waitForLeaseExpiry(line.lease);
      case "restart":
        this.#streams.clear();
        this.#cluster.restart(line.mode);
        return null;
      default:
        return `unknown step kind: ${line.t}`;
    }
  }

  /** Recordings have no timestamps, so a lease of a few seconds may have expired before this step. */
  #checkLeaseCall(line: EtcdStep): string | null {
    const difference = describeMismatch(comparedFields(line), this.#call(line.path, line.raw, line.req));
    if (difference === null || line.status !== 200) return difference;
    this.#cluster.pass(SHORT_LEASE);
    return describeMismatch(comparedFields(line), this.#call(line.path, line.raw, line.req));
  }

  /**
   * A member id derives from its URLs and the current second, so a removed member can be added again a second later.
   */
  #checkMemberAdd(line: EtcdStep): string | null {
    const answer = this.#call(line.path, line.raw, line.req);
    const difference = describeMismatch(comparedFields(line), answer);
    if (difference === null || !("err" in answer)) return difference;
    this.#cluster.pass(1_000 * MS);
    return describeMismatch(comparedFields(line), this.#call(line.path, line.raw, line.req));
  }

  #checkCompaction(line: EtcdStep): string | null {
    const { physical = false } = (line.req ?? {}) as { readonly physical?: boolean };
    const onAccepted = this.#compacting.begin(physical);
    const difference = describeMismatch(comparedFields(line), this.#call(line.path, line.raw, line.req));
    if (difference === null) onAccepted();
    return difference;
  }

  /** The recorded hash may come from a store with a compaction in progress. */
  #checkHash(line: EtcdStep): string | null {
    const answer = this.#call(line.path, line.raw, line.req);
    const difference = describeMismatch(comparedFields(line), answer);
    const { res } = answer as { readonly res?: { readonly header?: { readonly revision?: string } } };
    if (difference === null || res === undefined) return difference;
    const { revision: asked = "0" } = (line.req ?? {}) as { readonly revision?: string };
    const revision = asked === "0" ? Number(res.header?.revision) : Number(asked);
    const matchesRecording = (hash: number) =>
      describeMismatch(comparedFields(line), { ...answer, res: { ...res, hash } }) === null;
    return this.#compacting.hashes(revision).some(matchesRecording) ? null : difference;
  }

  #pendingCall(id: string): { readonly call: number; readonly path: string } {
    const found = this.#pendingCalls.get(id);
    if (found === undefined) throw new Error(`no call ${id} is in progress`);
    return found;
  }

  #streamOf(id: string): { readonly stream: OpenStream; readonly path: string } {
    const found = this.#streams.get(id);
    if (found === undefined) throw new Error(`no stream ${id} is open`);
    return found;
  }

  /** The request as JSON text, with placeholders and abbreviations expanded. */
  #requestText(request: Json = {}): string {
    return JSON.stringify(expandFill(this.#normaliser.expand(request)));
  }

  #call(path: string, raw: string | undefined, request: Json = {}): object {
    if (raw === undefined) this.#normaliser.noteChosen(path, request);
    const text = raw ?? this.#requestText(request);
    const method = unaryAt(path, this.#rules);
    const isStream = path === "/v3/lease/keepalive";
    try {
      if (isStream) return this.#keepAlive(path, text);
      if (method === undefined) return notFound(path, this.#gatewayVersion);
      return this.#toRecordedForm(
        path,
        this.#cluster.call(method, this.#jsonReader.readMessage(requestOf(method), text)),
      );
    } catch (error) {
      // A stream starts before its request is parsed, so a parse error there has the code Unknown.
      if (error instanceof JsonProblem) {
        // The newer gateway only logs the error and ends the stream.
        if (isStream && this.#gatewayVersion === 2) return { status: 200, stream: [] };
        const code = isStream ? CODES.Unknown : CODES.InvalidArgument;
        return { status: httpStatus({ code }, this.#gatewayVersion), err: { code, message: JSON_ERROR_PLACEHOLDER } };
      }
      throw error;
    }
  }

  #toRecordedForm(path: string, answer: ProbeResult): object {
    if ("error" in answer) return { status: httpStatus(answer.error, this.#gatewayVersion), err: answer.error };
    const method = unaryAt(path, this.#rules) as UnaryMethod;
    return { status: 200, res: this.#normaliser.answer(path, writeMessage(UNARY[method].response, answer.body)) };
  }

  /** A keep-alive through the JSON gateway, which ends the stream after the requests. */
  #keepAlive(path: string, text: string): object {
    const requests = this.#jsonReader.readMessages(LeaseKeepAliveRequest, text);
    const stream = this.#cluster.open("Lease/LeaseKeepAlive");
    for (const request of requests) this.#cluster.send(stream, request);
    this.#cluster.until(() => stream.got.length >= requests.length || stream.ended);
    this.#cluster.halfClose(stream);
    const rows = stream.got.map((body) =>
      this.#normaliser.answer(path, writeMessage(STREAMS["Lease/LeaseKeepAlive"].response, body)),
    );
    const { error } = stream;
    this.#cluster.close(stream);
    if (error !== null && rows.length === 0 && this.#gatewayVersion === 2)
      return { status: httpStatus(error, this.#gatewayVersion), err: error };
    const errors = error === null ? [] : [{ error }];
    return { status: 200, stream: [...rows, ...errors] };
  }

  #watchSend(line: EtcdStep): string | null {
    const { stream } = this.#streamOf(line.stream);
    this.#cluster.send(stream, this.#jsonReader.readMessage(WatchRequest, this.#requestText(line.msg)));
    // Let the server respond, and send any historical events, before the next step.
    this.#cluster.pass(DRAIN_TIME);
    return null;
  }

  #waitForLeaseExpiry(lease: string): string | null {
    const id = this.#normaliser.expand(lease) as string;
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
const JSON_ERROR_PLACEHOLDER = "(of the JSON reader)";
const JSON_PARSER_ERROR =
  /^(?:json:|invalid character|illegal base64|proto:|unknown value|unexpected EOF|unexpected end of JSON|strconv\.)/u;

/** The fields of a recorded step that are compared. */
function comparedFields({ status, res, err, stream, text }: EtcdStep): object {
  const error =
    err === undefined
      ? undefined
      : JSON_PARSER_ERROR.test(err.message)
        ? { ...err, message: JSON_ERROR_PLACEHOLDER }
        : err;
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
  const [, amount, unit] = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/u.exec(text) ?? [];
  const units: Readonly<Record<string, number>> = { ms: 1_000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000 };
  const size = units[unit ?? ""];
  if (size === undefined) throw new Error(`${text} is not a duration`);
  return Number(amount) * size;
}

interface WatchJson {
  readonly watch_id?: string;
  readonly events?: readonly { readonly kv: { readonly mod_revision: string } }[];
  readonly fragment?: boolean;
}

/** A revision is never split over two responses of a watch. */
function findSplitRevision(responses: readonly Json[]): string | null {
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
function describeMismatch(expected: unknown, actual: unknown): string | null {
  const [a, b] = [expected, actual].map((json) => maskRandomText(canonicalJson(json) ?? ""));
  return a === b ? null : `recorded ${a}\nanswered ${b}`;
}

/**
 * Masks random text: auth tokens, and the one or two spaces that Go's protobuf prints depending on the binary's hash.
 */
function maskRandomText(text: string): string {
  return text.replace(/"token":"[A-Za-z]{16}\.\d+"/u, '"token":"(drawn)"').replaceAll("  alarm:", " alarm:");
}
