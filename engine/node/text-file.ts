/** Reads a file that is named on the command line. */
import { closeSync, openSync, readSync } from "node:fs";
import { type DecodedText, decodeText, NOT_UNICODE } from "../base/text.ts";
import { UsageError } from "./usage.ts";

const BYTES_MAX = 64 * 2 ** 20;

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  EISDIR: "it is a directory",
  ENOTDIR: "a part of that path is not a directory",
  EACCES: "permission denied",
};

/** @param flag the flag that named the file, for the error message */
export function readTextFile(path: string, flag: string): string {
  const { text, isValid } = readDecoded(path, flag);
  if (!isValid) throw notUnicode(path, flag);
  return text;
}

export const notUnicode = (path: string, flag: string): UsageError =>
  new UsageError(`${flag} ${path}: it ${NOT_UNICODE}. Save the file as UTF-8.`);

export function readDecoded(path: string, flag: string): DecodedText {
  let bytes: Buffer;
  try {
    bytes = readStart(path, BYTES_MAX + 1);
  } catch (error) {
    throw new UsageError(`${flag} ${path}: ${reasonOf(error)}.`);
  }
  if (bytes.length > BYTES_MAX) throw new UsageError(`${flag} ${path}: it is larger than ${BYTES_MAX / 2 ** 20} MiB.`);
  return decodeText(bytes);
}

/** A pipe or a device has no size to check first, and may never end. */
export function readStart(path: string, most: number): Buffer {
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
