/**
 * A minimal HTTP/2 server for gRPC. `node:http2` is unsuitable: it rejects the `:authority` that some clients derive
 * from `http://…` endpoints, and it answers pings itself, which a paused member must not do.
 */
import type { Socket } from "node:net";
import hpack from "hpack.js";
import type { Line } from "../client-connection.ts";
import type { Clock } from "./clock.ts";
import {
  Breach,
  contentOf,
  demand,
  ERROR,
  firstFrame,
  FLAG,
  type Frame,
  frame,
  HEAD_BYTES,
  PREFACE,
  TYPE,
  words,
} from "./frames.ts";
import { PingPolicy } from "./ping-policy.ts";
import { type Reply, Replies } from "./replies.ts";

export type Headers = ReadonlyMap<string, string>;

/** Receives the request data of one stream. */
export interface Request {
  data(bytes: Buffer): void;
  end(): void;
  /** Called when either side closes the stream. */
  closed(): void;
}

const STREAMS_MAX = 10_000;
const HEADER_BYTES_MAX = 65_536;
/** A WINDOW_UPDATE is sent after this many bytes. The initial window is 65,535. */
const GIVE_BACK_BYTES = 16_384;
const SETTING = { table: 1, streams: 3, window: 4 };

interface Stream {
  request: Request | null;
  received: number;
}

export class Http2Connection {
  readonly #socket: Socket;
  readonly #line: Line;
  readonly #serve: (headers: Headers, reply: Reply) => Request;
  readonly #clock: Clock;
  readonly #pingPolicy = new PingPolicy();
  readonly #replies: Replies;
  readonly #hpack = hpack.decompressor.create({ table: { maxSize: 4_096 } });
  readonly #streams = new Map<number, Stream>();
  readonly #whole = { received: 0 };
  #unread: Buffer = Buffer.alloc(0);
  #hasPreface = false;
  #lastStream = 0;
  /** A HEADERS frame that awaits its CONTINUATION. */
  #begun: Frame | null = null;

  constructor(socket: Socket, line: Line, clock: Clock, serve: (headers: Headers, reply: Reply) => Request) {
    this.#socket = socket;
    this.#line = line;
    this.#clock = clock;
    this.#serve = serve;
    this.#replies = new Replies(
      socket,
      line,
      (id) => this.#close(id),
      () => this.#pingPolicy.sent(),
    );
  }

  start(): void {
    this.#replies.write(frame(TYPE.settings, 0, 0, Buffer.from([0, SETTING.streams, ...words(STREAMS_MAX)])));
    this.#socket.on("close", () => this.#streams.forEach((_, id) => this.#close(id)));
    this.#socket.on("data", (chunk: Buffer) => {
      this.#unread = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk]);
      this.#read();
    });
  }

  #read(): void {
    try {
      while (!this.#line.isCrowded) if (!this.#socket.writable || !this.#readOne()) return;
    } catch (error) {
      if (!(error instanceof Breach)) throw error;
      return this.#goAway(error.code);
    }
    this.#socket.pause();
    this.#line.whenFree(() => {
      this.#socket.resume();
      this.#read();
    });
  }

  #goAway(code: number, debugData = ""): void {
    this.#replies.write(
      frame(TYPE.goAway, 0, 0, Buffer.concat([words(this.#lastStream, code), Buffer.from(debugData)])),
    );
    this.#socket.pause().removeAllListeners("data").setTimeout(1_000).destroySoon();
  }

  /** A paused member neither answers pings nor counts them. */
  #pong(payload: Buffer): void {
    if (!this.#socket.writable) return;
    this.#replies.write(frame(TYPE.ping, FLAG.ack, 0, payload));
    if (!this.#pingPolicy.admits(this.#clock.nowMs(), this.#streams.size > 0))
      this.#goAway(ERROR.calm, "too_many_pings");
  }

  #readOne(): boolean {
    if (!this.#hasPreface) {
      if (this.#unread.length < PREFACE.length) return false;
      demand(PREFACE.equals(this.#unread.subarray(0, PREFACE.length)));
      [this.#unread, this.#hasPreface] = [this.#unread.subarray(PREFACE.length), true];
      this.#socket.setTimeout(0);
    }
    const next = firstFrame(this.#unread);
    if (next === null) return false;
    this.#unread = this.#unread.subarray(HEAD_BYTES + next.payload.length);
    this.#take(next);
    return true;
  }

  #take(next: Frame): void {
    const { type, flags, stream, payload } = next;
    const begun = this.#begun;
    if (begun !== null) {
      demand(type === TYPE.more && stream === begun.stream);
      const block = Buffer.concat([begun.payload, payload]);
      return this.#headers({ ...begun, flags: begun.flags | (flags & FLAG.endHeaders), payload: block });
    }
    switch (type) {
      case TYPE.data:
        return this.#data(next);
      case TYPE.headers:
        return this.#headers({ ...next, payload: contentOf(next) });
      case TYPE.reset:
        demand(payload.length === 4 && stream !== 0);
        return this.#close(stream);
      case TYPE.settings:
        demand(payload.length % 6 === 0 && stream === 0);
        return flags & FLAG.ack ? undefined : this.#settings(payload);
      case TYPE.ping:
        demand(payload.length === 8 && stream === 0);
        return flags & FLAG.ack ? undefined : this.#line.ping(() => this.#pong(payload));
      case TYPE.window:
        demand(payload.length === 4, ERROR.frameSize);
        return this.#replies.widen(stream, payload.readUInt32BE(0) & 0x7fffffff);
      default:
        demand(type !== TYPE.more && type !== TYPE.push);
    }
  }

  #settings(payload: Buffer): void {
    this.#replies.write(frame(TYPE.settings, FLAG.ack, 0));
    const settings = new Map<number, number>();
    for (let at = 0; at < payload.length; at += 6) settings.set(payload.readUInt16BE(at), payload.readUInt32BE(at + 2));
    const window = settings.get(SETTING.window);
    if (settings.has(SETTING.table)) this.#replies.emptyTable();
    if (window !== undefined) this.#replies.setFirstWindow(window);
  }

  #headers(head: Frame): void {
    const { flags, stream: id, payload } = head;
    demand(id % 2 === 1 && id > this.#lastStream);
    demand(payload.length <= HEADER_BYTES_MAX, ERROR.calm);
    this.#begun = flags & FLAG.endHeaders ? null : head;
    if (this.#begun !== null) return;
    const headers = this.#unpack(payload);
    this.#lastStream = id;
    if (this.#streams.size >= STREAMS_MAX) return this.#replies.write(frame(TYPE.reset, 0, id, words(ERROR.refused)));
    const stream: Stream = { request: null, received: 0 };
    this.#streams.set(id, stream);
    stream.request = this.#serve(headers, this.#replies.open(id));
    if (flags & FLAG.endStream) this.#end(id);
  }

  #unpack(block: Buffer): Headers {
    const headers = new Map<string, string>();
    try {
      this.#hpack.write(block);
      this.#hpack.execute();
    } catch {
      throw new Breach(ERROR.compression);
    }
    for (let field = this.#hpack.read(); field !== null; field = this.#hpack.read())
      if (!headers.has(field.name)) headers.set(field.name, field.value);
    return headers;
  }

  #data(next: Frame): void {
    const { flags, stream: id, payload } = next;
    demand(id !== 0 && id <= this.#lastStream);
    this.#giveBack(0, this.#whole, payload.length);
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    if ((flags & FLAG.endStream) === 0) this.#giveBack(id, stream, payload.length);
    stream.request?.data(contentOf(next));
    if (flags & FLAG.endStream) this.#end(id);
  }

  #giveBack(id: number, window: { received: number }, bytes: number): void {
    window.received += bytes;
    if (window.received < GIVE_BACK_BYTES) return;
    this.#replies.write(frame(TYPE.window, 0, id, words(window.received)));
    window.received = 0;
  }

  #end(id: number): void {
    this.#replies.requestEnded(id);
    this.#streams.get(id)?.request?.end();
  }

  #close(id: number): void {
    const stream = this.#streams.get(id);
    this.#streams.delete(id);
    this.#replies.forget(id);
    stream?.request?.closed();
  }
}
