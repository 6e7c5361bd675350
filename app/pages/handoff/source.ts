/** How the pages of a user's own story pass it on: in the URL if possible, and otherwise through the browser's storage. */
import { replaysExactly } from "../../../engine/index.ts";
import { storeFile, STORY_FILE, takeFile } from "../../shared/link/file-handoff.ts";
import { decodeLink, encodeLink, type LinkResult, type SharedRun } from "../../shared/link/link.ts";
import { mayHavePasswords } from "../../shared/link/passwords.ts";
import { decodeFile, encodeFile } from "../../shared/link/run-file.ts";
import { replaceUrl } from "../../shared/url/location.ts";
import type { SharedRecording } from "../../playback/link.ts";
import { navigate } from "../navigate.ts";
import { servedRun, servedToken } from "./served-run.ts";

export type OwnPage = "play" | "annotate" | "present";

const isPrivate = (run: SharedRecording): boolean => mayHavePasswords([run, ...(run.futures ?? [])]);

export async function goTo(page: OwnPage, run: SharedRecording): Promise<void> {
  navigate(`?${page}${await fragmentFor(run)}`);
}

export async function goToSandbox(run: SharedRecording): Promise<void> {
  const fragment = await fragmentFor(run);
  navigate(`?sandbox=raft${fragment === STORY_FILE ? "#file" : fragment}`);
}

/** If storage is blocked, the next page asks for the file. */
async function fragmentFor(run: SharedRecording): Promise<string> {
  const link = isPrivate(run) ? null : await encodeLink(run);
  if (link?.ok === true) return `#${link.value}`;
  const file = encodeFile(run);
  if (!file.ok) throw new Error(file.problem.why);
  await storeFile(file.value).catch(() => null);
  return STORY_FILE;
}

/** @returns null if the URL names a file that the browser no longer has */
export async function runInUrl(): Promise<LinkResult<SharedRun> | null> {
  if (!location.hash.startsWith(STORY_FILE)) return decodeLink(location.hash);
  if (servedToken() !== undefined) return await servedRun();
  const file = await takeFile();
  return file && (await runInFile(file));
}

/** Also keeps the run for a reload, unless it may contain passwords. */
export async function runInFile(file: Blob): Promise<LinkResult<SharedRun>> {
  const run = await decodeFile(file);
  if (!run.ok || isPrivate(run.value)) return run;
  const link = replaysExactly(run.value.version) ? await encodeLink(run.value) : null;
  if (link?.ok !== true) await storeFile(file).catch(() => null);
  if (link?.ok === true || !location.hash.startsWith(STORY_FILE))
    replaceUrl(link?.ok === true ? `#${link.value}` : STORY_FILE);
  return run;
}
