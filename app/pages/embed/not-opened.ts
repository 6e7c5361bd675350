/** Why an embed has nothing to show. */
import type { Lang } from "../../i18n/lang.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import type { FetchedFile } from "../../sdk/protocol.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { RequestError } from "./content.ts";
import { MESSAGES } from "./messages.ts";

/** The message is for the page's author, in the embed's language. */
export class NotOpenedError extends RequestError {
  constructor(rule: "bad-file" | "bad-link" | "failed", figures: object, message: string) {
    super({ rule, ...figures });
    this.message = message;
  }
}

/** @param name the file's URL as the author wrote it */
export async function invalidSource(lang: Lang, source: "file" | "link", problem: LinkProblem, name?: string) {
  const { describeFileProblem } = await import("../../views/file-problem.ts");
  const message = describeFileProblem(lang, problem, source);
  return new NotOpenedError(
    `bad-${source}`,
    problem,
    name === undefined ? message : MESSAGES[lang].inFile(name, message),
  );
}

/** Usually a script is missing, because the files were exported for other stories. */
export function notLoaded(lang: Lang, error: unknown): NotOpenedError {
  const why = messageOf(error);
  return new NotOpenedError("failed", { why }, `${MESSAGES[lang].notLoaded} ${why}`);
}

/** Returns the file that the host page fetched, or throws if the response is not one. */
export async function fileIn(lang: Lang, { url, status, file }: FetchedFile): Promise<Blob> {
  const messages = MESSAGES[lang];
  const failure = (why: string, message: string) => new NotOpenedError("bad-file", { why, status }, message);
  if (file === undefined)
    throw failure("not-fetched", url.startsWith("file:") ? messages.fromDisk(url) : messages.notFetched(url));
  if (status >= 400) throw failure("http-error", messages.httpError(url, status));
  // Many hosts answer any unknown path with their home page or login page.
  if (/^\s*</.test(await file.slice(0, 1_000).text())) throw failure("html", messages.isHtml(url));
  return file;
}
