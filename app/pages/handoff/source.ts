/**
 * How pages pass a run on: in the URL if possible, and otherwise through the browser's storage. A URL never gets a secret,
 * because it stays in the history and is easily copied.
 */
import { mayHaveSecrets, replaysExactly } from "../../../engine/index.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { withMarks } from "../../playback/link.ts";
import { type SharedRecording, withMasks } from "../../playback/outgoing.ts";
import type { Compute } from "../../playback/playback.ts";
import { storeFile, STORY_FILE, takeFile } from "../../shared/link/file-handoff.ts";
import { decodeLink, encodeLink, type LinkResult, type SharedRun } from "../../shared/link/link.ts";
import { decodeFile, encodeFile } from "../../shared/link/run-file.ts";
import { replaceUrl } from "../../shared/url/location.ts";
import { navigate } from "../navigate.ts";
import { servedRun, servedToken } from "./served-run.ts";

export type OwnPage = "play" | "annotate" | "present";

export async function goTo(page: OwnPage, run: SharedRecording, compute: Compute = computeOnWorker): Promise<void> {
  navigate(`?${page}${(await handOver(run, compute)) ?? STORY_FILE}`);
}

export async function goToSandbox(run: SharedRecording, compute: Compute = computeOnWorker): Promise<void> {
  // The query makes this a navigation even from the site's first page, so that Back returns to it.
  navigate(`?sandbox${await sandboxFragment(run, compute)}`);
}

export async function sandboxFragment(run: SharedRecording, compute: Compute): Promise<string> {
  return (await handOver(run, compute)) ?? "#file";
}

/**
 * The next page gets the run as it is, with its secrets. If storage is blocked, that page asks for the file.
 *
 * @returns the fragment that holds the run, or null if it has been stored
 */
async function handOver(given: SharedRecording, compute: Compute): Promise<string | null> {
  const run = await withMarks(given, compute);
  const isPrivate = mayHaveSecrets(run) && (await compute((engine) => engine.hasSecrets(run)));
  const link = isPrivate ? null : await encodeLink(run);
  if (link?.ok === true) return `#${link.value}`;
  const file = encodeFile(run);
  if (!file.ok) throw new Error(file.problem.why);
  await storeFile(file.value).catch(() => null);
  return null;
}

/** @returns null if the URL names a file that the browser no longer has */
export async function runInUrl(): Promise<LinkResult<SharedRun> | null> {
  if (!location.hash.startsWith(STORY_FILE)) return decodeLink(location.hash);
  if (servedToken() !== undefined) return await servedRun();
  const file = await takeFile();
  return file && (await runInFile(file));
}

/** Also keeps the run for a reload, with its secrets masked. */
export async function runInFile(file: Blob): Promise<LinkResult<SharedRun>> {
  const run = await decodeFile(file);
  if (!run.ok) return run;
  const keeping = keepForReload(run.value, file).catch(() => null);
  // Masking replays the run, which must not delay the story.
  if (!mayHaveSecrets(run.value)) await keeping;
  return run;
}

async function keepForReload(given: SharedRun, file: Blob): Promise<void> {
  const { run, masked } = await withMasks(given, computeOnWorker);
  // A new link or file would claim this engine's version.
  const link = replaysExactly(run.version) ? await encodeLink(run) : null;
  if (link?.ok === true) return replaceUrl(`#${link.value}`);
  const maskedFile = masked.length > 0 && link !== null ? encodeFile(run) : null;
  if (masked.length === 0) await storeFile(file);
  else if (maskedFile?.ok === true) await storeFile(maskedFile.value);
  if (!location.hash.startsWith(STORY_FILE)) replaceUrl(STORY_FILE);
}
