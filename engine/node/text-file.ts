// Reads a text file named on the command line, detecting the encodings that Windows tools write.

import { isUtf8 } from "node:buffer";
import { closeSync, openSync, readSync } from "node:fs";
import { UsageError } from "./usage.ts";

const BYTES_MAX = 64 * 2 ** 20;

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  EISDIR: "it is a directory",
  ENOTDIR: "a part of that path is not a directory",
  EACCES: "permission denied",
};

/**
 * @param flag the flag that named the file, for the error message
 * @param needsUnicode a guess at another encoding could garble a key's name
 */
export function readTextFile(path: string, flag = "file", needsUnicode = false): string {
  let bytes: Buffer;
  try {
    bytes = readStart(path, BYTES_MAX + 1);
  } catch (error) {
    throw new UsageError(`${flag} ${path}: ${reasonOf(error)}.`);
  }
  if (bytes.length > BYTES_MAX) throw new UsageError(`${flag} ${path}: it is larger than ${BYTES_MAX / 2 ** 20} MiB.`);
  const encoding = encodingOf(bytes);
  if (encoding !== "windows-1252") return new TextDecoder(encoding).decode(bytes);
  if (needsUnicode) throw new UsageError(`${flag} ${path}: it is neither UTF-8 nor UTF-16. Save the file as UTF-8.`);
  // Some Node releases decode Windows-1252 as Latin-1, which lacks the curly quotes.
  return bytes.toString("latin1").replace(/[\x91-\x94]/g, (byte) => "‘’“”".charAt(byte.charCodeAt(0) - 0x91));
}

/** A pipe or a device has no size to check first, and may never end. */
function readStart(path: string, most: number): Buffer {
  const [file, buffer] = [openSync(path, "r"), Buffer.allocUnsafe(most)];
  try {
    let length = 0;
    for (let read = -1; read !== 0; length += read) read = readSync(file, buffer, length, most - length, null);
    return buffer.subarray(0, length);
  } finally {
    closeSync(file);
  }
}

export function reasonOf(error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return REASONS[code] ?? message;
}

/** UTF-16 is what `>` writes in Windows PowerShell, and Windows-1252 is what older Windows editors save. */
function encodingOf(bytes: Buffer): string {
  const start = bytes.toString("hex", 0, 2);
  if (start === "fffe" || (bytes[0] !== 0 && bytes[1] === 0)) return "utf-16le";
  if (start === "feff" || (bytes[0] === 0 && bytes[1] !== 0)) return "utf-16be";
  return isUtf8(bytes) ? "utf-8" : "windows-1252";
}
