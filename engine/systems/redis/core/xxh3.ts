/**
 * Unseeded 64-bit XXH3, the hash that DIGEST returns, implemented from the xxHash specification. Existing packages need
 * WebAssembly or Node, and the engine may use neither.
 */
import { bytesToArray } from "./bytes.ts";

const SECRET_HEX =
  "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671fcb79e64eccc0e578825ad07dccff7221" +
  "b8084674f743248ee03590e6813a264c3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8" +
  "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364eac5ac8334d3ebc3c581a0fffa1363eb" +
  "170ddd51b7f0da49d316552629d4689e2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e";
const SECRET = new DataView(Uint8Array.from(SECRET_HEX.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16)).buffer);

const P32 = [0x9e3779b1n, 0x85ebca77n, 0xc2b2ae3dn] as const;
const P64 = [
  0x9e3779b185ebca87n,
  0xc2b2ae3d27d4eb4fn,
  0x165667b19e3779f9n,
  0x85ebca77c2b2ae63n,
  0x27d4eb2f165667c5n,
] as const;
const MIX = [0x165667919e3779f9n, 0x9fb21c651e98df25n] as const;
const STRIPE_BYTES = 64;
const BLOCK_STRIPES = 16;

const low = (value: bigint): bigint => BigInt.asUintN(64, value);
const half = (view: DataView, at: number): bigint => BigInt(view.getUint32(at, true));
const word = (view: DataView, at: number): bigint => view.getBigUint64(at, true);
const secret = (at: number): bigint => word(SECRET, at);
const xorShift = (value: bigint, by: bigint): bigint => low(value) ^ (low(value) >> by);
const rotated = (value: bigint, by: bigint): bigint => low(value << by) | (value >> (64n - by));
const folded = (product: bigint): bigint => low(product) ^ (product >> 64n);
const avalanche = (value: bigint): bigint => xorShift(xorShift(value, 37n) * MIX[0], 32n);
const avalanche64 = (value: bigint): bigint => xorShift(xorShift(xorShift(value, 33n) * P64[1], 29n) * P64[2], 32n);

/** @returns 16 hexadecimal digits */
export function xxh3(bytes: string): string {
  return hash(new DataView(bytesToArray(bytes).buffer), bytes.length)
    .toString(16)
    .padStart(16, "0");
}

function hash(input: DataView, length: number): bigint {
  if (length === 0) return avalanche64(secret(56) ^ secret(64));
  if (length <= 3) return upTo3(input, length);
  if (length <= 8) return upTo8(input, length);
  if (length <= 16) return upTo16(input, length);
  if (length <= 128) return upTo128(input, length);
  return length <= 240 ? upTo240(input, length) : long(input, length);
}

function upTo3(input: DataView, length: number): bigint {
  const joined =
    input.getUint8(length - 1) | (length << 8) | (input.getUint8(0) << 16) | (input.getUint8(length >> 1) << 24);
  return avalanche64(BigInt(joined >>> 0) ^ half(SECRET, 0) ^ half(SECRET, 4));
}

function upTo8(input: DataView, length: number): bigint {
  const keyed = (half(input, length - 4) | (half(input, 0) << 32n)) ^ secret(8) ^ secret(16);
  const mixed = low((keyed ^ rotated(keyed, 49n) ^ rotated(keyed, 24n)) * MIX[1]);
  return xorShift((mixed ^ ((mixed >> 35n) + BigInt(length))) * MIX[1], 28n);
}

function upTo16(input: DataView, length: number): bigint {
  const first = word(input, 0) ^ secret(24) ^ secret(32);
  const swapped = input.getBigUint64(0) ^ SECRET.getBigUint64(24) ^ SECRET.getBigUint64(32);
  const last = word(input, length - 8) ^ secret(40) ^ secret(48);
  return avalanche(BigInt(length) + swapped + last + folded(first * last));
}

function mix16(input: DataView, at: number, secretAt: number): bigint {
  return folded((word(input, at) ^ secret(secretAt)) * (word(input, at + 8) ^ secret(secretAt + 8)));
}

function upTo128(input: DataView, length: number): bigint {
  let sum = BigInt(length) * P64[0];
  for (let at = 0; at * 2 < length; at += 16)
    sum += mix16(input, at, at * 2) + mix16(input, length - at - 16, at * 2 + 16);
  return avalanche(sum);
}

function upTo240(input: DataView, length: number): bigint {
  let sum = BigInt(length) * P64[0];
  for (let at = 0; at < 128; at += 16) sum += mix16(input, at, at);
  sum = avalanche(sum);
  for (let at = 128; at + 16 <= length; at += 16) sum += mix16(input, at, at - 125);
  return avalanche(sum + mix16(input, length - 16, 119));
}

function long(input: DataView, length: number): bigint {
  let lanes: readonly bigint[] = [P32[2], P64[0], P64[1], P64[2], P64[3], P32[1], P64[4], P32[0]];
  const add = (at: number, secretAt: number): void => {
    lanes = lanes.map((lane, i) => {
      const keyed = word(input, at + i * 8) ^ secret(secretAt + i * 8);
      return low(lane + word(input, at + (i ^ 1) * 8) + BigInt.asUintN(32, keyed) * (keyed >> 32n));
    });
  };
  for (let stripe = 0; (stripe + 1) * STRIPE_BYTES < length; stripe += 1) {
    add(stripe * STRIPE_BYTES, (stripe % BLOCK_STRIPES) * 8);
    if ((stripe + 1) % BLOCK_STRIPES === 0)
      lanes = lanes.map((lane, i) => low((xorShift(lane, 47n) ^ secret(128 + i * 8)) * P32[0]));
  }
  add(length - STRIPE_BYTES, 121);
  const keyed = (i: number): bigint => (lanes[i] as bigint) ^ secret(11 + i * 8);
  return avalanche([0, 2, 4, 6].reduce((sum, i) => sum + folded(keyed(i) * keyed(i + 1)), BigInt(length) * P64[0]));
}
