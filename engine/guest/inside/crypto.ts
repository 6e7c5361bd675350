/** The parts of `node:crypto` that locks use, on the client's seeded generator. */
import { sha1 } from "@noble/hashes/legacy.js";
import { Buffer } from "buffer";
import type * as Hashes from "./extras/hashes.ts";
import { modules, state, unsupported } from "./kernel.ts";
import { withGaps } from "./node/gaps.ts";
import { timers } from "./timers.ts";

/** sfc32. Its state is in the guest's memory, so a checkpoint includes it. */
export function random(): number {
  const [a, b, c, d] = state.seed as [number, number, number, number];
  const sum = (a + b + d) | 0;
  state.seed = [b ^ (b >>> 9), (c + (c << 3)) | 0, (((c << 21) | (c >>> 11)) + sum) | 0, (d + 1) | 0];
  return (sum >>> 0) / 2 ** 32;
}

function randomBytes(length: number): Buffer {
  const bytes = Buffer.alloc(length);
  for (let i = 0; i < length; i += 1) bytes[i] = random() * 256;
  return bytes;
}

/** Node's random functions return their result, unless the last argument is a callback. */
function withCallback(make: (...args: number[]) => unknown): (...args: unknown[]) => unknown {
  return (...args) => {
    const done = typeof args.at(-1) === "function" ? (args.pop() as () => void) : undefined;
    const value = make(...(args as number[]));
    return done === undefined ? value : void timers.setImmediate(done, null, value);
  };
}

type Data = string | ArrayBufferView;

const bytesOf = (data: Data, encoding?: BufferEncoding): Buffer =>
  typeof data === "string" ? Buffer.from(data, encoding) : Buffer.from(data.buffer, data.byteOffset, data.byteLength);

class Hash {
  readonly #compute: (bytes: Uint8Array) => Uint8Array;
  #bytes = Buffer.alloc(0);

  constructor(name: string, key?: Data) {
    const extra = modules.get("lockstep:hashes") as typeof Hashes | undefined;
    const known = { sha1, ...extra?.hashes };
    const hash = known[name.toLowerCase().replace("-", "") as keyof typeof known] ?? unsupported(`The hash ${name}`);
    this.#compute = (bytes) =>
      key === undefined ? hash(bytes) : (extra ?? unsupported("HMAC")).hmac(hash, bytesOf(key), bytes);
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#bytes = Buffer.concat([this.#bytes, bytesOf(data, encoding)]);
    return this;
  }

  digest(encoding = "buffer"): Buffer | string {
    const digest = Buffer.from(this.#compute(this.#bytes));
    return Buffer.isEncoding(encoding) ? digest.toString(encoding) : digest;
  }
}
withGaps("Hash", Hash.prototype);

export const crypto = {
  randomBytes: withCallback(randomBytes),
  randomInt: withCallback((first: number, end?: number): number =>
    end === undefined ? Math.floor(random() * first) : first + Math.floor(random() * (end - first)),
  ),
  get webcrypto(): object {
    return crypto;
  },
  getRandomValues<T extends ArrayBufferView>(array: T): T {
    new Uint8Array(array.buffer, array.byteOffset, array.byteLength).set(randomBytes(array.byteLength));
    return array;
  },
  randomUUID: (): string =>
    randomBytes(15)
      .toString("hex")
      .replace(/(.{8})(.{4})(.{3})(.{3})(.{12})/, "$1-$2-4$3-a$4-$5"),
  createHash: (name: string): Hash => new Hash(name),
  createHmac: (name: string, key: Data): Hash => new Hash(name, key),
};
