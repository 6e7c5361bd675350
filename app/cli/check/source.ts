/** Reads the files of `lockstep check` as one source, and maps that source's lines back to them. */
import { confirmed, joinSource, placeOf, splitSource } from "../../../engine/labs/own/driver.ts";
import { notUnicode, readDecoded } from "../../../engine/node/text-file.ts";
import { UsageError } from "../../../engine/node/usage.ts";
import { isGarbledCode } from "../../shared/garbled-code.ts";
import { withInstalledRedlock } from "./installed.ts";

export interface Paths {
  readonly file: string;
  readonly driverFile: string | undefined;
}

export interface Located {
  /** A line of the checked file. Null if no line of it is to blame. */
  readonly line: number | null;
  /** Present if the line is the driver's. */
  readonly driverLine?: number;
}

/** @param flag the flag that named the file, for the error message */
export function readCode(path: string, flag = "Cannot read"): string {
  const decoded = readDecoded(path, flag);
  if (isGarbledCode(decoded)) throw notUnicode(path, flag);
  return decoded.text;
}

function readDriver(path: string): string {
  const text = readCode(path, "--driver").replaceAll("\r\n", "\n");
  if (text.trim() === "") throw new UsageError(`--driver ${path}: it is empty. Draft one with --print-driver.`);
  const own = confirmed(text);
  // An empty line replaces the seal, so that the report's line numbers are those of the file.
  return own === text ? text : `\n${own}`;
}

export function readSource({ file, driverFile }: Paths): string {
  const text = readCode(file);
  const source = driverFile === undefined ? text : joinSource({ ...splitSource(text), driver: readDriver(driverFile) });
  return withInstalledRedlock(source, file);
}

/** @param line of the whole source, or 0 for none */
export function locate(source: string, line: number | null | undefined): Located {
  const place = placeOf(source, line ?? 0);
  return place.file === "driver" ? { line: null, driverLine: place.line } : { line: place.line || null };
}
