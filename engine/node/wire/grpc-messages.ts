/** gRPC message framing: a compression flag and a length before each message. Error texts match grpc-go. */
import { unzipSync } from "node:zlib";
import type { Bytes } from "../../systems/etcd/core/api/bytes.ts";
import { CODES, type EtcdError } from "../../systems/etcd/core/api/errors.ts";

const HEAD_BYTES = 5;
export const ENCODINGS = ["identity", "gzip", "deflate"];

export function frameMessage(message: Bytes): Buffer {
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + message.length);
  bytes[0] = 0;
  bytes.writeUInt32BE(message.length, 1);
  bytes.write(message, HEAD_BYTES, "latin1");
  return bytes;
}

export function tooLarge(length: number, limit: number): EtcdError {
  const message = `grpc: received message larger than max (${length} vs. ${limit})`;
  return { code: CODES.ResourceExhausted, message };
}

function isOnePlainMessage(bytes: Buffer, limit: number): boolean {
  const length = bytes.length - HEAD_BYTES;
  return length >= 0 && length <= limit && bytes[0] === 0 && bytes.readUInt32BE(1) === length;
}

export class MessageReader {
  readonly #encoding: string;
  readonly #limit: number;
  #unread: Bytes = "";
  #needed = HEAD_BYTES;

  constructor(encoding: string, limit: number) {
    this.#limit = limit;
    this.#encoding = encoding;
  }

  /** Number of buffered bytes of an incomplete message. */
  get held(): number {
    return this.#unread.length;
  }

  /** Yields complete messages. The caller must stop reading after an error. */
  *read(bytes: Buffer): Generator<Bytes | EtcdError> {
    // The usual frame is one whole message. It gets a string of its own, which takes less room in the record than a slice.
    if (this.#unread === "" && isOnePlainMessage(bytes, this.#limit)) return yield bytes.toString("latin1", HEAD_BYTES);
    this.#unread += bytes.toString("latin1");
    while (this.#unread.length >= this.#needed) {
      const head = Buffer.from(this.#unread.slice(0, HEAD_BYTES), "latin1");
      const length = head.readUInt32BE(1);
      if (length > this.#limit) return yield tooLarge(length, this.#limit);
      this.#needed = HEAD_BYTES + length;
      if (this.#unread.length < this.#needed) return;
      const message = this.#unread.slice(HEAD_BYTES, this.#needed);
      [this.#unread, this.#needed] = [this.#unread.slice(this.#needed), HEAD_BYTES];
      yield head[0] === 0 ? message : this.#decompress(head.readUInt8(0), message);
    }
  }

  #decompress(flag: number, message: Bytes): Bytes | EtcdError {
    const internal = (why: string): EtcdError => ({ code: CODES.Internal, message: `grpc: ${why}` });
    if (flag !== 1) return internal(`received unexpected payload format ${flag}`);
    if (this.#encoding === "identity") return internal("compressed flag set with identity or empty encoding");
    try {
      return unzipSync(Buffer.from(message, "latin1"), { maxOutputLength: this.#limit }).toString("latin1");
    } catch (error) {
      if (!(error instanceof RangeError))
        return internal(`failed to decompress the message: ${(error as Error).message}`);
      const why = `grpc: received message after decompression larger than max ${this.#limit}`;
      return { code: CODES.ResourceExhausted, message: why };
    }
  }
}
