/** Turns a user's file into text by the Encoding Standard's rule: a byte order mark decides, and nothing is guessed. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

export interface DecodedText {
  /** Invalid bytes appear as U+FFFD. */
  readonly text: string;
  /** False for invalid bytes, and for NUL, which is how UTF-16 without its mark reads. */
  readonly isValid: boolean;
}

/** Follows a file's name in a message. */
export const NOT_UNICODE = "is neither UTF-8 nor UTF-16 with a byte order mark";

/** @param encoding applies to bytes without a mark. Only the user may choose another than UTF-8. */
export function decodeText(bytes: Uint8Array, encoding = "utf-8"): DecodedText {
  const decode = (fatal: boolean): string =>
    new TextDecoder(getBOMEncoding(bytes) ?? encoding, { fatal }).decode(bytes);
  try {
    const text = decode(true);
    return { text, isValid: !text.includes("\0") };
  } catch {
    return { text: decode(false), isValid: false };
  }
}
