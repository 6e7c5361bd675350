/**
 * A run as it leaves the page. Every link, file, image and trace is made from an `OutgoingRun`, so all of them have the same
 * moment and the same masks. Loaded when a run is first shared.
 */
import type { Annotation } from "../../engine/api/annotate.ts";
import {
  type MaskProblem,
  maskProblemText,
  mayHaveSecrets,
  present,
  type RunRecording,
  SECOND,
  type SecretSource,
} from "../../engine/index.ts";
import { layOut, type Replay, type TimeSpan } from "../../engine/api/replay.ts";
import type { LinkResult, SharedRun } from "../shared/link/link.ts";
import { computeOnWorker } from "./engine/loader.ts";
import { bundleOfRun, wholeRecording } from "./own-story.ts";
import type { Compute, Narration, Playback, PlaybackPosition, RunInfo, StoryBundle } from "./playback.ts";

export type SharedRecording = RunRecording & Pick<SharedRun, "view" | "story">;

export interface Outgoing<Run> {
  readonly run: Run;
  /** Empty if the run is as it was given. */
  readonly masked: readonly SecretSource[];
}

export class NotMaskable extends Error {
  readonly problem: MaskProblem;

  constructor(problem: MaskProblem) {
    super(maskProblemText(problem)[0]);
    this.problem = problem;
  }
}

export type Prepare = <Run extends RunRecording>(run: Run, compute: Compute) => Promise<Outgoing<Run>>;

/** Throws `NotMaskable`. A run that cannot have secrets needs no engine. */
export const withMasks: Prepare = async (run, compute) => {
  if (!mayHaveSecrets(run)) return { run, masked: [] };
  const prepared = await compute((engine) => engine.prepareRun(run));
  if (!prepared.ok) throw new NotMaskable(prepared.problem);
  return { run: prepared.masked.length === 0 ? run : { ...run, ...prepared.run }, masked: prepared.masked };
};

/** For a user who has asked for the secrets, and for a run that stays in this browser. */
export const withSecrets: Prepare = async (run) => ({ run, masked: [] });

/** What a playback shows at one moment. */
export interface Moment {
  readonly info: RunInfo;
  readonly position: PlaybackPosition;
  readonly compute: Compute;
  /** Its first call decides the result. */
  readonly recording: () => Promise<RunRecording>;
}

export function momentOf(playback: Playback): Moment {
  const info = playback.info();
  return {
    info,
    position: playback.position(),
    // Real clients would notice if their run's worker did other work.
    compute: info.externalClients === "connected" ? computeOnWorker : (task) => playback.compute(task),
    recording: once(async () => present(await playback.recording(), "an open run")),
  };
}

export class OutgoingRun {
  readonly info: RunInfo;
  readonly position: PlaybackPosition;
  readonly compute: Compute;
  readonly #atMoment: () => Promise<Outgoing<SharedRecording>>;
  /** Null unless a user's own story is being played as it was written. */
  readonly #ownStory: (() => Promise<Outgoing<SharedRecording>>) | null;

  constructor({ info, position, compute, recording }: Moment, prepare: Prepare = withMasks) {
    const { view, bundle, isEdited } = info;
    const story = isEdited ? undefined : bundle?.own?.story;
    [this.info, this.position, this.compute] = [info, position, compute];
    this.#atMoment = once(async () => await prepare({ ...(await recording()), view }, compute));
    this.#ownStory =
      bundle && story
        ? once(async () => await prepare({ ...(await wholeRecording(bundle, compute)), view, story }, compute))
        : null;
  }

  /** Whose secrets are masked. A story that has none needs no engine for this. */
  async masked(): Promise<readonly SecretSource[]> {
    const { bundle, isEdited } = this.info;
    if (bundle === undefined || isEdited) return (await this.#atMoment()).masked;
    const { spec, recorded } = bundle.story;
    const mayHave = mayHaveSecrets({ spec, commands: recorded?.commands ?? [], ...bundle.own?.branches });
    return mayHave && this.#ownStory !== null ? (await this.#ownStory()).masked : [];
  }

  /** The run up to the moment. */
  async recording(): Promise<SharedRecording> {
    return (await this.#atMoment()).run;
  }

  /** The run as a story: with its captions if it has any, or else from its start to the moment. */
  async story(): Promise<SharedRecording> {
    if (this.#ownStory !== null) return (await this.#ownStory()).run;
    const run = await this.recording();
    return { ...run, story: this.#blankStory(run) };
  }

  /** The story that is being played, or else the run from its start to the moment. */
  async bundle(): Promise<LinkResult<StoryBundle>> {
    const { bundle, isEdited } = this.info;
    if (bundle !== undefined && !isEdited && (await this.masked()).length === 0) return { ok: true, value: bundle };
    return await bundleOfRun(await this.story(), this.compute);
  }

  /**
   * A replay that covers at least this span, with the story's scenes if it has any. Both count from the origin. A story
   * that has secrets and that its reader has changed has no scenes, because they may quote the secrets.
   */
  async scenes(span: TimeSpan): Promise<{ readonly replay: Replay } | Narration> {
    const { narration, proposed, bundle: shown } = this.info;
    if (narration !== undefined && (await this.masked()).length === 0) return narration;
    const bundle = narration !== undefined && this.#ownStory !== null ? await this.bundle() : null;
    if (narration !== undefined && bundle?.ok === true) {
      const { story, replay } = bundle.value;
      return {
        ...narration,
        script: story.script,
        replay,
        chapter: layOut(story.script, narration.chapter.first, replay),
      };
    }
    const { spec, commands } = await this.recording();
    const hasStack = proposed !== undefined || shown?.story.hasStack === true;
    const excerpt = { from: span.from, to: span.to, origin: this.position.origin, hasStack, hasViews: true };
    return { replay: await this.compute((engine) => engine.recordExcerpt({ spec, commands }, excerpt)) };
  }

  /** A story without captions, which shows what is on screen. */
  #blankStory({ at }: RunRecording): Annotation {
    const { origin } = this.position;
    const { proposed, span, bundle } = this.info;
    const isStack = proposed !== undefined || (bundle?.story.hasStack && !bundle.story.script.staging?.opensMembers);
    const isPart = proposed !== undefined && proposed.to - proposed.from < span.to && proposed.from < at - origin;
    return {
      origin: origin / SECOND,
      ...(bundle?.own?.story.labels && { labels: bundle.own.story.labels }),
      ...(isStack && { show: "stack" }),
      ...(isPart && { start: proposed.from / SECOND, end: Math.min(proposed.to, at - origin) / SECOND }),
    };
  }
}

export const outgoingRun = (playback: Playback, prepare?: Prepare): OutgoingRun =>
  new OutgoingRun(momentOf(playback), prepare);

function once<Result>(make: () => Promise<Result>): () => Promise<Result> {
  let result: Promise<Result> | undefined;
  return () => (result ??= make());
}
