/** The files that hold a whole run or story. Each function throws an error whose message is for the user. */
import type { Lang } from "../../i18n/lang.ts";
import { withMarks } from "../../playback/link.ts";
import type { OutgoingRun, SharedRecording } from "../../playback/outgoing.ts";
import type { Compute, RunInfo } from "../../playback/playback.ts";
import { encodeFile } from "../../shared/link/run-file.ts";
import { MESSAGES } from "./messages.ts";

/** Whether a user's own story is being played as its author wrote it. */
export const isOwnStory = ({ bundle, isEdited }: RunInfo): boolean => bundle?.own !== undefined && !isEdited;

/** A name without its ending. It is safe in a URL, a shell command and any file system. */
export function fileNameOf(info: RunInfo): string {
  if (!isOwnStory(info)) return info.view.story ?? (info.bundle?.story.script.control ? info.bundle.story.id : "run");
  const words = info.bundle?.own?.story.title
    ?.toLowerCase()
    .replaceAll(/['’]/g, "")
    .match(/[\p{L}\p{N}]+/gu);
  return (
    words
      ?.slice(0, 8)
      .join("-")
      .match(/^.{1,60}/u)?.[0] ?? "story"
  );
}

export async function runFile(run: SharedRecording, compute: Compute, lang: Lang): Promise<Blob> {
  const file = encodeFile(await withMarks(run, compute));
  if (!file.ok) throw new Error(MESSAGES[lang].tooLong);
  return file.value;
}

export async function htmlFile(run: OutgoingRun, lang: Lang): Promise<Blob> {
  const bundle = await run.bundle();
  if (!bundle.ok) throw new Error("detail" in bundle.problem ? bundle.problem.detail : MESSAGES[lang].notStarted);
  return await (await import("../export/standalone.ts")).standaloneHtml(bundle.value, { lang });
}
