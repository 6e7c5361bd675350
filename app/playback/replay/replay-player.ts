/**
 * Tells one story: which moment of which film is shown, and what the reader can do about that.
 *
 * Playing needs no engine. A deed does: the story is filmed anew with it, and since the past is the same, the new film
 * takes over unseen. Until then time stands, so that the deed happens at the moment at which it was done.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import { type Command, type Micros, SECOND } from "../../../engine/index.ts";
import {
  type Chapter,
  chapterOf,
  type Replay,
  type Localized,
  instantAt,
  layOut,
  lengthOf,
  openTurn,
  part,
  type Plot,
  plotOf,
  type RecordedAction,
  type TimeScale,
  timeScaleOf,
  type ScriptedStory,
  solutionOf,
  stillOf,
  segmentAt,
  playbackTimeAt,
} from "../../../engine/replay.ts";
import type { StoryBundle } from "./bundle.ts";

export type RecordReplay = (plot: Plot, own: readonly RecordedAction[]) => Promise<Replay>;

export interface ReplayState {
  readonly replay: Replay;
  readonly chapter: Chapter;
  readonly timeScale: TimeScale;
  /** The bends that were taken out, by their beginnings. */
  readonly straight: readonly Micros[];
  /** The playhead, in seconds of watching; the instant and the scene that it is at. */
  readonly playbackTime: number;
  readonly at: Micros;
  readonly scene: number;
  readonly playing: boolean;
  /** For how long the first picture has stood; null once the story is under way. */
  readonly opening: number | null;
  /** The deeds of the film that the engine is making; null when nothing is waited for. */
  readonly asked: readonly RecordedAction[] | null;
  readonly failed: boolean;
  /** What the reader had done before he went back and acted otherwise. */
  readonly undone: readonly RecordedAction[] | null;
  /** The user has asked for the hint of the open turn. */
  readonly isHinted: boolean;
}

/** The best moment stands so long, and then the playhead runs back. */
const POSTER_SECONDS = 2;
const REWIND_SECONDS = 0.6;

export class ReplayPlayer {
  readonly story: ScriptedStory;
  readonly store: StoreApi<ReplayState>;
  readonly #replay: Replay;
  readonly #recordReplay: RecordReplay;
  /** Whether anything may begin to move without the play button. */
  readonly #moves: boolean;

  constructor({ story, replay }: StoryBundle, recordReplay: RecordReplay, moves: boolean) {
    this.story = story;
    this.#replay = replay;
    this.#recordReplay = recordReplay;
    this.#moves = moves;
    const laid = this.#laid(replay, 0);
    const playbackTime = this.#posterIn(laid.timeScale);
    this.store = createStore(() => ({
      ...laid,
      ...playhead(laid.timeScale, playbackTime),
      playing: moves,
      opening: playbackTime > 0 ? 0 : null,
    }));
  }

  get state(): ReplayState {
    return this.store.getState();
  }

  /** Of the chapter that is shown. */
  get plot(): Plot {
    return plotOf(this.story, this.story.script.scenes[this.state.chapter.first]?.future);
  }

  /** So many seconds of watching have passed. */
  pass(seconds: number): void {
    const { playing, asked, opening, timeScale, playbackTime } = this.state;
    if (!playing || asked !== null) return;
    if (opening === null)
      return this.store.setState({
        ...playhead(timeScale, playbackTime + seconds),
        playing: playbackTime + seconds < lengthOf(timeScale),
      });
    const back = part(opening + seconds - POSTER_SECONDS, REWIND_SECONDS);
    this.store.setState({
      ...playhead(timeScale, this.#posterIn(timeScale) * (1 - back)),
      opening: back < 1 ? opening + seconds : null,
    });
  }

  toggle(): void {
    const { playing, opening } = this.state;
    if (!playing && (opening !== null || isOver(this.state))) this.seek(0);
    this.store.setState({ playing: !playing });
  }

  pause(): void {
    this.store.setState({ playing: false });
  }

  seek(playbackTime: number): void {
    this.store.setState({ ...playhead(this.state.timeScale, playbackTime), opening: null });
  }

  /** To a scene of this chapter; one before the first or behind the last is in the next chapter that way. */
  async show(scene: number): Promise<void> {
    const { timeScale, chapter, playing } = this.state;
    const { script } = this.story;
    const stretch = timeScale.find((one) => one.scene === scene);
    const other = chapter.first + (scene < 0 ? -1 : chapterOf(script, chapter.first).length);
    if (stretch === undefined && other in script.scenes) return await this.open(other);
    this.store.setState({ playing: playing || (this.#moves && isOver(this.state)) });
    if (stretch === undefined) this.seek(scene < 0 ? 0 : lengthOf(timeScale));
    else this.seek(entrance(this.state, scene, this.state.playing));
  }

  /** To a scene of the script, as it is without anything that the reader did. */
  async open(index: number): Promise<void> {
    const { script } = this.story;
    const { future } = script.scenes[chapterOf(script, index)[0] ?? 0] ?? {};
    const replay = future === undefined ? this.#replay : await this.#ask(plotOf(this.story, future), []);
    if (replay !== null) this.lay(replay, index);
  }

  /** To a scene of the script, in a film that is at hand. */
  lay(replay: Replay, index: number): void {
    this.#take(replay, index, ({ scenes }) => scenes.findLastIndex((scene) => (scene.index ?? 0) <= index));
  }

  /** Does something just after the moment that is shown. What the reader had done later is undone. */
  async act(command: Command): Promise<void> {
    const { replay, asked, at: shown } = this.state;
    if (asked?.length === 0) return; // another chapter is on its way
    const before = asked ?? replay.own.filter((deed) => deed.at <= shown);
    const at = Math.max(shown, before.at(-1)?.at ?? shown) + 1;
    await this.redo([...before, { at, command }]);
  }

  /** With these deeds in place of the reader's; it goes on at the one that is new, or gone. */
  async redo(own: readonly RecordedAction[]): Promise<void> {
    const { replay, chapter, undone } = this.state;
    const dropped = replay.own.find((deed) => !own.includes(deed));
    const at = (own.findLast((deed) => !replay.own.includes(deed)) ?? dropped)?.at ?? 0;
    const next = await this.#ask(this.plot, own);
    if (next === null) return;
    this.#take(next, chapter.first, ({ scenes }) => scenes.findLastIndex(({ from }) => from <= at));
    this.store.setState({ undone: dropped === undefined ? undone : replay.own });
  }

  /** Undoes a wrong answer, and returns to the question. Only the answers to earlier turns stay, so it can be solved. */
  async retry(): Promise<void> {
    const { chapter } = this.state;
    const scene = openTurn(chapter);
    if (scene?.turn.isWrong !== true) return;
    const own = chapter.scenes.flatMap(({ turn }) => turn?.doneBy ?? []);
    const isShipped = own.length === 0 && this.story.script.scenes[chapter.first]?.future === undefined;
    const next = isShipped ? this.#replay : await this.#ask(this.plot, own);
    if (next !== null) this.lay(next, scene.index ?? chapter.first);
  }

  /** A hint speaks of the state in which the turn was asked. */
  async hint(): Promise<void> {
    await this.retry();
    this.store.setState({ isHinted: true });
  }

  async showMe(): Promise<void> {
    await this.retry();
    const { chapter, replay, at } = this.state;
    const turn = openTurn(chapter)?.turn;
    const command = turn === undefined || turn.isWrong ? null : solutionOf(turn, replay, at);
    if (command !== null) await this.act(command);
  }

  /** Takes bends out; with none, puts them all back. */
  straighten(bends: readonly Micros[]): void {
    const { chapter, at, straight: before } = this.state;
    const straight = bends.length === 0 ? [] : [...before, ...bends];
    const timeScale = timeScaleOf(chapter, this.story.script.speed, straight);
    this.store.setState({ straight, timeScale, ...playhead(timeScale, playbackTimeAt(timeScale, at)), opening: null });
  }

  /** Null when it failed, or something else was asked for meanwhile. */
  async #ask(plot: Plot, asked: readonly RecordedAction[]): Promise<Replay | null> {
    this.store.setState({ asked, failed: false, opening: null });
    const replay = await this.#recordReplay(plot, asked).catch(() => null);
    if (this.state.asked !== asked) return null;
    if (replay === null) this.store.setState({ asked: null, failed: true });
    return replay;
  }

  #take(replay: Replay, index: number, sceneIn: (chapter: Chapter) => number): void {
    const laid = this.#laid(replay, index);
    const scene = sceneIn(laid.chapter);
    const playing = this.#moves || this.state.playing;
    const playbackTime = entrance(laid, scene, playing);
    this.store.setState({
      ...laid,
      ...playhead(laid.timeScale, playbackTime),
      playing,
      opening: null,
    });
  }

  #laid(replay: Replay, index: number) {
    const chapter = layOut(this.story.script, index, replay);
    return {
      replay,
      chapter,
      timeScale: timeScaleOf(chapter, this.story.script.speed),
      straight: [],
      asked: null,
      failed: false,
      undone: null,
      isHinted: false,
    };
  }

  #posterIn(timeScale: TimeScale): number {
    return playbackTimeAt(timeScale, this.story.script.poster * SECOND);
  }
}

export function isOver({ playbackTime, timeScale }: ReplayState): boolean {
  return playbackTime >= lengthOf(timeScale);
}

/** Whether the scene on screen is a turn that the user has not answered. */
export function isAsking({ chapter, scene }: ReplayState): boolean {
  const { turn } = chapter.scenes[scene] ?? {};
  return turn?.doneBy === null && !turn.isWrong;
}

export function isAnsweredWrongly({ chapter }: ReplayState): boolean {
  return openTurn(chapter)?.turn.isWrong === true;
}

/** The text under a scene's title where there is room for only one. */
export function captionOf(state: ReplayState): Localized | undefined {
  const scene = state.chapter.scenes[state.scene];
  return state.isHinted && isAsking(state) ? scene?.turn?.hint : (scene?.caption ?? scene?.words);
}

/** A scene plays from its beginning. Standing still, it shows the moment at which its words are true. */
function entrance(
  { chapter, timeScale }: Pick<ReplayState, "chapter" | "timeScale">,
  scene: number,
  playing: boolean,
): number {
  const shown = chapter.scenes[scene];
  if (!playing && shown !== undefined && shown.soAt > shown.from) return stillOf(timeScale, shown);
  return timeScale.find((stretch) => stretch.scene === scene)?.starts ?? 0;
}

function playhead(timeScale: TimeScale, wanted: number): Pick<ReplayState, "playbackTime" | "at" | "scene"> {
  const playbackTime = Math.max(0, Math.min(wanted, lengthOf(timeScale)));
  return { playbackTime, at: instantAt(timeScale, playbackTime), scene: segmentAt(timeScale, playbackTime).scene };
}
