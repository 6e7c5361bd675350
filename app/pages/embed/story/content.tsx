/** Embeds a story with scenes. It plays a replay, and needs the engine only for an action, another chapter or a link. */
import type { ReactNode } from "react";
import { localize, oneLine } from "../../../i18n/messages.ts";
import { currentLang } from "../../../i18n/store.ts";
import { isSlider, type PresentationPlayback } from "../../../playback/replay/controls.ts";
import { createPresentation } from "../../../playback/replay/create-presentation.ts";
import { isFinished, isTravelling, isWaiting, sceneIndex } from "../../../playback/replay/state.ts";
import { legTo } from "../../../playback/replay/stops.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import { loadViewsFor } from "../../../views/story/lazy-views.ts";
import { COMMANDS_MAX, type ContentStatus, type EmbedContent } from "../content.ts";
import { engine } from "../engine.ts";
import type { EmbedOptions } from "../options.ts";
import { pauseFor, reportAction, useFrame } from "../state.ts";
import { SliderView } from "./slider.tsx";
import { Marks } from "./marks.ts";
import { type FullPage, StoryView, whyStopped } from "./view.tsx";
import type { StoryBundle } from "../../../playback/playback.ts";

export interface StorySubject {
  readonly bundle: StoryBundle;
  readonly page: FullPage;
}

let stories = 0;

export class StoryContent implements EmbedContent {
  readonly playback: PresentationPlayback;
  readonly view: ReactNode;
  readonly #marks: Marks;
  readonly #at: Mark | undefined;
  /** The playback time of the poster. A scene that the options name is shown at its still until it is played. */
  #posterTime: number | null = null;

  constructor({ bundle, page }: StorySubject, { at, until, speed }: EmbedOptions) {
    this.playback = createPresentation(bundle, (task) => task(engine.coordinator), {
      loadViews: loadViewsFor,
      onDispatch: reportAction,
      ...(until !== undefined && {
        until: { time: () => this.#marks.playbackTime(until), reached: () => pauseFor("until") },
      }),
    });
    this.#marks = new Marks(this.playback);
    // A link asks for its story with `at=start`, and its first frame would make an empty poster.
    this.#at = bundle.own !== undefined && at === "start" ? undefined : at;
    if (until !== undefined) this.#marks.include(until);
    if (!isSlider(this.playback)) this.#marks.scrubTo("poster");
    if (speed !== undefined) this.playback.setSpeed(speed);
    stories += 1;
    this.view = isSlider(this.playback) ? (
      <SliderView key={stories} player={this.playback} />
    ) : (
      <StoryView key={stories} presentation={this.playback} page={page} />
    );
  }

  get acceptsCommands(): boolean {
    const { replay, at } = this.playback.state;
    return replay.userActions.filter((action) => action.at <= at).length < COMMANDS_MAX;
  }

  about() {
    const { story, state } = this.playback;
    return {
      title: oneLine(localize(state.chapter.title, currentLang())),
      steps: this.#marks.steps,
      marks: this.#marks.all,
      endsAt: story.endsAt,
    };
  }

  status(): ContentStatus {
    const { state, story } = this.playback;
    const lang = currentLang();
    const { scenes } = state.chapter;
    // The title at either end of a user's story is neither a scene nor the verdict.
    const scene = scenes.findLast(({ edge }, i) => i <= state.scene && edge === undefined);
    const [title, caption] =
      scene === undefined ? ["", ""] : [localize(scene.title, lang), localize(scene.caption ?? scene.text, lang)];
    // The way to a stop begins under the previous caption, which a host that has asked for that stop must not hear of.
    const isLeaving = state.waitsAt !== null && !isWaiting(state) && isTravelling(state);
    const violatedIn = scenes.findLast(({ from }) => from <= (state.replay.broken?.at ?? -1));
    const { name = "", values = [] } = story.script.control ?? {};
    const shown = values[state.chapter.first];
    return {
      ...(shown && {
        control: {
          name,
          value: shown.value,
          values: values.map(({ value }) => value),
          tone: shown.tone,
          says: `${title}: ${caption}`,
        },
      }),
      step: scene && !isLeaving ? { n: sceneIndex(state) + 1, of: story.script.scenes.length, title, caption } : null,
      stopped: whyStopped(state) ?? (isWaiting(state) ? "scene" : null),
      verdict: isFinished(state) ? `${title} ${caption}` : null,
      violation: violatedIn === undefined ? null : localize(violatedIn.text, lang),
      failed: state.failed ? "engine-failed" : null,
    };
  }

  load = async () => undefined;
  close = () => this.playback.pause();
  next = () => this.playback.next();
  back = () => this.playback.back();

  async showPoster(): Promise<void> {
    if (this.#at === undefined) return;
    await this.#marks.goTo(this.#at, false);
    this.#posterTime = this.playback.state.playbackTime;
  }

  async begin(): Promise<void> {
    if (this.#at !== undefined) await this.showPoster();
    else if (!isSlider(this.playback)) this.playback.scrub(0);
  }

  play(): void {
    const { state, stops, progress } = this.playback;
    const stop = stops[progress.getState().stop];
    if (this.#posterTime === state.playbackTime && this.#at !== "verdict" && isWaiting(state) && stop !== undefined)
      this.playback.scrub(legTo(stop, state).captioned);
    this.#posterTime = null;
    this.playback.play();
  }

  async seek(to: Mark, plays: boolean): Promise<void> {
    await this.#marks.goTo(to, plays);
    if (useFrame.getState().options.size === "talk") this.playback.prepare();
  }
}
