import { textOf } from "../../shared/link/text-of.ts";

function decodeStrictly(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** "Müller" is valid GBK too. But a Chinese name has three non-ASCII bytes in a row, and a Western one does not. */
function looksChinese(bytes: Uint8Array): boolean {
  const isHigh = (i: number): boolean => (bytes[i] ?? 0) >= 0x80;
  return bytes.some((_, i) => isHigh(i) && isHigh(i + 1) && isHigh(i + 2));
}

/** Excel saves CSV in the system's code page, which the file does not name. */
export async function listTextOf(file: Blob): Promise<string> {
  const unicode = await textOf(file);
  if (!unicode.includes("\uFFFD")) return unicode;
  const bytes = new Uint8Array(await file.arrayBuffer());
  const isUtf16 = bytes[0] === 0xff || bytes[0] === 0xfe;
  if (isUtf16 || decodeStrictly(bytes, "utf-8") !== undefined) return unicode;
  const chinese = looksChinese(bytes) ? decodeStrictly(bytes, "gb18030") : undefined;
  return chinese ?? new TextDecoder("windows-1252").decode(bytes);
}
