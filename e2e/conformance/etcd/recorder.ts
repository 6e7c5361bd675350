/**
 * Runs a program against a real etcd and records the responses, for `suite.ts` to replay. A recording can also serve as
 * the program, to record it again on another version.
 *
 * Programs assume that no significant time passes between steps, so the pauses here are just long enough for the
 * server's background loops.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { expandFill, type Json, readMessage, writeMessage } from "../../../engine/node/json/codec.ts";
import { httpStatus } from "../../../engine/node/json/routes.ts";
import { gatewayOf } from "../../../engine/node/release.ts";
import { CODES, type EtcdError } from "../../../engine/systems/etcd/core/api/errors.ts";
import { WatchRequest, WatchResponse } from "../../../engine/systems/etcd/core/api/messages.ts";
import { UNARY } from "../../../engine/systems/etcd/core/api/methods.ts";
import { until } from "../loopback.ts";
import { GatewayStream } from "./gateway-stream.ts";
import { callByGrpc, GrpcStream } from "./grpc.ts";
import type { InstalledEtcd } from "./installed.ts";
import { EtcdNormaliser } from "./normalise.ts";
import type { EtcdProgram, EtcdRecorder, RecordedResponse } from "./programs/builders.ts";
import { RealEtcd } from "./real-server.ts";
import { type EtcdRecordingHeader, type EtcdStep, readRecording, writeRecording } from "./recording.ts";

/** After this long, a pending call counts as blocked, and a stream request as processed. */
const SETTLED_MS = 250;
/** etcd's loop for unsynced watchers runs every 100 ms. */
const CAUGHT_UP_MS = 280;
const QUIET_MS = 350;
/** The limit for a stream that never goes quiet, such as one with periodic progress notifications. */
const DRAINED_MS = 900;
const ANSWER_WITHIN_MS = 15_000;
const EXPIRED_WITHIN_MS = 20_000;

const HASH_KV = "/v3/maintenance/hashkv";

type Answer = RecordedResponse & {
  readonly err?: EtcdError;
  readonly stream?: readonly Json[];
  readonly text?: string;
};
type JsonObject = { readonly [key: string]: Json | undefined };

interface Call {
  readonly answer: Promise<Answer>;
  readonly give: AbortController;
  isBack: boolean;
}

interface Watch {
  readonly stream: GrpcStream;
  /** The number of responses already recorded. */
  taken: number;
}

class RealRecorder implements EtcdRecorder {
  readonly lines: object[] = [];
  revision = 1;
  #token: string | null = null;
  readonly #etcd: RealEtcd;
  readonly #names: EtcdNormaliser;
  readonly #calls = new Map<string, Call>();
  readonly #watches = new Map<string, Watch>();
  readonly #streams = new Map<string, GatewayStream>();

  constructor(etcd: RealEtcd) {
    this.#etcd = etcd;
    this.#names = new EtcdNormaliser(etcd.peerUrl);
  }

  close(): void {
    for (const { stream } of this.#watches.values()) stream.close();
    for (const stream of this.#streams.values()) stream.close();
    for (const { give } of this.#calls.values()) give.abort();
    this.#watches.clear();
    this.#streams.clear();
  }

  note(text: string): void {
    this.lines.push({ t: "note", text });
  }

  // ── calls ──

  /** @param request a string is sent verbatim */
  async call(path: string, request: object | string = {}): Promise<RecordedResponse> {
    const requestFields = typeof request === "string" ? { raw: request } : { req: request };
    const call = path === HASH_KV ? this.#hashKV(request as Json) : this.#post(path, request);
    const answer = await call.catch((cause: unknown) => {
      throw new Error(`no answer to ${path} ${JSON.stringify(request).slice(0, 1_000)}`, { cause });
    });
    this.lines.push({ t: "call", path, ...requestFields, ...answer });
    return answer;
  }

  async logIn(user: string | null, password: string): Promise<void> {
    this.#token = null;
    this.lines.push({ t: "log_in", user, password });
    if (user === null) return;
    const answer = await callByGrpc(this.#etcd.url, "Auth/Authenticate", { name: user, password }, null);
    if ("error" in answer) throw new Error(answer.error.message);
    this.#token = (answer.body as { readonly token: string }).token;
  }

  async hashKV(revision?: number): Promise<void> {
    await this.call(HASH_KV, revision === undefined ? {} : { revision: String(revision) });
  }

  async #hashKV(request: Json): Promise<Answer> {
    const { request: requestFields, response } = UNARY["Maintenance/HashKV"];
    const message = readMessage<object>(requestFields, JSON.stringify(request));
    const answer = await callByGrpc(this.#etcd.url, "Maintenance/HashKV", message, this.#token);
    if ("error" in answer)
      return { status: httpStatus(answer.error, gatewayOf(this.#etcd.version)), err: answer.error };
    return { status: 200, res: this.#names.answer(HASH_KV, writeMessage(response, answer.body)) as JsonObject };
  }

  async #post(path: string, request: object | string, signal: AbortSignal | null = null): Promise<Answer> {
    if (typeof request !== "string") this.#names.noteChosen(path, request as Json);
    const body =
      typeof request === "string" ? request : JSON.stringify(expandFill(this.#names.expand(request as Json)));
    const headers = this.#token === null ? {} : { authorization: this.#token };
    const { status, text } = await fetch(this.#etcd.url + path, { method: "POST", body, signal, headers }).then(
      async (response) => ({ status: response.status, text: await response.text() }),
    );
    const rows = rowsOf(text);
    if (rows === null) return { status, text: text.trim() };
    const [first = {}] = rows;
    if (status !== 200) return { status, err: errorOf(first["error"] ?? first) ?? errorOf(first) ?? NOTHING };
    if (rows.length !== 1 || first["result"] !== undefined || first["error"] !== undefined)
      return { status, stream: rows.map((row) => this.#row(path, row)) };
    const res = this.#names.answer(path, first) as JsonObject;
    const { revision } = (res["header"] ?? {}) as { readonly revision?: string };
    if (!path.startsWith("/v3/lease")) this.revision = Math.max(this.revision, Number(revision ?? 0));
    return { status, res };
  }

  /** Converts one response of a stream. */
  #row(path: string, { result, error }: JsonObject): Json {
    return error === undefined ? this.#names.answer(path, result ?? {}) : { error: errorOf(error) as unknown as Json };
  }

  async callAsync(id: string, path: string, request: object): Promise<void> {
    const give = new AbortController();
    const call: Call = { answer: this.#post(path, request, give.signal), give, isBack: false };
    const back = (): void => void (call.isBack = true);
    call.answer.then(back, back);
    this.#calls.set(id, call);
    await sleep(SETTLED_MS);
    this.lines.push({ t: "call_async", id, path, req: request, blocked: !call.isBack });
  }

  async await(id: string): Promise<RecordedResponse> {
    const call = this.#callOf(id);
    if (!(await until(() => call.isBack, ANSWER_WITHIN_MS))) throw new Error(`call ${id} did not return in time`);
    this.#calls.delete(id);
    const answer = await call.answer;
    this.lines.push({ t: "await", id, ...answer });
    return answer;
  }

  stillBlocked(id: string): void {
    this.lines.push({ t: "still_blocked", id, blocked: !this.#callOf(id).isBack });
  }

  async abort(id: string): Promise<void> {
    this.#callOf(id).give.abort();
    this.#calls.delete(id);
    await sleep(SETTLED_MS);
    this.lines.push({ t: "abort", id });
  }

  #callOf(id: string): Call {
    return getOrThrow(this.#calls, id);
  }

  // ── watches ──

  watchOpen(id: string): void {
    this.#watches.set(id, { stream: new GrpcStream(this.#etcd.url, "Watch/Watch", this.#token), taken: 0 });
    this.lines.push({ t: "watch_open", stream: id });
  }

  /** Waits until the server has created the watch and sent any historical events. */
  async watchSend(id: string, message: object): Promise<void> {
    const { stream } = getOrThrow(this.#watches, id);
    const got = stream.got as readonly WatchResponse[];
    const before = got.length;
    const fresh = (is: (response: WatchResponse) => boolean) => () => stream.ended || got.slice(before).some(is);
    const request = readMessage(WatchRequest, JSON.stringify(expandFill(this.#names.expand(message as Json))));
    const { createRequest: create, cancelRequest: cancel } = request;
    stream.send(request);
    if (create !== null) {
      if (
        !(await until(
          fresh(({ created }) => created),
          ANSWER_WITHIN_MS,
        ))
      )
        throw new Error("no answer to a new watch");
      if (create.startRevision > 0 && create.startRevision <= this.revision) await sleep(CAUGHT_UP_MS);
    } else if (cancel !== null)
      await until(
        fresh(({ canceled }) => canceled),
        SETTLED_MS / 2,
      );
    else
      await until(
        fresh(({ events }) => events.length === 0),
        SETTLED_MS,
      );
    this.lines.push({ t: "watch_send", stream: id, msg: message });
  }

  async watchDrain(id: string): Promise<unknown> {
    const watch = getOrThrow(this.#watches, id);
    const { stream } = watch;
    await waitUntilQuiet(stream);
    const fresh = stream.got.slice(watch.taken).map((response) => writeMessage(WatchResponse, response));
    watch.taken = stream.got.length;
    const got = this.#names.watchGroups(fresh);
    this.lines.push({ t: "watch_drain", stream: id, got });
    return got;
  }

  watchClose(id: string): void {
    getOrThrow(this.#watches, id).stream.close();
    this.#watches.delete(id);
    this.lines.push({ t: "watch_close", stream: id });
  }

  // ── other streams ──

  async streamOpen(id: string, path: string, request: object): Promise<void> {
    this.#names.noteChosen(path, request as Json);
    const body = JSON.stringify(expandFill(this.#names.expand(request as Json)));
    this.#streams.set(id, new GatewayStream(this.#etcd.url + path, path, body));
    await sleep(SETTLED_MS);
    this.lines.push({ t: "stream_open", stream: id, path, req: request });
  }

  async streamDrain(id: string): Promise<void> {
    const stream = getOrThrow(this.#streams, id);
    await waitUntilQuiet(stream);
    const got = stream.got.splice(0).map((row) => this.#row(stream.path, row));
    this.lines.push({ t: "stream_drain", stream: id, got, ended: stream.ended });
  }

  streamClose(id: string): void {
    getOrThrow(this.#streams, id).close();
    this.#streams.delete(id);
    this.lines.push({ t: "stream_close", stream: id });
  }

  // ── time and faults ──

  async untilExpired(lease: string): Promise<void> {
    const body = JSON.stringify({ ID: this.#names.expand(lease) });
    const isGone = async (): Promise<boolean> => {
      const answer = await fetch(`${this.#etcd.url}/v3/lease/timetolive`, { method: "POST", body });
      return ((await answer.json()) as { readonly TTL?: string }).TTL === "-1";
    };
    if (!(await until(isGone, EXPIRED_WITHIN_MS))) throw new Error(`lease ${lease} did not expire in time`);
    await sleep(SETTLED_MS / 2);
    this.lines.push({ t: "until_expired", lease });
  }

  async restart(mode: "graceful" | "kill"): Promise<void> {
    this.close();
    await this.#etcd.restart(mode);
    this.lines.push({ t: "restart", mode });
  }

  /** Repeats a recorded step. */
  async repeat(line: EtcdStep): Promise<void> {
    const { t, id, path, stream, req = {} } = line;
    const request = req as object;
    const steps: Readonly<Record<string, () => unknown>> = {
      note: () => this.note(line.text ?? ""),
      log_in: () => this.logIn(line.user, line.password),
      call: () => this.call(path, line.raw ?? request),
      call_async: () => this.callAsync(id, path, request),
      still_blocked: () => this.stillBlocked(id),
      await: () => this.await(id),
      abort: () => this.abort(id),
      watch_open: () => this.watchOpen(stream),
      watch_send: () => this.watchSend(stream, line.msg as object),
      watch_drain: () => this.watchDrain(stream),
      watch_close: () => this.watchClose(stream),
      stream_open: () => this.streamOpen(stream, path, request),
      stream_drain: () => this.streamDrain(stream),
      stream_close: () => this.streamClose(stream),
      until_expired: () => this.untilExpired(line.lease),
      restart: () => this.restart(line.mode),
    };
    const step = steps[t];
    if (step === undefined) throw new Error(`unknown step kind: ${t}`);
    await step();
  }
}

const NOTHING: EtcdError = { code: CODES.Unknown, message: "" };

/** Parses one JSON value, or one per line for a stream. Null if the text is not JSON. */
function rowsOf(text: string): readonly JsonObject[] | null {
  try {
    return [JSON.parse(text) as JsonObject];
  } catch {
    const rows = text.split("\n").filter((row) => row.trim() !== "");
    try {
      return rows.map((row) => JSON.parse(row) as JsonObject);
    } catch {
      return null;
    }
  }
}

/** Null if this is not an error. For streams, 3.4 calls the code `grpc_code`. */
function errorOf(json: Json): EtcdError | null {
  if (json === null || typeof json !== "object") return null;
  const { code, grpc_code: grpcCode, message } = json as JsonObject;
  return { code: Number(grpcCode ?? code), message: typeof message === "string" ? message : "" };
}

async function waitUntilQuiet(stream: { readonly receivedAt: number; readonly ended: boolean }): Promise<void> {
  const from = Date.now();
  await until(() => stream.ended || Date.now() - Math.max(from, stream.receivedAt) > QUIET_MS, DRAINED_MS);
}

function getOrThrow<T>(all: ReadonlyMap<string, T>, id: string): T {
  const found = all.get(id);
  if (found === undefined) throw new Error(`no open call or stream has the id ${id}`);
  return found;
}

async function record(
  installed: InstalledEtcd,
  head: EtcdRecordingHeader,
  run: (recorder: RealRecorder) => Promise<void>,
): Promise<string> {
  const etcd = await RealEtcd.start(installed, head.flags);
  const recorder = new RealRecorder(etcd);
  try {
    await run(recorder);
    return writeRecording({ ...head, etcd: installed.version }, recorder.lines);
  } finally {
    recorder.close();
    await etcd.destroy();
  }
}

export function recordProgram(installed: InstalledEtcd, program: EtcdProgram): Promise<string> {
  const { name, about, seed, flags } = program;
  const head = { name, about, seed, ...(flags !== undefined && { flags }) };
  return record(installed, head, (recorder) => program.run(recorder));
}

/** Repeats a recording's steps against the installed etcd, and returns the new recording. */
export function recordAgain(installed: InstalledEtcd, text: string): Promise<string> {
  const { head, steps } = readRecording(text);
  return record(installed, head, async (recorder) => {
    for (const line of steps) await recorder.repeat(line);
  });
}
