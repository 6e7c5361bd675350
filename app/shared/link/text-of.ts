/** Windows editors and PowerShell's redirection save UTF-16, with a byte order mark. */
export async function textOf(file: Blob): Promise<string> {
  // Reading fails for a folder or a deleted file.
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  return new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
}
