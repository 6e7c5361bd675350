/** Saves a finished run as a link or a run file, as `--page`, `--out` and `--no-mask` ask. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { RUN_FILE_ENDING, type RunToShare } from "../run/run-file.ts";
import { checkReplaceable, hasContent, isDeviceOrPipe, RUN_FILE, writePrivate } from "./output-file.ts";
import { linkOf, maskedRun, NotMaskable, runFilePieces, unmaskedRun } from "./report.ts";
import { reasonOf } from "./text-file.ts";

export interface SaveFlags {
  readonly page?: string | undefined;
  readonly out?: string | undefined;
  readonly mask?: boolean | undefined;
}

export interface Saved {
  readonly runFile: string | null;
  readonly link: string | null;
}

export async function saveRun(
  record: RunToShare,
  { page, out, mask = true }: SaveFlags,
  warn: (problem: string) => void,
): Promise<Saved> {
  let link: string | null = null;
  try {
    const run = mask ? maskedRun(record) : unmaskedRun(record);
    link = page === undefined ? null : linkOf(run, page);
    if (link === null && page !== undefined) warn("the run is too long for a link");
    if (link !== null && out === undefined) return { runFile: null, link };
    const runFile = resolve(out ?? temporaryRunFile());
    // The command may have written this file since the start.
    checkReplaceable(runFile, "--out", RUN_FILE);
    await writePrivate(runFile, runFilePieces(run));
    return { runFile, link };
  } catch (error) {
    const reason =
      error instanceof NotMaskable ? `${error.message} --no-mask saves it with its secrets.` : reasonOf(error);
    warn(`the run was not saved: ${reason}`);
    return { runFile: null, link };
  }
}

const outputBeside = (runFile: string): string => `${runFile.replace(/(?:\.lockstep)?\.json$/, "")}.output.txt`;

/** Output can be any text, so only an earlier run file beside it shows that it is Lockstep's. Ask before `saveRun`. */
export const hasRoomForOutput = (out: string): boolean =>
  !isDeviceOrPipe(out) && (hasContent(out) || !hasContent(outputBeside(out)));

/** Writes a command's output beside its run file, if there is one. Returns the path, or null. */
export async function saveOutput(
  text: string,
  runFile: string | null,
  warn: (problem: string) => void,
): Promise<string | null> {
  try {
    const path = outputBeside(runFile ?? temporaryRunFile());
    await writePrivate(path, [text]);
    return path;
  } catch (error) {
    warn(`the output was not saved: ${reasonOf(error)}`);
    return null;
  }
}

function temporaryRunFile(): string {
  return join(mkdtempSync(join(tmpdir(), "lockstep-")), `run${RUN_FILE_ENDING}`);
}
