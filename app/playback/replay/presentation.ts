/** A narrator that also goes from stop to stop and waits there: for a clicker, a deck or a host page. */
import { createStore } from "zustand/vanilla";
import { type Command, present } from "../../../engine/index.ts";
import type { Film } from "../../../engine/replay.ts";
import { isAnsweredWrongly, isAsking, isOver, Narrator, type Shoot } from "./replay-player.ts";
import type { Reel } from "./bundle.ts";
import { filmOf, keeping, legTo, type Stop, stopsOf } from "./stops.ts";

export interface Way {
  /** The place of the stop that it is at, or on the way to; off the path, the one that was left. */
  readonly stop: number;
  /** Where it is to wait, in seconds of watching; null when it plays on. */
  readonly limit: number | null;
  readonly off: boolean;
}

export class Guide extends Narrator {
  readonly stops: readonly Stop[];
  readonly way = createStore<Way>(() => ({ stop: 0, limit: null, off: false }));
  readonly shoot: Shoot;
  /** Seconds of watching in one of the wall clock. */
  pace = 1;
  readonly #reel: Reel;
  readonly #moves: boolean;
  /** The film of a stop, while it is waited for. */
  #coming: Promise<Film> | null = null;
  /** The stop at which the open turn was first answered, or null if it was answered during playback. */
  #askedAt: number | null = null;

  constructor(reel: Reel, studio: Shoot, moves: boolean) {
    const shoot = keeping(reel, studio);
    super(reel, shoot, moves);
    this.shoot = shoot;
    this.stops = stopsOf(reel.story.script);
    this.#reel = reel;
    this.#moves = moves;
    this.pause();
    this.store.subscribe(() => this.#follow());
    this.#follow();
  }

  get isWaiting(): boolean {
    return this.way.getState().limit === this.state.watched;
  }

  async filmOf(place: number): Promise<Film> {
    return await filmOf(this.#reel, this.shoot, present(this.stops[place], "such a stop"));
  }

  /** Has the next stop filmed while the speaker talks. If that fails, it is said when he goes there. */
  prepare(): void {
    this.filmOf(Math.min(this.way.getState().stop + 1, this.stops.length - 1)).catch(() => null);
  }

  /** @param plays the way there is watched; else it is there at once */
  async go(wanted: number, plays = false): Promise<void> {
    const place = Math.max(0, Math.min(wanted, this.stops.length - 1));
    const stop = present(this.stops[place], "a stop");
    const coming = this.filmOf(place);
    this.#coming = coming;
    this.store.setState({ asked: [], opening: null });
    this.way.setState({ stop: place, off: false });
    const film = await coming.catch(() => null);
    if (this.#coming !== coming) return;
    if (film === null) this.store.setState({ asked: null, failed: true, playing: false });
    else {
      this.lay(film, stop.index);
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
      (this.state.watched === 0 && stop === 0 && limit === null && this.#coming === null);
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
    const { watched, playing, asked } = this.state;
    const passed = seconds * this.pace;
    if (limit === null || watched + passed < limit || !playing || asked !== null) return super.pass(passed);
    super.seek(limit);
    this.pause();
  }

  override toggle(): void {
    if (this.isWaiting) this.way.setState({ limit: null });
    super.toggle();
  }

  override seek(watched: number): void {
    this.way.setState({ limit: null });
    super.seek(watched);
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
    if (isAsked && (await this.filmOf(stop + 1).catch(() => null)) === this.state.film) await this.go(stop + 1, true);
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
export function sceneIndex({ chapter, scene }: Guide["state"]): number {
  return chapter.scenes.slice(0, scene + 1).findLast(({ index }) => index !== null)?.index ?? chapter.first;
}

/** Whether the chapter was told to its end. */
export function isTold(telling: Guide["state"]): boolean {
  return isOver(telling) && !telling.chapter.waits;
}
