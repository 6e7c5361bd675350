/** The parts of `node:crypto` that locks use, on the client's seeded generator. */
import { sha1 } from "@noble/hashes/legacy.js";
import { Buffer } from "buffer";
import { state, unsupported } from "./kernel.ts";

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

export const crypto = {
  randomBytes,
  randomInt: (first: number, end?: number): number =>
    end === undefined ? Math.floor(random() * first) : first + Math.floor(random() * (end - first)),
  getRandomValues<T extends ArrayBufferView>(array: T): T {
    new Uint8Array(array.buffer, array.byteOffset, array.byteLength).set(randomBytes(array.byteLength));
    return array;
  },
  randomUUID: (): string =>
    randomBytes(15)
      .toString("hex")
      .replace(/(.{8})(.{4})(.{3})(.{3})(.{12})/, "$1-$2-4$3-a$4-$5"),
  createHash(name: string) {
    if (name !== "sha1") unsupported(`The hash ${name}`);
    let text = "";
    const hash = {
      update(more: string) {
        text += more;
        return hash;
      },
      digest: (encoding: BufferEncoding) => Buffer.from(sha1(Buffer.from(text))).toString(encoding),
    };
    return hash;
  },
};
