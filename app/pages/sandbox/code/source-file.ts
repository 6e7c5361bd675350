/** Reads a program as editors save it: in UTF-8 or UTF-16, and with any line ends. Null if it is not text. */
export function decodeSource(bytes: Uint8Array): string | null {
  const mark = `${bytes[0]} ${bytes[1]}`;
  const encoding = mark === "255 254" ? "utf-16le" : mark === "254 255" ? "utf-16be" : "utf-8";
  const text = new TextDecoder(encoding).decode(bytes);
  return text.includes("\0") ? null : text.replaceAll(/\r\n?/g, "\n");
}
