/** Writes the responses of an HTTP/2 connection, subject to flow control (RFC 9113 §5.2). */
import type { Socket } from "node:net";
import type { ClientConnection } from "../client-connection.ts";
import { ensure, ERROR, FLAG, frame, headerBlock, PAYLOAD_BYTES_MAX, TYPE, uint32s } from "./frames.ts";

type Fields = Readonly<Record<string, string>>;

export interface ResponseWriter {
  head(headers: Fields): void;
  /** @param sent called once flow control has let all the bytes through */
  data(bytes: Buffer, sent?: () => void): void;
  end(trailers: Fields): void;
}

interface Stream {
  window: number;
  readonly waiting: { bytes: Buffer; readonly sent: (() => void) | undefined }[];
  trailers: Fields | null;
  hasRequestEnded: boolean;
}

const INITIAL_WINDOW = 65_535;
const WINDOW_MAX = 2 ** 31 - 1;
/** Approximate memory overhead of a stream and of a write. */
const [STREAM_BYTES, WRITE_BYTES] = [4_096, 512];
const EMPTY_TABLE = Buffer.of(0x20);

export class Replies {
  readonly #socket: Socket;
  readonly #connection: ClientConnection;
  readonly #onEnd: (id: number) => void;
  readonly #streams = new Map<number, Stream>();
  readonly #onSent: () => void;
  #window = INITIAL_WINDOW;
  #initialWindow = INITIAL_WINDOW;
  #owesTableSize = false;

  /** @param onSent called for every HEADERS or DATA frame */
  constructor(socket: Socket, connection: ClientConnection, onEnd: (id: number) => void, onSent: () => void) {
    this.#socket = socket;
    this.#connection = connection;
    this.#onEnd = onEnd;
    this.#onSent = onSent;
  }

  open(id: number): ResponseWriter {
    const stream: Stream = { window: this.#initialWindow, waiting: [], trailers: null, hasRequestEnded: false };
    this.#streams.set(id, stream);
    this.#connection.trackBuffered(STREAM_BYTES);
    return {
      head: (headers) => this.#writeHeaders(id, headers, 0),
      data: (bytes, sent) => {
        this.#connection.trackBuffered(bytes.length);
        stream.waiting.push({ bytes, sent });
        this.#flushStream(id);
      },
      end: (trailers) => {
        stream.trailers = trailers;
        this.#flushStream(id);
      },
    };
  }

  onRequestEnd(id: number): void {
    const stream = this.#streams.get(id);
    if (stream !== undefined) stream.hasRequestEnded = true;
  }

  forget(id: number): void {
    for (const { bytes } of this.#streams.get(id)?.waiting ?? []) this.#connection.trackBuffered(-bytes.length);
    if (this.#streams.delete(id)) this.#connection.trackBuffered(-STREAM_BYTES);
  }

  increaseWindow(id: number, bytes: number): void {
    const stream = this.#streams.get(id);
    const wasShut = this.#window === 0;
    if (id === 0) this.#window += bytes;
    else if (stream !== undefined) stream.window += bytes;
    ensure(bytes > 0 && this.#window <= WINDOW_MAX && (stream?.window ?? 0) <= WINDOW_MAX, ERROR.flowControl);
    for (const each of id === 0 && wasShut ? this.#streams.keys() : [id]) this.#flushStream(each);
  }

  setInitialWindow(bytes: number): void {
    ensure(bytes <= WINDOW_MAX, ERROR.flowControl);
    for (const [id, stream] of this.#streams) {
      stream.window += bytes - this.#initialWindow;
      this.#flushStream(id);
    }
    this.#initialWindow = bytes;
  }

  /** After SETTINGS_HEADER_TABLE_SIZE, send a table size update even though the table is unused (RFC 7541 §4.2). */
  emptyTable(): void {
    this.#owesTableSize = true;
  }

  /** Corks the socket, so that all frames written in one tick are sent together. */
  write(bytes: Buffer): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    if (socket.writableCorked === 0) {
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    socket.write(bytes, () => this.#connection.trackBuffered(-bytes.length - WRITE_BYTES));
    this.#connection.trackBuffered(bytes.length + WRITE_BYTES);
  }

  #writeHeaders(id: number, headers: Fields, flags: number): void {
    const block = this.#owesTableSize ? Buffer.concat([EMPTY_TABLE, headerBlock(headers)]) : headerBlock(headers);
    this.#owesTableSize = false;
    this.write(frame(TYPE.headers, flags | FLAG.endHeaders, id, block));
    this.#onSent();
  }

  #flushStream(id: number): void {
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    for (let [next] = stream.waiting; next !== undefined; [next] = stream.waiting) {
      const length = Math.min(next.bytes.length, stream.window, this.#window, PAYLOAD_BYTES_MAX);
      if (length <= 0) return;
      this.#connection.trackBuffered(-length);
      this.write(frame(TYPE.data, 0, id, next.bytes.subarray(0, length)));
      this.#onSent();
      stream.window -= length;
      this.#window -= length;
      next.bytes = next.bytes.subarray(length);
      if (next.bytes.length === 0) stream.waiting.shift()?.sent?.();
    }
    if (stream.trailers === null) return;
    this.#writeHeaders(id, stream.trailers, FLAG.endStream);
    if (!stream.hasRequestEnded) this.write(frame(TYPE.rstStream, 0, id, uint32s(ERROR.none)));
    this.#onEnd(id);
  }
}
