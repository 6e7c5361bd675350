/** The guide of a frame: it tells the host what the reader does, and stops where the address says. */
import { type Command, type Micros, SECOND } from "../../../../engine/index.ts";
import { chapterOf, firstAt, lengthOf, playbackTimeAt } from "../../../../engine/replay.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import { Presentation } from "../../../playback/replay/presentation.ts";
import { legTo } from "../../../playback/replay/stops.ts";
import { Refused } from "../show.ts";
import { hold, emit } from "../state.ts";

/** Each deed has the whole story filmed anew. */
const ACTIONS_MAX = 100;

export class EmbedPresentation extends Presentation {
  readonly steps: readonly Mark[] = this.stops.map(
    ({ index, outcome }): Mark => `step:${index + 1}${outcome ? "+" : ""}`,
  );
  readonly #overlap: Micros | null = firstAt({ is: "overlap" }, this.state.replay, 0);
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
    this.seek(this.#playbackTimeAt(mark));
  }

  /** Back to where the way to its stop begins. */
  rewind(): void {
    const stop = this.stops[this.way.getState().stop];
    if (this.isWaiting && stop !== undefined) this.seek(legTo(stop, this.state).from);
  }

  override pass(seconds: number): void {
    const { playbackTime, playing } = this.state;
    const end = this.until === undefined || !playing ? -1 : this.#playbackTimeAt(this.until);
    if (playbackTime >= end || playbackTime + seconds * this.pace < end) return super.pass(seconds);
    this.seek(end);
    hold("until");
  }

  override async act(command: Command): Promise<void> {
    const { at, replay } = this.state;
    await super.act(command);
    if (this.state.replay !== replay && this.state.replay.own.some((deed) => deed.at > at))
      emit({ type: "acted", command, by: "reader" });
  }

  /** For the host: it is filmed first, so that a refusal changes nothing. */
  async order(command: Command): Promise<void> {
    const { replay, at } = this.state;
    const own = [...replay.own.filter((deed) => deed.at <= at), { at: at + 1, command }];
    if (own.length > ACTIONS_MAX) throw new Refused({ rule: "too-many", deeds: ACTIONS_MAX });
    this.store.setState({ asked: [] });
    const tried = await this.recordReplay(this.plot, own).finally(() => this.store.setState({ asked: null }));
    if (tried.refused !== undefined) throw new Refused(tried.refused);
    await super.act(command);
    if (this.state.at <= at) this.seek(playbackTimeAt(this.state.timeScale, at + 1.5));
  }

  /** -1 for a mark that is no stop. */
  #placeOf(mark: Mark): number {
    const last = chapterOf(this.story.script, 0).at(-1);
    return mark === "verdict" ? this.stops.findLastIndex(({ index }) => index === last) : this.steps.indexOf(mark);
  }

  /** -1 for a stop that this chapter does not have. */
  #playbackTimeAt(mark: Mark): number {
    const { timeScale, chapter } = this.state;
    const stop = this.stops[this.#placeOf(mark)];
    if (stop !== undefined)
      return chapter.scenes.some(({ index }) => index === stop.index) ? legTo(stop, this.state).to : -1;
    if (mark === "start") return 0;
    const seconds = typeof mark === "number" ? mark : this.story.script.poster;
    const at = mark === "overlap" ? (this.#overlap ?? 0) : Math.round(seconds * SECOND);
    return Math.min(lengthOf(timeScale), playbackTimeAt(timeScale, at + 0.5));
  }
}
