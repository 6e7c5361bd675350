/** HTTP/2 framing (RFC 9113 §4, §6) and a header encoder that writes only literals (RFC 7541 §6.2.2). */
export const PREFACE = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
export const FRAME_HEADER_BYTES = 9;
export const PAYLOAD_BYTES_MAX = 16_384;

export const TYPE = {
  data: 0,
  headers: 1,
  rstStream: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
};
export const FLAG = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 };
export const ERROR = {
  none: 0,
  protocol: 1,
  flowControl: 3,
  frameSize: 6,
  refusedStream: 7,
  compression: 9,
  enhanceYourCalm: 11,
};

export interface Http2Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly payload: Buffer;
}

/** An HTTP/2 connection error. `code` is sent in GOAWAY. */
export class ConnectionError extends Error {
  override readonly name = "ConnectionError";
  readonly code: number;

  constructor(code: number) {
    super(`HTTP/2 error ${code}`);
    this.code = code;
  }
}

export function ensure(condition: boolean, code = ERROR.protocol): asserts condition {
  if (!condition) throw new ConnectionError(code);
}

/** Parses the first frame, or returns null if it is incomplete. */
export function firstFrame(bytes: Buffer): Http2Frame | null {
  if (bytes.length < FRAME_HEADER_BYTES) return null;
  const length = bytes.readUIntBE(0, 3);
  ensure(length <= PAYLOAD_BYTES_MAX, ERROR.frameSize);
  if (bytes.length < FRAME_HEADER_BYTES + length) return null;
  const payload = bytes.subarray(FRAME_HEADER_BYTES, FRAME_HEADER_BYTES + length);
  return { type: bytes.readUInt8(3), flags: bytes.readUInt8(4), stream: bytes.readUInt32BE(5) & 0x7fffffff, payload };
}

/** The payload of a DATA or HEADERS frame, without padding and priority fields. */
export function contentOf({ type, flags, payload }: Http2Frame): Buffer {
  const isPadded = (flags & FLAG.padded) !== 0;
  const from = (isPadded ? 1 : 0) + (type === TYPE.headers && flags & FLAG.priority ? 5 : 0);
  const to = payload.length - (isPadded ? (payload[0] ?? 0) : 0);
  ensure(from <= to);
  return payload.subarray(from, to);
}

export function frame(type: number, flags: number, stream: number, payload: Buffer = Buffer.alloc(0)): Buffer {
  const bytes = Buffer.allocUnsafe(FRAME_HEADER_BYTES + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes[3] = type;
  bytes[4] = flags;
  bytes.writeUInt32BE(stream, 5);
  payload.copy(bytes, FRAME_HEADER_BYTES);
  return bytes;
}

export function uint32s(...values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(4 * values.length);
  for (const [i, value] of values.entries()) bytes.writeUInt32BE(value, 4 * i);
  return bytes;
}

export function headerBlock(headers: Readonly<Record<string, string>>): Buffer {
  const fields = Object.entries(headers).map(([name, value]) => `\0${literal(name)}${literal(value)}`);
  return Buffer.from(fields.join(""), "latin1");
}

/** Encodes an HPACK string literal of at most 16,000 bytes. */
function literal(text: string): string {
  const over = text.length - 127;
  const length = over < 0 ? [text.length] : over < 128 ? [127, over] : [127, 128 | (over & 127), over >> 7];
  return String.fromCharCode(...length) + text;
}
