/** Windows editors and PowerShell's redirection save UTF-16, with a byte order mark. */
async function decode(file: Blob, fatal: boolean): Promise<string> {
  // Reading fails for a folder or a deleted file.
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  // With `stream`, a file that ends inside a character counts as truncated, and not as one in another encoding.
  return new TextDecoder(encoding, { fatal }).decode(bytes, { stream: fatal });
}

export const textOf = (file: Blob): Promise<string> => decode(file, false);

/** Null if the file is neither UTF-8 nor UTF-16, so that its words would be garbled. */
export const unicodeTextOf = (file: Blob): Promise<string | null> => decode(file, true).catch(() => null);
