/** A story with scenes, played from its film. The engine is asked only for a deed, another future or a link. */
import type { ReactNode } from "react";
import { type Command, type Micros, SECOND, type StepKind } from "../../../../engine/index.ts";
import { instantsOf } from "../../../../engine/replay.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import type { Speed } from "../../../shared/speed.ts";
import { keepTime } from "../../../playback/replay/clock.ts";
import type { Reel } from "../../../playback/replay/bundle.ts";
import { useWords } from "../../../views/story/strings.ts";
import { isTold, sceneIndex } from "../../../playback/replay/presentation.ts";
import { crashLeader, stepTo } from "../../talk/keys.ts";
import { oneLine } from "../../talk/words.ts";
import type { Asked } from "../options.ts";
import { engine } from "../engine.ts";
import { type Facts, type PictureAsked, Refused, type Show, type Sight } from "../show.ts";
import { useFrame } from "../state.ts";
import { factsIn, stepsIn } from "./facts.ts";
import { FrameGuide } from "./guide.ts";
import { ToldView, whyStopped } from "./view.tsx";

const PACES = { max: 30, deserved: 1 };

export class ToldShow implements Show {
  readonly view: ReactNode;
  readonly #guide: FrameGuide;
  readonly #at: Mark | undefined;
  /** A scene that the address names is shown played out, until it is played. */
  #posed: number | null = null;

  constructor(reel: Reel, { at, until }: Asked) {
    const moves = !matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.#guide = new FrameGuide(reel, (plot, own) => engine.coordinator.shoot(plot, own), moves);
    this.#guide.until = until;
    this.#at = at;
    keepTime(this.#guide);
    this.view = <ToldView key={reel.story.id} guide={this.#guide} />;
  }

  about() {
    const { story, state, steps, marks } = this.#guide;
    return { title: oneLine(useWords.getState().of(state.chapter.title)), steps, marks, endsAt: story.endsAt };
  }

  sight(): Sight {
    const { state, story, isWaiting } = this.#guide;
    const words = useWords.getState();
    const scene = state.chapter.scenes[state.scene];
    const [title, caption] =
      scene === undefined ? ["", ""] : [words.of(scene.title), words.of(scene.caption ?? scene.words)];
    const n = sceneIndex(state) + 1;
    return {
      position: { at: state.at / SECOND, event: null, step: n, playing: state.playing },
      step: { n, of: story.script.scenes.length, title, caption },
      stopped: whyStopped(state) ?? (isWaiting ? "scene" : null),
      verdict: isTold(state) ? `${title} ${caption}` : null,
      failed: state.failed ? "engine-failed" : null,
    };
  }

  factsAt(at: Micros): Facts {
    const { film, chapter } = this.#guide.state;
    const { broken } = film;
    const scene =
      broken !== undefined && broken.at <= at ? chapter.scenes.findLast(({ from }) => from <= broken.at) : undefined;
    return {
      ...factsIn(film, at),
      broken: broken && scene ? { rule: broken.rule, why: useWords.getState().of(scene.words) } : null,
    };
  }

  instants = () => instantsOf(this.#guide.state.film);
  programs = () => this.#guide.state.film.programs.map(({ id }) => id);
  subscribe = (listener: () => void) => this.#guide.store.subscribe(listener);
  pause = () => this.#guide.pause();
  close = this.pause;
  next = () => this.#guide.next();
  back = () => this.#guide.back();
  crashLeader = () => crashLeader(this.#guide);
  do = (command: Command) => this.#guide.order(command);

  async pose(): Promise<void> {
    if (this.#at === undefined) return;
    await this.#guide.goTo(this.#at, false);
    this.#posed = this.#guide.state.watched;
  }

  async begin(): Promise<void> {
    if (this.#at === undefined) this.#guide.seek(0);
    else await this.pose();
  }

  async play(): Promise<void> {
    const guide = this.#guide;
    if (this.#posed === guide.state.watched && this.#at !== "verdict") guide.rewind();
    this.#posed = null;
    if (!guide.state.playing) guide.toggle();
  }

  async seek(to: Mark, plays: boolean): Promise<void> {
    await this.#guide.goTo(to, plays);
    if (useFrame.getState().asked.size === "talk") this.#guide.prepare();
  }

  async step(kind: StepKind, back: boolean): Promise<void> {
    stepTo(this.#guide, back, stepsIn(this.#guide.state.film, kind));
  }

  setSpeed(speed: Speed): void {
    this.#guide.pace = typeof speed === "number" ? speed : PACES[speed];
  }

  async link(): Promise<string> {
    const { plot, state, story } = this.#guide;
    const moment = await engine.coordinator.momentOf(plot, state.film.own, state.at);
    const link = await (await import("../../../shared/link/link.ts")).encodeLink({
      ...moment,
      view: { story: story.id },
    });
    if (!link.ok) throw new Refused({ rule: "bad-link", ...link.problem });
    return link.value;
  }

  async picture(asked: PictureAsked): Promise<Blob> {
    return await (await import("../../../features/export/take.ts")).pictureOfStory(this.#guide, asked);
  }
}
