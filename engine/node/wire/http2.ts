/**
 * A minimal HTTP/2 server for gRPC. `node:http2` is unsuitable: it rejects the `:authority` that some clients derive
 * from `http://…` endpoints, and it answers pings itself, which a paused member must not do.
 */
import type { Socket } from "node:net";
import hpack from "hpack.js";
import type { ClientConnection } from "../client-connection.ts";
import type { ProtocolClock } from "./clock.ts";
import {
  ConnectionError,
  contentOf,
  ensure,
  ERROR,
  firstFrame,
  FLAG,
  frame,
  FRAME_HEADER_BYTES,
  type Http2Frame,
  PREFACE,
  TYPE,
  uint32s,
} from "./frames.ts";
import { PingPolicy } from "./ping-policy.ts";
import { Replies, type ResponseWriter } from "./replies.ts";

export type Http2Headers = ReadonlyMap<string, string>;

/** Receives the request data of one stream. */
export interface StreamHandler {
  onData(bytes: Buffer): void;
  end(): void;
  /** Called when either side closes the stream. */
  closed(): void;
}

const STREAMS_MAX = 10_000;
const HEADER_BYTES_MAX = 65_536;
/** A WINDOW_UPDATE is sent after this many bytes. The initial window is 65,535. */
const WINDOW_UPDATE_BYTES = 16_384;
const SETTING = { table: 1, streams: 3, window: 4 };

interface Stream {
  request: StreamHandler | null;
  received: number;
}

const STREAM_ID_MAX = 0x7fff_ffff;
const NO_ERROR = 0;

export class Http2Connection {
  readonly #socket: Socket;
  readonly #connection: ClientConnection;
  readonly #serve: (headers: Http2Headers, reply: ResponseWriter) => StreamHandler;
  readonly #clock: ProtocolClock;
  readonly #pingPolicy = new PingPolicy();
  readonly #replies: Replies;
  readonly #hpack = hpack.decompressor.create({ table: { maxSize: 4_096 } });
  readonly #streams = new Map<number, Stream>();
  readonly #connectionWindow = { received: 0 };
  #unread: Buffer = Buffer.alloc(0);
  #hasPreface = false;
  #lastStream = 0;
  #draining: "pinged" | "answered" | null = null;
  /** A HEADERS frame that awaits its CONTINUATION. */
  #partialHeaders: Http2Frame | null = null;

  constructor(
    socket: Socket,
    connection: ClientConnection,
    clock: ProtocolClock,
    serve: (headers: Http2Headers, reply: ResponseWriter) => StreamHandler,
  ) {
    this.#socket = socket;
    this.#connection = connection;
    this.#clock = clock;
    this.#serve = serve;
    this.#replies = new Replies(
      socket,
      connection,
      (id) => this.#close(id),
      () => this.#pingPolicy.onFrameSent(),
    );
  }

  start(): void {
    this.#replies.write(frame(TYPE.settings, 0, 0, Buffer.from([0, SETTING.streams, ...uint32s(STREAMS_MAX)])));
    this.#connection.onGoAway = () => this.#drain();
    this.#socket.on("close", () => this.#streams.forEach((_, id) => this.#close(id)));
    this.#socket.on("data", (chunk: Buffer) => {
      this.#unread = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk]);
      this.#read();
    });
  }

  #read(): void {
    try {
      while (!this.#connection.isBackpressured) if (!this.#socket.writable || !this.#readOne()) return;
    } catch (error) {
      if (!(error instanceof ConnectionError)) throw error;
      return this.#goAway(error.code);
    }
    this.#socket.pause();
    this.#connection.onceDrained(() => {
      this.#socket.resume();
      this.#read();
    });
  }

  /**
   * Ends the connection gracefully, as gRPC's server does (RFC 9113, §6.8). The first GOAWAY names no last stream, and
   * the answer to the ping shows that no further call is on its way.
   */
  #drain(): void {
    this.#draining = "pinged";
    this.#replies.write(frame(TYPE.goAway, 0, 0, uint32s(STREAM_ID_MAX, NO_ERROR)));
    this.#replies.write(frame(TYPE.ping, 0, 0, Buffer.alloc(8)));
  }

  #onPingAck(): void {
    if (this.#draining === "pinged") this.#draining = "answered";
    this.#endIfDrained();
  }

  #endIfDrained(): void {
    if (this.#draining !== "answered" || this.#streams.size > 0) return;
    this.#draining = null;
    // The last reply is written first.
    setImmediate(() => this.#socket.writable && this.#goAway(NO_ERROR));
  }

  #goAway(code: number, debugData = ""): void {
    this.#replies.write(
      frame(TYPE.goAway, 0, 0, Buffer.concat([uint32s(this.#lastStream, code), Buffer.from(debugData)])),
    );
    this.#socket.pause().removeAllListeners("data").setTimeout(1_000).destroySoon();
  }

  /** A paused member neither answers pings nor counts them. */
  #pong(payload: Buffer): void {
    if (!this.#socket.writable) return;
    this.#replies.write(frame(TYPE.ping, FLAG.ack, 0, payload));
    if (!this.#pingPolicy.admits(this.#clock.nowMs(), this.#streams.size > 0))
      this.#goAway(ERROR.enhanceYourCalm, "too_many_pings");
  }

  #readOne(): boolean {
    if (!this.#hasPreface) {
      if (this.#unread.length < PREFACE.length) return false;
      ensure(PREFACE.equals(this.#unread.subarray(0, PREFACE.length)));
      [this.#unread, this.#hasPreface] = [this.#unread.subarray(PREFACE.length), true];
      this.#socket.setTimeout(0);
    }
    const next = firstFrame(this.#unread);
    if (next === null) return false;
    this.#unread = this.#unread.subarray(FRAME_HEADER_BYTES + next.payload.length);
    this.#handleFrame(next);
    return true;
  }

  #handleFrame(next: Http2Frame): void {
    const { type, flags, stream, payload } = next;
    const partialHeaders = this.#partialHeaders;
    if (partialHeaders !== null) {
      ensure(type === TYPE.continuation && stream === partialHeaders.stream);
      const block = Buffer.concat([partialHeaders.payload, payload]);
      return this.#onHeaders({
        ...partialHeaders,
        flags: partialHeaders.flags | (flags & FLAG.endHeaders),
        payload: block,
      });
    }
    switch (type) {
      case TYPE.data:
        return this.#onData(next);
      case TYPE.headers:
        return this.#onHeaders({ ...next, payload: contentOf(next) });
      case TYPE.rstStream:
        ensure(payload.length === 4 && stream !== 0);
        return this.#close(stream);
      case TYPE.settings:
        ensure(payload.length % 6 === 0 && stream === 0);
        return flags & FLAG.ack ? undefined : this.#onSettings(payload);
      case TYPE.ping:
        ensure(payload.length === 8 && stream === 0);
        return flags & FLAG.ack ? this.#onPingAck() : this.#connection.ping(() => this.#pong(payload));
      case TYPE.windowUpdate:
        ensure(payload.length === 4, ERROR.frameSize);
        return this.#replies.increaseWindow(stream, payload.readUInt32BE(0) & 0x7fffffff);
      default:
        ensure(type !== TYPE.continuation && type !== TYPE.pushPromise);
    }
  }

  #onSettings(payload: Buffer): void {
    this.#replies.write(frame(TYPE.settings, FLAG.ack, 0));
    const settings = new Map<number, number>();
    for (let at = 0; at < payload.length; at += 6) settings.set(payload.readUInt16BE(at), payload.readUInt32BE(at + 2));
    const window = settings.get(SETTING.window);
    if (settings.has(SETTING.table)) this.#replies.emptyTable();
    if (window !== undefined) this.#replies.setInitialWindow(window);
  }

  #onHeaders(head: Http2Frame): void {
    const { flags, stream: id, payload } = head;
    ensure(id % 2 === 1 && id > this.#lastStream);
    ensure(payload.length <= HEADER_BYTES_MAX, ERROR.enhanceYourCalm);
    this.#partialHeaders = flags & FLAG.endHeaders ? null : head;
    if (this.#partialHeaders !== null) return;
    const headers = this.#decodeHeaders(payload);
    this.#lastStream = id;
    if (this.#streams.size >= STREAMS_MAX)
      return this.#replies.write(frame(TYPE.rstStream, 0, id, uint32s(ERROR.refusedStream)));
    const stream: Stream = { request: null, received: 0 };
    this.#streams.set(id, stream);
    stream.request = this.#serve(headers, this.#replies.open(id));
    if (flags & FLAG.endStream) this.#end(id);
  }

  #decodeHeaders(block: Buffer): Http2Headers {
    const headers = new Map<string, string>();
    try {
      this.#hpack.write(block);
      this.#hpack.execute();
    } catch {
      throw new ConnectionError(ERROR.compression);
    }
    for (let field = this.#hpack.read(); field !== null; field = this.#hpack.read())
      headers.getOrInsert(field.name, field.value);
    return headers;
  }

  #onData(next: Http2Frame): void {
    const { flags, stream: id, payload } = next;
    ensure(id !== 0 && id <= this.#lastStream);
    this.#replenishWindow(0, this.#connectionWindow, payload.length);
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    if ((flags & FLAG.endStream) === 0) this.#replenishWindow(id, stream, payload.length);
    stream.request?.onData(contentOf(next));
    if (flags & FLAG.endStream) this.#end(id);
  }

  #replenishWindow(id: number, window: { received: number }, bytes: number): void {
    window.received += bytes;
    if (window.received < WINDOW_UPDATE_BYTES) return;
    this.#replies.write(frame(TYPE.windowUpdate, 0, id, uint32s(window.received)));
    window.received = 0;
  }

  #end(id: number): void {
    this.#replies.onRequestEnd(id);
    this.#streams.get(id)?.request?.end();
  }

  #close(id: number): void {
    const stream = this.#streams.get(id);
    this.#streams.delete(id);
    this.#replies.forget(id);
    stream?.request?.closed();
    this.#endIfDrained();
  }
}
