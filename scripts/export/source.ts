/** Resolves a SOURCE argument: a story's id, a slider, a link, a run file or a story file. */
import { readFileSync, statSync } from "node:fs";
import type { Lang } from "../../app/i18n/lang.ts";
import { bundleOfCase } from "../../app/pages/case-story.ts";
import { CHALLENGE_MESSAGES } from "../../app/pages/challenge/messages.ts";
import { storyNamed } from "../../app/playback/live/stories.ts";
import { bundleOfRun } from "../../app/playback/own-story.ts";
import type { Compute, StoryBundle } from "../../app/playback/playback.ts";
import { readChallengeFile } from "../../app/shared/challenge/file.ts";
import { isLink } from "../../app/shared/link/fragment.ts";
import { decodeLink, type LinkResult, type SharedRun } from "../../app/shared/link/link.ts";
import { decodeFile, isChallengeFile } from "../../app/shared/link/run-file.ts";
import { describeFileProblem } from "../../app/views/file-problem.ts";
import type { BreakChallenge } from "../../engine/challenge.ts";
import { type Coordinator, FILE_LIMITS, present, replaysExactly } from "../../engine/index.ts";
import { controlStoryId, type Story } from "../../engine/replay.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { CONTROLS } from "../../engine/story/controls/index.ts";
import { storyOfControl } from "../../engine/story/controls/stories.ts";
import { recordReplay } from "../../engine/story/record-replay.ts";
import { createExtendedApi } from "../../engine/worker/extended-api.ts";

export interface RunSource {
  readonly kind: "file" | "link";
  /** The argument as it was given. */
  readonly given: string;
  readonly run: SharedRun;
}

export type Source = { readonly kind: "story"; readonly story: Story } | RunSource;

/** The URL of a built-in story's page. With other parameters, a URL may describe another run. */
const STORY_URL =
  /^https?:[^?#]*(?:\/story\/|\?story=)([\w-]+)(?:\/(?:index\.html|zh\.html)?)?(?:[?&](?:lang|theme)=[\w-]+)*$/;
const SHOWN_LENGTH = 80;
const compute: Compute = (task) => task(createExtendedApi(ALL_SYSTEMS) as Required<Coordinator>);

/** Throws an error with a message for the user. */
export async function readSource(given: string): Promise<Source> {
  const story = storyNamed(STORY_URL.exec(given)?.[1] ?? given) ?? sliderNamed(given);
  if (story !== undefined) return { kind: "story", story };
  const size = sizeOfFile(given);
  if (size === null && !isLink(given))
    throw new Error(`SOURCE "${given.slice(0, SHOWN_LENGTH)}" is not a story id, a link or an existing file.`);
  const origin = { kind: size === null ? "link" : "file", given } as const;
  const run = valueOf(size === null ? decodeLink(given) : await decodeSized(given, size), origin);
  if (!replaysExactly(run.version))
    process.stderr.write(`The ${origin.kind} is from another release, so the run may end differently here.\n`);
  return { ...origin, run };
}

export interface ChallengeSource {
  readonly plot: BreakChallenge["plot"];
  /** The file without its solution. */
  readonly handout: Buffer;
}

/** Null unless the argument is a challenge's file. Only a kit can hold one. */
export async function readChallenge(given: string): Promise<ChallengeSource | null> {
  const file = (sizeOfFile(given) ?? Infinity) <= FILE_LIMITS.bytes && new Blob([readFileSync(given)]);
  if (!file || !(await isChallengeFile(file))) return null;
  const { challenge, source } = valueOf(await readChallengeFile(file), { kind: "file", given });
  if (challenge.kind === "fix") throw new Error(`${given}: ${CHALLENGE_MESSAGES.en.needsSite}`);
  const handout =
    challenge.solution === undefined ? readFileSync(given) : Buffer.from(`${JSON.stringify(source, null, 2)}\n`);
  return { plot: challenge.plot, handout };
}

function sliderNamed(given: string): Story | undefined {
  const name = (/^control-([\w-]*)$/.exec(given) ?? /^https?:[^#]*[?&]control=([\w-]*)/.exec(given))?.[1];
  if (name === undefined || sizeOfFile(given) !== null) return undefined;
  const control = CONTROLS.find((one) => one.name === name);
  if (control !== undefined) return storyOfControl(control, (plot) => recordReplay(ALL_SYSTEMS, plot));
  throw new Error(
    `There is no slider "${name}". The sliders are ${CONTROLS.map((one) => controlStoryId(one.name)).join(", ")}.`,
  );
}

/** The source as a playable story. A run without captions gets scenes from its notable events. */
export async function bundleOf(source: Source, lang: Lang): Promise<StoryBundle> {
  if (source.kind !== "story") return valueOf(await bundleOfRun(source.run, compute), source);
  const { story } = source;
  if (story.script === undefined) return present(await bundleOfCase(story.id, compute, lang), story.id);
  const scripted = { ...story, script: story.script };
  return { story: scripted, replay: recordReplay(ALL_SYSTEMS, scripted) };
}

async function decodeSized(path: string, size: number): Promise<LinkResult<SharedRun>> {
  if (size > FILE_LIMITS.bytes)
    return { ok: false, problem: { why: "too-large", of: "bytes", limit: FILE_LIMITS.bytes } };
  return await decodeFile(new Blob([readFileSync(path)]));
}

/** Null if there is no such file. A long link is not even a valid file name. */
function sizeOfFile(path: string): number | null {
  try {
    const stat = statSync(path);
    return stat.isFile() ? stat.size : null;
  } catch {
    return null;
  }
}

function valueOf<T>(result: LinkResult<T>, { kind, given }: Omit<RunSource, "run">): T {
  if (result.ok) return result.value;
  const name = kind === "file" ? given : `${given.slice(0, SHOWN_LENGTH / 2)}…`;
  throw new Error(`${name}: ${describeFileProblem("en", result.problem, kind)}`);
}
