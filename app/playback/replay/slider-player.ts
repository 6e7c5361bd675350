/** Plays a slider: a story with one chapter per value. Each value rests on the frame that its sentence describes. */
import { createStore } from "zustand/vanilla";
import { present, type TimerRule } from "../../../engine/index.ts";
import {
  type Downtime,
  lengthOf,
  NO_DOWNTIMES,
  type Plot,
  plotOf,
  type RecordedSlider,
  type Replay,
  TRIALS,
} from "../../../engine/api/replay.ts";
import type { Compute, RunInfo, StoryBundle } from "../playback.ts";
import type { SliderPlayback, PresentationOptions, SliderState } from "./controls.ts";
import { Presentation } from "./presentation.ts";

/** A batch is short enough for the next choice not to wait long behind it. */
const BATCH = 10;

export class SliderPlayer extends Presentation implements SliderPlayback {
  readonly control: RecordedSlider;
  readonly slider = createStore<SliderState>(() => ({ wanted: null, isPrepared: false, downtimes: {} }));
  readonly #playsTrials: boolean;
  /** The trial on screen, unless it is the one that the script names. */
  #trial: Plot | null = null;
  #queue: Promise<void> = Promise.resolve();
  #latestChoice: (() => Promise<void>) | null = null;
  #isMeasuring = false;
  #isWarm = false;
  #restsAt = 0;

  constructor(bundle: StoryBundle, compute: Compute, options: PresentationOptions) {
    super(bundle, compute, { ...options, autoplay: false });
    this.control = present(bundle.story.script.control, "a slider");
    this.#playsTrials = options.autoplay;
    const { initial, downtimes } = this.control;
    if (downtimes) this.slider.setState({ downtimes: { [initial]: downtimes } });
    this.enterScene(bundle.replay, initial);
  }

  get hasLanes(): boolean {
    return this.story.spec.config.lab !== undefined;
  }

  override get plot(): Plot {
    return this.#trial ?? super.plot;
  }

  /** A slider has no page under `story/`. */
  override info(): RunInfo {
    return { ...super.info(), view: {} };
  }

  override enterScene(replay: Replay, index: number): void {
    this.#trial = null;
    this.pause();
    super.enterScene(replay, index);
    this.#restsAt = this.state.playbackTime;
    this.#measure().catch(() => this.reportError());
  }

  override play(): void {
    if (!this.state.playing && this.state.playbackTime === this.#restsAt) this.scrub(0);
    super.play();
  }

  choose(index: number): Promise<void> {
    this.slider.setState({ wanted: index });
    return this.#enqueue(async () => {
      await this.open(index);
      if (this.#latestChoice === null) this.slider.setState({ wanted: null });
    });
  }

  playTrial(rule: TimerRule, trial: number): Promise<void> {
    return this.#enqueue(async () => {
      const index = this.state.chapter.first;
      const [failover] = await this.#runTrials(index, rule, [trial]);
      const { plot } = present(failover, "the trial");
      const replay = await this.record(plot, []);
      if (this.state.chapter.first !== index) return;
      this.#trial = plot;
      super.enterScene(replay, index);
      this.scrub(lengthOf(this.state.timeScale));
      if (this.#playsTrials) this.play();
      if (this.#latestChoice === null) this.slider.setState({ wanted: null });
    });
  }

  warmUp(): void {
    if (this.#isWarm) return;
    this.#isWarm = true;
    // A failure is reported when the user chooses that value.
    this.#prepareValues().catch(() => null);
  }

  /** Records the other values, nearest first. It asks for one at a time, so that a choice waits for at most one. */
  async #prepareValues(): Promise<void> {
    const { scenes } = this.story.script;
    const unprepared = [...scenes.keys()];
    const distance = (index: number): number => Math.abs(index - this.state.chapter.first);
    while (unprepared.length > 0) {
      await this.#queue;
      const nearest = unprepared.sort((a, b) => distance(a) - distance(b)).shift() ?? 0;
      await this.record(plotOf(this.story, scenes[nearest]?.branch), []);
    }
    this.slider.setState({ isPrepared: true });
  }

  /** Runs one choice at a time, and skips those that a later one has replaced. */
  #enqueue(choice: () => Promise<void>): Promise<void> {
    this.#latestChoice = choice;
    this.#queue = this.#queue.then(async () => {
      const latest = this.#latestChoice;
      this.#latestChoice = null;
      await latest?.().catch(() => this.reportError());
    });
    return this.#queue;
  }

  #runTrials(index: number, rule: TimerRule, trials: readonly number[]) {
    const { value } = present(this.control.values[index], "a value");
    return this.compute((engine) => engine.runFailovers(value, rule, trials));
  }

  /** Completes the experiment for whichever value is on screen. */
  async #measure(): Promise<void> {
    const index = this.state.chapter.first;
    const done = this.slider.getState().downtimes[index] ?? NO_DOWNTIMES;
    if (!this.control.downtimes || this.#isMeasuring || done.paper.length >= TRIALS) return;
    this.#isMeasuring = true;
    const trials = Array.from({ length: BATCH }, (_, i) => done.paper.length + i);
    const extended = async (rule: TimerRule): Promise<Downtime[]> => {
      const results = await this.#runTrials(index, rule, trials);
      return [...done[rule], ...results.map(({ downtime }) => downtime)];
    };
    const [paper, etcd] = await Promise.all([extended("paper"), extended("etcd")]).finally(
      () => (this.#isMeasuring = false),
    );
    this.slider.setState(({ downtimes }) => ({ downtimes: { ...downtimes, [index]: { paper, etcd } } }));
    await this.#measure();
  }
}
