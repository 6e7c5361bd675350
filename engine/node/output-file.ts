/** Writes the files that a command line names. A command replaces only a file of the kind that it writes there. */
import { accessSync, constants, createWriteStream, existsSync, statSync } from "node:fs";
import { chmod } from "node:fs/promises";
import { dirname } from "node:path";
import { pipeline } from "node:stream/promises";
import { decodeText } from "../base/text.ts";
import { readStart, reasonOf } from "./text-file.ts";
import { UsageError } from "./usage.ts";

export interface FileKind {
  /** With its article. */
  readonly name: string;
  /** Matches the start of such a file, read as text. */
  readonly start: RegExp;
}

const START_BYTES = 4_096;
const OWNER_ONLY = 0o600;

/** The field must come first, because a package.json may have it too. */
export const RUN_FILE: FileKind = { name: "a run file", start: /^\s*\{\s*"lockstep"\s*:\s*\d/ };

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** Writing to an empty file, a device or a pipe loses nothing. */
export const hasContent = (path: string): boolean => isFile(path) && statSync(path).size > 0;

export const isDeviceOrPipe = (path: string): boolean => existsSync(path) && !isFile(path);

/** @param flag the flag that named the file, for the error message */
export function checkReplaceable(path: string, flag: string, kind: FileKind): void {
  if (hasContent(path) && !kind.start.test(decodeText(readStart(path, START_BYTES)).text))
    throw new UsageError(
      `${flag} ${path} would overwrite a file that is not ${kind.name}. Name another file, or delete that one first.`,
    );
}

/** Finds before a run starts what would keep its result from being written. */
export function checkWritable(file: string, flag: string, kind: FileKind): void {
  const fail = (reason: string): UsageError => new UsageError(`${flag} ${file}: ${reason}.`);
  const exists = existsSync(file);
  if (file === "" || /[\\/]$/.test(file) || (exists && statSync(file).isDirectory()))
    throw fail("name a file, not a directory");
  if (!existsSync(dirname(file)) || !statSync(dirname(file)).isDirectory())
    throw fail(`there is no directory ${dirname(file)}`);
  try {
    accessSync(exists ? file : dirname(file), constants.W_OK | (hasContent(file) ? constants.R_OK : 0));
  } catch (error) {
    throw fail(reasonOf(error));
  }
  checkReplaceable(file, flag, kind);
}

/** Only the owner can read the file afterwards, whether it is new or replaced. */
export async function writePrivate(path: string, pieces: Iterable<string>): Promise<void> {
  if (isFile(path)) await chmod(path, OWNER_ONLY);
  await pipeline(pieces, createWriteStream(path, { mode: OWNER_ONLY }));
}
