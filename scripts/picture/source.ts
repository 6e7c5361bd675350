/** For `npm run picture`: from a story's id, a link or a run file, and the moments that are named, to what can be drawn. */
import { existsSync, openAsBlob } from "node:fs";
import { runTitle } from "../../app/features/export/run-title.ts";
import { plainClip, type Clip, clipOf } from "../../app/features/export/clip.ts";
import type { Lang } from "../../app/i18n/lang.ts";
import { languageOf, loadLang } from "../../app/i18n/language.ts";
import { isAsWritten, storyNamed } from "../../app/playback/live/stories.ts";
import { isLink } from "../../app/shared/link/fragment.ts";
import { decodeLink } from "../../app/shared/link/link.ts";
import { decodeFile } from "../../app/shared/link/run-file.ts";
import { describeFileProblem } from "../../app/views/panels/messages.ts";
import { FILE_LIMITS, type Micros, present, type RecordedStory, replaysExactly, SECOND } from "../../engine/index.ts";
import { chapterOf, type ScriptedStory, type Span, type Story } from "../../engine/replay.ts";
import { retell } from "../../engine/scenario/retell.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { replayOf } from "../../engine/story/excerpt.ts";
import { perform } from "../../engine/story/perform.ts";
import { solved } from "../../engine/story/solved.ts";

export * from "../../app/features/export/gif.ts";
export * from "../../app/features/export/clip.ts";

export interface Asked {
  readonly source: string;
  readonly lang: Lang;
  /** A still has only its moment, as `to`. */
  readonly still: boolean;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** For how long a run without scenes is watched. */
  readonly seconds?: number | undefined;
}

interface Found {
  readonly clip: Clip;
  readonly span: Span;
}

/** Instants are the run's own. */
interface Plain extends RecordedStory {
  readonly story: Story | undefined;
  /** The run differs from the story, so the story's title may be false of it. */
  readonly isEdited?: boolean;
  readonly endsAt: Micros;
}

/** Throws a sentence for whoever asked. */
export async function find(asked: Asked): Promise<Found> {
  const story = storyNamed(asked.source);
  if (story === undefined) return await ofRun(await read(asked.source), asked);
  if (story.script !== undefined) return ofScript({ ...story, script: story.script }, asked);
  return await ofRun({ ...perform(ALL_SYSTEMS, story, []), spec: story.spec, story }, asked);
}

/** The chapter of the scene that is named, or else the first. */
function ofScript(story: ScriptedStory, asked: Asked): Found {
  const { script } = story;
  const named = Number(/scene:(\d+)/.exec(`${asked.from} ${asked.to}`)?.[1] ?? 1) - 1;
  if (!(named in script.scenes)) throw new Error(`${story.id} has the scenes 1 to ${script.scenes.length}.`);
  const { replay, chapter } = solved(ALL_SYSTEMS, story, chapterOf(script, named)[0] ?? 0);
  const marks = new Map<string, Span>();
  if (chapter.first === 0) marks.set("poster", instant(Math.min(chapter.to, script.poster * SECOND)));
  for (const { index, from, to, soAt, hasStill } of chapter.scenes)
    if (index !== null)
      marks.set(`scene:${index + 1}`, { from, to: asked.still && hasStill ? soAt : Math.max(from, to - 1) });
  const to = asked.to ?? (asked.still ? "poster" : undefined);
  return { clip: clipOf(script, replay, chapter), span: spanOf({ ...asked, to }, chapter, marks) };
}

async function ofRun(run: Plain, asked: Asked): Promise<Found> {
  const { spec, story, endsAt } = run;
  const origin = Math.min(endsAt, story?.startsAt ?? 0);
  const span = spanOf(asked, { from: 0, to: endsAt - origin }, new Map());
  const named = run.isEdited === true ? undefined : story;
  const title = named?.script?.title ?? (await runTitle(spec, named?.id, asked.lang));
  return { clip: plainClip(title, replayOf(ALL_SYSTEMS, run, { ...span, origin }), span, asked.seconds), span };
}

async function read(source: string): Promise<Plain> {
  const isFile = existsSync(source);
  if (!isFile && !isLink(source)) throw new Error(`"${source.slice(0, 80)}" is no story, no link and no file.`);
  const run = isFile ? await decodeFile(await openAsBlob(source)) : decodeLink(source);
  await loadLang("en");
  if (!run.ok)
    throw new Error(
      isFile ? describeFileProblem(languageOf("en"), run.problem) : `The link cannot be read (${run.problem.why}).`,
    );
  const { spec, at, version, view } = run.value;
  const told = replaysExactly(version)
    ? run.value
    : retell(ALL_SYSTEMS, { ...run.value, eventsMax: FILE_LIMITS.events });
  if (told !== run.value)
    process.stderr.write("It is from another release and told by today's rules, so it may end otherwise.\n");
  const { commands } = present(told, "a run within the limits");
  const story = storyNamed(view.story);
  return { spec, commands, endsAt: at, story, isEdited: story !== undefined && !isAsWritten(story, spec, commands) };
}

const instant = (at: Micros): Span => ({ from: at, to: at });

function spanOf({ from = "start", to = "verdict", still }: Asked, whole: Span, own: ReadonlyMap<string, Span>): Span {
  const marks = new Map([["start", instant(whole.from)], ...own, ["verdict", instant(whole.to)]]);
  const momentOf = (word: string): Span => {
    const moment = marks.get(word) ?? instant(Math.round(Number(word) * SECOND));
    if (whole.from <= moment.from && moment.to <= whole.to) return moment;
    const names = [...marks.keys()].join(", ");
    throw new Error(
      `"${word}" is no moment here. There are the seconds ${whole.from / SECOND} to ${whole.to / SECOND}, and ${names}.`,
    );
  };
  const span = { from: momentOf(from).from, to: momentOf(to).to };
  if (!still && span.from >= span.to) throw new Error("--from must come before --to.");
  return span;
}
