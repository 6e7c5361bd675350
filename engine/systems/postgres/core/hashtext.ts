/** `hashtext`, which programs use to derive an advisory lock key from a name: Bob Jenkins' lookup3, little-endian. */
import { utf8Encode } from "../../../base/bytes.ts";

const rotateLeft = (word: number, by: number): number => (word << by) | (word >>> (32 - by));

export function hashtext(text: string): number {
  const bytes = [...utf8Encode(text)];
  const word = (at: number): number => bytes.slice(at, at + 4).reduce((sum, byte, i) => sum | (byte << (8 * i)), 0);
  const seed = 0x9e_37_79_b9 + bytes.length + 3_923_095;
  let [a, b, c, at] = [seed, seed, seed, 0];
  for (; at + 12 <= bytes.length; at += 12) {
    [a, b, c] = [a + word(at), b + word(at + 4), c + word(at + 8)];
    for (const by of [4, 6, 8, 16, 19, 4]) [a, b, c] = [b, (c + b) | 0, (a - c) ^ rotateLeft(c, by)];
  }
  [a, b, c] = [a + word(at), b + word(at + 4), c + (word(at + 8) << 8)];
  for (const by of [14, 11, 25, 16, 4, 14, 24]) [a, b, c] = [b, ((c ^ b) - rotateLeft(b, by)) | 0, a];
  return b;
}
