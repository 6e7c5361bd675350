/** A story with scenes, played from its film. The engine is asked only for a deed, another future or a link. */
import type { ReactNode } from "react";
import { type Command, type Micros, SECOND, type StepKind } from "../../../../engine/index.ts";
import { instantsOf } from "../../../../engine/replay.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import type { Speed } from "../../../shared/speed.ts";
import { keepTime } from "../../../playback/replay/clock.ts";
import type { StoryBundle } from "../../../playback/replay/bundle.ts";
import { useWords } from "../../../views/story/strings.ts";
import { isFinished, sceneIndex } from "../../../playback/replay/presentation.ts";
import { crashLeader, stepTo } from "../../talk/keys.ts";
import { oneLine } from "../../talk/words.ts";
import type { EmbedOptions } from "../options.ts";
import { engine } from "../engine.ts";
import { type Facts, type PictureAsked, Refused, type Show, type Sight } from "../show.ts";
import { useFrame } from "../state.ts";
import { factsIn, stepsIn } from "../../../playback/replay/view.ts";
import { EmbedPresentation } from "./marks.ts";
import { StoryView, whyStopped } from "./view.tsx";

const PACES = { max: 30, deserved: 1 };

export class StoryShow implements Show {
  readonly view: ReactNode;
  readonly #presentation: EmbedPresentation;
  readonly #at: Mark | undefined;
  /** A scene that the address names is shown played out, until it is played. */
  #posed: number | null = null;

  constructor(bundle: StoryBundle, { at, until }: EmbedOptions) {
    const moves = !matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.#presentation = new EmbedPresentation(
      bundle,
      (plot, own) => engine.coordinator.recordReplay(plot, own),
      moves,
    );
    this.#presentation.until = until;
    this.#at = at;
    keepTime(this.#presentation);
    this.view = <StoryView key={bundle.story.id} presentation={this.#presentation} />;
  }

  about() {
    const { story, state, steps, marks } = this.#presentation;
    return { title: oneLine(useWords.getState().of(state.chapter.title)), steps, marks, endsAt: story.endsAt };
  }

  sight(): Sight {
    const { state, story, isWaiting } = this.#presentation;
    const words = useWords.getState();
    const scene = state.chapter.scenes[state.scene];
    const [title, caption] =
      scene === undefined ? ["", ""] : [words.of(scene.title), words.of(scene.caption ?? scene.words)];
    const n = sceneIndex(state) + 1;
    return {
      position: { at: state.at / SECOND, event: null, step: n, playing: state.playing },
      step: { n, of: story.script.scenes.length, title, caption },
      stopped: whyStopped(state) ?? (isWaiting ? "scene" : null),
      verdict: isFinished(state) ? `${title} ${caption}` : null,
      failed: state.failed ? "engine-failed" : null,
    };
  }

  factsAt(at: Micros): Facts {
    const { replay, chapter } = this.#presentation.state;
    const { broken } = replay;
    const scene =
      broken !== undefined && broken.at <= at ? chapter.scenes.findLast(({ from }) => from <= broken.at) : undefined;
    return {
      ...factsIn(replay, at),
      broken: broken && scene ? { rule: broken.rule, why: useWords.getState().of(scene.words) } : null,
    };
  }

  instants = () => instantsOf(this.#presentation.state.replay);
  programs = () => this.#presentation.state.replay.programs.map(({ id }) => id);
  subscribe = (listener: () => void) => this.#presentation.store.subscribe(listener);
  pause = () => this.#presentation.pause();
  close = this.pause;
  next = () => this.#presentation.next();
  back = () => this.#presentation.back();
  crashLeader = () => crashLeader(this.#presentation);
  do = (command: Command) => this.#presentation.order(command);

  async pose(): Promise<void> {
    if (this.#at === undefined) return;
    await this.#presentation.goTo(this.#at, false);
    this.#posed = this.#presentation.state.playbackTime;
  }

  async begin(): Promise<void> {
    if (this.#at === undefined) this.#presentation.seek(0);
    else await this.pose();
  }

  async play(): Promise<void> {
    const presentation = this.#presentation;
    if (this.#posed === presentation.state.playbackTime && this.#at !== "verdict") presentation.rewind();
    this.#posed = null;
    if (!presentation.state.playing) presentation.toggle();
  }

  async seek(to: Mark, plays: boolean): Promise<void> {
    await this.#presentation.goTo(to, plays);
    if (useFrame.getState().asked.size === "talk") this.#presentation.prepare();
  }

  async step(kind: StepKind, back: boolean): Promise<void> {
    stepTo(this.#presentation, back, stepsIn(this.#presentation.state.replay, kind));
  }

  setSpeed(speed: Speed): void {
    this.#presentation.pace = typeof speed === "number" ? speed : PACES[speed];
  }

  async link(): Promise<string> {
    const { plot, state, story } = this.#presentation;
    const moment = await engine.coordinator.momentOf(plot, state.replay.own, state.at);
    const link = await (await import("../../../shared/link/link.ts")).encodeLink({
      ...moment,
      view: { story: story.id },
    });
    if (!link.ok) throw new Refused({ rule: "bad-link", ...link.problem });
    return link.value;
  }

  async picture(asked: PictureAsked): Promise<Blob> {
    return await (await import("../../../features/export/capture.ts")).pictureOfStory(this.#presentation, asked);
  }
}
