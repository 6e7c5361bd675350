/** The guide of a frame: it tells the host what the reader does, and stops where the address says. */
import { type Command, type Micros, SECOND } from "../../../../engine/index.ts";
import { chapterOf, firstAt, lengthOf, watchedAt } from "../../../../engine/replay.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import { Guide } from "../../../playback/replay/presentation.ts";
import { legTo } from "../../../playback/replay/stops.ts";
import { Refused } from "../show.ts";
import { hold, tell } from "../state.ts";

/** Each deed has the whole story filmed anew. */
const DEEDS_MAX = 100;

export class FrameGuide extends Guide {
  readonly steps: readonly Mark[] = this.stops.map(
    ({ index, outcome }): Mark => `step:${index + 1}${outcome ? "+" : ""}`,
  );
  readonly #overlap: Micros | null = firstAt({ is: "overlap" }, this.state.film, 0);
  readonly marks: readonly Mark[] = [
    "start",
    "poster",
    ...(this.#overlap === null ? [] : ["overlap" as const]),
    "verdict",
    ...this.steps,
  ];
  until: Mark | undefined;

  /** Seconds are of the run that is shown; names are of the script's own. */
  async goTo(mark: Mark, plays: boolean): Promise<void> {
    if (typeof mark === "string" && !this.marks.includes(mark))
      throw new Refused({ rule: "unknown-mark", allowed: this.marks });
    const place = this.#placeOf(mark);
    if (typeof mark === "string") await this.go(place, plays && place >= 0);
    if (place >= 0) return;
    this.pause();
    this.seek(this.#watchedAt(mark));
  }

  /** Back to where the way to its stop begins. */
  rewind(): void {
    const stop = this.stops[this.way.getState().stop];
    if (this.isWaiting && stop !== undefined) this.seek(legTo(stop, this.state).from);
  }

  override pass(seconds: number): void {
    const { watched, playing } = this.state;
    const end = this.until === undefined || !playing ? -1 : this.#watchedAt(this.until);
    if (watched >= end || watched + seconds * this.pace < end) return super.pass(seconds);
    this.seek(end);
    hold("until");
  }

  override async act(command: Command): Promise<void> {
    const { at, film } = this.state;
    await super.act(command);
    if (this.state.film !== film && this.state.film.own.some((deed) => deed.at > at))
      tell({ type: "acted", command, by: "reader" });
  }

  /** For the host: it is filmed first, so that a refusal changes nothing. */
  async order(command: Command): Promise<void> {
    const { film, at } = this.state;
    const own = [...film.own.filter((deed) => deed.at <= at), { at: at + 1, command }];
    if (own.length > DEEDS_MAX) throw new Refused({ rule: "too-many", deeds: DEEDS_MAX });
    this.store.setState({ asked: [] });
    const tried = await this.shoot(this.plot, own).finally(() => this.store.setState({ asked: null }));
    if (tried.refused !== undefined) throw new Refused(tried.refused);
    await super.act(command);
    if (this.state.at <= at) this.seek(watchedAt(this.state.ruler, at + 1.5));
  }

  /** -1 for a mark that is no stop. */
  #placeOf(mark: Mark): number {
    const last = chapterOf(this.story.script, 0).at(-1);
    return mark === "verdict" ? this.stops.findLastIndex(({ index }) => index === last) : this.steps.indexOf(mark);
  }

  /** -1 for a stop that this chapter does not have. */
  #watchedAt(mark: Mark): number {
    const { ruler, chapter } = this.state;
    const stop = this.stops[this.#placeOf(mark)];
    if (stop !== undefined)
      return chapter.scenes.some(({ index }) => index === stop.index) ? legTo(stop, this.state).to : -1;
    if (mark === "start") return 0;
    const seconds = typeof mark === "number" ? mark : this.story.script.poster;
    const at = mark === "overlap" ? (this.#overlap ?? 0) : Math.round(seconds * SECOND);
    return Math.min(lengthOf(ruler), watchedAt(ruler, at + 0.5));
  }
}
