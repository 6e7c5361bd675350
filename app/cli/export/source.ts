/** Resolves a SOURCE argument: an id, a page's URL, a link or a file. */
import { readFileSync, statSync } from "node:fs";
import type { Lang } from "../../i18n/lang.ts";
import { bundleOfCase } from "../../views/case-story.ts";
import { EMBED_MESSAGES } from "../../features/share/embed/messages.ts";
import { needsApproximateReplay } from "../../playback/approximate.ts";
import { storyNamed } from "../../playback/live/stories.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import type { Compute, StoryBundle } from "../../playback/playback.ts";
import type { EmbedAttributes } from "../../features/share/embed/snippets.ts";
import { type NamedChallenge, readChallengeFile } from "../../shared/challenge/file.ts";
import { builtIn, challengeIn } from "../../shared/challenge/open.ts";
import { jsonFile } from "../../shared/player/kit.ts";
import { isChallengeLink, isLink } from "../../shared/link/fragment.ts";
import { decodeLink, type LinkResult, type SharedRun } from "../../shared/link/link.ts";
import { decodeFile, isChallengeFile } from "../../shared/link/run-file.ts";
import { describeFileProblem } from "../../views/file-problem.ts";
import type { BreakChallenge } from "../../../engine/api/challenge.ts";
import { type Coordinator, FILE_LIMITS, maskProblemText, present } from "../../../engine/index.ts";
import { prepareRun } from "../../../engine/mask/prepare.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { createSharingApi } from "../../../engine/worker/sharing-api.ts";
import { builtInSource, pageNamed, type SandboxSource, type StorySource } from "./built-in.ts";

export interface Origin {
  readonly kind: "file" | "link";
  /** The argument as it was given. */
  readonly given: string;
}

export interface RunSource extends Origin {
  readonly run: SharedRun;
  readonly isApproximate: boolean;
  /** The run differs from the given link or file, because its secrets are masked. */
  readonly isMasked: boolean;
}

/** Returns the run that may leave. Throws an error with a message for the user. */
export type PrepareRun = (run: SharedRun, origin: Origin) => SharedRun;

export const keepSecrets: PrepareRun = (run) => run;

const maskSecrets: PrepareRun = (run, origin) => {
  const prepared = prepareRun(ALL_SYSTEMS, run);
  if (!prepared.ok)
    throw new Error(
      `${shownName(origin)}: ${maskProblemText(prepared.problem)[0]} --no-mask exports it with its secrets.`,
    );
  if (prepared.masked.length > 0)
    process.stderr.write(`The ${origin.kind} has secrets, which are masked in the output.\n`);
  return prepared.run;
};

/** A challenge of the course has an id. An author's has a handout, which is its file without the solution. */
type ChallengeSource = { readonly kind: "challenge"; readonly story: BreakChallenge["plot"] } & (
  | { readonly named: EmbedAttributes }
  | { readonly origin: Origin; readonly handout: Uint8Array }
);

/** What can be played from start to end, and so become one file. */
export type Source = StorySource | RunSource;
export type AnySource = Source | SandboxSource | ChallengeSource;

const SHOWN_LENGTH = 80;
export const compute: Compute = (task) => task(createSharingApi(ALL_SYSTEMS) as Required<Coordinator>);

/** Throws an error with a message for the user. */
export async function readAnySource(given: string, prepare: PrepareRun = maskSecrets): Promise<AnySource> {
  const size = storyNamed(given) === undefined ? sizeOfFile(given) : null;
  if (size !== null) return await readFile({ kind: "file", given }, size, prepare);
  const origin = { kind: "link", given } as const;
  if (isChallengeLink(given)) return challengeSource(challengeIn(given), origin);
  if (isLink(given)) return await runSource(decodeLink(given), origin, prepare);
  const page = pageNamed(given);
  const challenge = page.get("challenge");
  const source = challenge === null ? builtInSource(page) : challengeSource(builtIn(challenge), origin);
  if (source !== null) return source;
  throw new Error(`SOURCE "${given.slice(0, SHOWN_LENGTH)}" is not a story id, a link or an existing file.`);
}

export async function readSource(given: string, prepare?: PrepareRun): Promise<Source> {
  const source = await readAnySource(given, prepare);
  if (source.kind !== "challenge" && source.kind !== "sandbox") return source;
  throw new Error(`A ${source.kind} needs a folder, because only a kit can hold it. Name one, such as lockstep/.`);
}

async function readFile(origin: Origin, size: number, prepare: PrepareRun): Promise<AnySource> {
  if (/\.[cm]?[jt]s$/i.test(origin.given))
    throw new Error(
      `${origin.given} is a program, not a run. Open it in the editor, and export its link or run file from Share.`,
    );
  if (size > FILE_LIMITS.bytes)
    return await runSource(
      { ok: false, problem: { why: "too-large", of: "bytes", limit: FILE_LIMITS.bytes } },
      origin,
      prepare,
    );
  const file = new Blob([readFileSync(origin.given)]);
  if (await isChallengeFile(file)) return challengeSource(await readChallengeFile(file), origin);
  return await runSource(await decodeFile(file), origin, prepare);
}

async function runSource(result: LinkResult<SharedRun>, origin: Origin, prepare: PrepareRun): Promise<RunSource> {
  const given = valueOf(result, origin);
  const run = prepare(given, origin);
  const isApproximate = await needsApproximateReplay(run, compute);
  if (isApproximate)
    process.stderr.write(`The ${origin.kind} is from another release, so the run may end differently here.\n`);
  return { ...origin, run, isApproximate, isMasked: run !== given };
}

function challengeSource(result: LinkResult<NamedChallenge>, origin: Origin): ChallengeSource {
  const { challenge, source } = valueOf(result, origin);
  if (challenge.kind === "fix") throw new Error(`${shownName(origin)}: ${EMBED_MESSAGES.en.needsSite}`);
  const common = { kind: "challenge", story: challenge.plot } as const;
  if (typeof source === "string") return { ...common, named: { challenge: source } };
  const isHandout = origin.kind === "file" && challenge.solution === undefined;
  return { ...common, origin, handout: isHandout ? readFileSync(origin.given) : jsonFile(source) };
}

/** The source as a playable story. A run without captions gets scenes from its notable events. */
export async function bundleOf(source: Source, lang: Lang): Promise<StoryBundle> {
  if (source.kind !== "story") return valueOf(await bundleOfRun(source.run, compute), source);
  const { story } = source;
  if (story.script === undefined) return present(await bundleOfCase(story.id, compute, lang), story.id);
  const scripted = { ...story, script: story.script };
  return { story: scripted, replay: recordReplay(ALL_SYSTEMS, scripted) };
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

function shownName({ kind, given }: Origin): string {
  return kind === "file" || given.length <= SHOWN_LENGTH ? given : `${given.slice(0, SHOWN_LENGTH / 2)}…`;
}

function valueOf<T>(result: LinkResult<T>, origin: Origin): T {
  if (result.ok) return result.value;
  throw new Error(`${shownName(origin)}: ${describeFileProblem("en", result.problem, origin.kind)}`);
}
