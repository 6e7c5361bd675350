/** A narrator that also goes from stop to stop and waits there: for a clicker, a deck or a host page. */
import { createStore } from "zustand/vanilla";
import { type Command, present } from "../../../engine/index.ts";
import type { Replay } from "../../../engine/replay.ts";
import { isAnsweredWrongly, isAsking, isOver, ReplayPlayer, type RecordReplay } from "./replay-player.ts";
import type { StoryBundle } from "./bundle.ts";
import { replayOf, keeping, legTo, type Stop, stopsOf } from "./stops.ts";

export interface StopPosition {
  /** The place of the stop that it is at, or on the way to; off the path, the one that was left. */
  readonly stop: number;
  /** Where it is to wait, in seconds of watching; null when it plays on. */
  readonly limit: number | null;
  readonly off: boolean;
}

export class Presentation extends ReplayPlayer {
  readonly stops: readonly Stop[];
  readonly way = createStore<StopPosition>(() => ({ stop: 0, limit: null, off: false }));
  readonly recordReplay: RecordReplay;
  /** Seconds of watching in one of the wall clock. */
  pace = 1;
  readonly #bundle: StoryBundle;
  readonly #moves: boolean;
  /** The film of a stop, while it is waited for. */
  #coming: Promise<Replay> | null = null;
  /** The stop at which the open turn was first answered, or null if it was answered during playback. */
  #askedAt: number | null = null;

  constructor(bundle: StoryBundle, engine: RecordReplay, moves: boolean) {
    const recordReplay = keeping(bundle, engine);
    super(bundle, recordReplay, moves);
    this.recordReplay = recordReplay;
    this.stops = stopsOf(bundle.story.script);
    this.#bundle = bundle;
    this.#moves = moves;
    this.pause();
    this.store.subscribe(() => this.#follow());
    this.#follow();
  }

  get isWaiting(): boolean {
    return this.way.getState().limit === this.state.playbackTime;
  }

  async replayOf(place: number): Promise<Replay> {
    return await replayOf(this.#bundle, this.recordReplay, present(this.stops[place], "such a stop"));
  }

  /** Has the next stop filmed while the speaker talks. If that fails, it is said when he goes there. */
  prepare(): void {
    this.replayOf(Math.min(this.way.getState().stop + 1, this.stops.length - 1)).catch(() => null);
  }

  /** @param plays the way there is watched; else it is there at once */
  async go(wanted: number, plays = false): Promise<void> {
    const place = Math.max(0, Math.min(wanted, this.stops.length - 1));
    const stop = present(this.stops[place], "a stop");
    const coming = this.replayOf(place);
    this.#coming = coming;
    this.store.setState({ asked: [], opening: null });
    this.way.setState({ stop: place, off: false });
    const replay = await coming.catch(() => null);
    if (this.#coming !== coming) return;
    if (replay === null) this.store.setState({ asked: null, failed: true, playing: false });
    else {
      this.lay(replay, stop.index);
      const { from, to } = legTo(stop, this.state);
      const playing = plays && this.#moves && from < to;
      super.seek(playing ? from : to);
      this.way.setState({ limit: to });
      this.store.setState({ playing });
    }
    this.#coming = null;
  }

  /** On the way to a stop, it is there at once; off the path, it returns. False at the story's end. */
  async next(): Promise<boolean> {
    const { stop, limit, off } = this.way.getState();
    const isFresh =
      this.state.opening !== null ||
      (this.state.playbackTime === 0 && stop === 0 && limit === null && this.#coming === null);
    if (isFresh) await this.go(0, true);
    else if (off || (this.#coming === null && limit !== null && !this.isWaiting)) await this.go(stop);
    else if (stop + 1 < this.stops.length) await this.go(stop + 1, true);
    else return false;
    return true;
  }

  /** False at the story's start. */
  async back(): Promise<boolean> {
    const { stop, off } = this.way.getState();
    await this.go(off ? stop : stop - 1);
    return off || stop > 0;
  }

  override pass(seconds: number): void {
    const { limit } = this.way.getState();
    const { playbackTime, playing, asked } = this.state;
    const passed = seconds * this.pace;
    if (limit === null || playbackTime + passed < limit || !playing || asked !== null) return super.pass(passed);
    super.seek(limit);
    this.pause();
  }

  override toggle(): void {
    if (this.isWaiting) this.way.setState({ limit: null });
    super.toggle();
  }

  override seek(playbackTime: number): void {
    this.way.setState({ limit: null });
    super.seek(playbackTime);
  }

  override async open(index: number): Promise<void> {
    this.way.setState({ limit: null, off: false });
    await super.open(index);
  }

  /** An answer that was given at a turn's stop returns there, so that the next try can follow the script. */
  override async retry(): Promise<void> {
    if (!isAnsweredWrongly(this.state)) return;
    if (this.#askedAt !== null) return await this.go(this.#askedAt);
    this.way.setState({ limit: null, off: false });
    await super.retry();
  }

  /** Doing just what a turn asks for is the way to the next stop. Anything else leaves the path. */
  override async act(command: Command): Promise<void> {
    if (this.#coming !== null) return;
    const { stop } = this.way.getState();
    const isAsked = this.isWaiting && isAsking(this.state);
    if (!isAnsweredWrongly(this.state)) this.#askedAt = isAsked ? stop : null;
    this.way.setState({ limit: null, off: true });
    await super.act(command);
    if (isAsked && (await this.replayOf(stop + 1).catch(() => null)) === this.state.replay)
      await this.go(stop + 1, true);
  }

  /** While it plays on by itself, the stop is that of the scene shown. */
  #follow(): void {
    const { limit, off, stop: before } = this.way.getState();
    if (limit !== null || off || this.#coming !== null) return;
    const index = sceneIndex(this.state);
    const stop = this.stops.findIndex((one) => one.index === index);
    if (stop !== before) this.way.setState({ stop });
  }
}

/** Of the script's scene that is shown, or was before what the reader brought about. */
export function sceneIndex({ chapter, scene }: Presentation["state"]): number {
  return chapter.scenes.slice(0, scene + 1).findLast(({ index }) => index !== null)?.index ?? chapter.first;
}

/** Whether the chapter was told to its end. */
export function isFinished(state: Presentation["state"]): boolean {
  return isOver(state) && !state.chapter.waits;
}
