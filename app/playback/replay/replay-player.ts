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
  type Film,
  type InBoth,
  instantAt,
  layOut,
  lengthOf,
  openTurn,
  part,
  type Plot,
  plotOf,
  type ReadersDeed,
  type Ruler,
  rulerOf,
  type ScriptedStory,
  solutionOf,
  stillOf,
  stretchAt,
  watchedAt,
} from "../../../engine/replay.ts";
import type { Reel } from "./bundle.ts";

export type Shoot = (plot: Plot, own: readonly ReadersDeed[]) => Promise<Film>;

export interface Telling {
  readonly film: Film;
  readonly chapter: Chapter;
  readonly ruler: Ruler;
  /** The bends that were taken out, by their beginnings. */
  readonly straight: readonly Micros[];
  /** The playhead, in seconds of watching; the instant and the scene that it is at. */
  readonly watched: number;
  readonly at: Micros;
  readonly scene: number;
  readonly playing: boolean;
  /** For how long the first picture has stood; null once the story is under way. */
  readonly opening: number | null;
  /** The deeds of the film that the engine is making; null when nothing is waited for. */
  readonly asked: readonly ReadersDeed[] | null;
  readonly failed: boolean;
  /** What the reader had done before he went back and acted otherwise. */
  readonly undone: readonly ReadersDeed[] | null;
  /** The user has asked for the hint of the open turn. */
  readonly isHinted: boolean;
}

/** The best moment stands so long, and then the playhead runs back. */
const POSTER_SECONDS = 2;
const REWIND_SECONDS = 0.6;

export class Narrator {
  readonly story: ScriptedStory;
  readonly store: StoreApi<Telling>;
  readonly #film: Film;
  readonly #shoot: Shoot;
  /** Whether anything may begin to move without the play button. */
  readonly #moves: boolean;

  constructor({ story, film }: Reel, shoot: Shoot, moves: boolean) {
    this.story = story;
    this.#film = film;
    this.#shoot = shoot;
    this.#moves = moves;
    const laid = this.#laid(film, 0);
    const watched = this.#posterIn(laid.ruler);
    this.store = createStore(() => ({
      ...laid,
      ...playhead(laid.ruler, watched),
      playing: moves,
      opening: watched > 0 ? 0 : null,
    }));
  }

  get state(): Telling {
    return this.store.getState();
  }

  /** Of the chapter that is shown. */
  get plot(): Plot {
    return plotOf(this.story, this.story.script.scenes[this.state.chapter.first]?.future);
  }

  /** So many seconds of watching have passed. */
  pass(seconds: number): void {
    const { playing, asked, opening, ruler, watched } = this.state;
    if (!playing || asked !== null) return;
    if (opening === null)
      return this.store.setState({
        ...playhead(ruler, watched + seconds),
        playing: watched + seconds < lengthOf(ruler),
      });
    const back = part(opening + seconds - POSTER_SECONDS, REWIND_SECONDS);
    this.store.setState({
      ...playhead(ruler, this.#posterIn(ruler) * (1 - back)),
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

  seek(watched: number): void {
    this.store.setState({ ...playhead(this.state.ruler, watched), opening: null });
  }

  /** To a scene of this chapter; one before the first or behind the last is in the next chapter that way. */
  async show(scene: number): Promise<void> {
    const { ruler, chapter, playing } = this.state;
    const { script } = this.story;
    const stretch = ruler.find((one) => one.scene === scene);
    const other = chapter.first + (scene < 0 ? -1 : chapterOf(script, chapter.first).length);
    if (stretch === undefined && other in script.scenes) return await this.open(other);
    this.store.setState({ playing: playing || (this.#moves && isOver(this.state)) });
    if (stretch === undefined) this.seek(scene < 0 ? 0 : lengthOf(ruler));
    else this.seek(entrance(this.state, scene, this.state.playing));
  }

  /** To a scene of the script, as it is without anything that the reader did. */
  async open(index: number): Promise<void> {
    const { script } = this.story;
    const { future } = script.scenes[chapterOf(script, index)[0] ?? 0] ?? {};
    const film = future === undefined ? this.#film : await this.#ask(plotOf(this.story, future), []);
    if (film !== null) this.lay(film, index);
  }

  /** To a scene of the script, in a film that is at hand. */
  lay(film: Film, index: number): void {
    this.#take(film, index, ({ scenes }) => scenes.findLastIndex((scene) => (scene.index ?? 0) <= index));
  }

  /** Does something just after the moment that is shown. What the reader had done later is undone. */
  async act(command: Command): Promise<void> {
    const { film, asked, at: shown } = this.state;
    if (asked?.length === 0) return; // another chapter is on its way
    const before = asked ?? film.own.filter((deed) => deed.at <= shown);
    const at = Math.max(shown, before.at(-1)?.at ?? shown) + 1;
    await this.redo([...before, { at, command }]);
  }

  /** With these deeds in place of the reader's; it goes on at the one that is new, or gone. */
  async redo(own: readonly ReadersDeed[]): Promise<void> {
    const { film, chapter, undone } = this.state;
    const dropped = film.own.find((deed) => !own.includes(deed));
    const at = (own.findLast((deed) => !film.own.includes(deed)) ?? dropped)?.at ?? 0;
    const next = await this.#ask(this.plot, own);
    if (next === null) return;
    this.#take(next, chapter.first, ({ scenes }) => scenes.findLastIndex(({ from }) => from <= at));
    this.store.setState({ undone: dropped === undefined ? undone : film.own });
  }

  /** Undoes a wrong answer, and returns to the question. Only the answers to earlier turns stay, so it can be solved. */
  async retry(): Promise<void> {
    const { chapter } = this.state;
    const scene = openTurn(chapter);
    if (scene?.turn.isWrong !== true) return;
    const own = chapter.scenes.flatMap(({ turn }) => turn?.doneBy ?? []);
    const isShipped = own.length === 0 && this.story.script.scenes[chapter.first]?.future === undefined;
    const next = isShipped ? this.#film : await this.#ask(this.plot, own);
    if (next !== null) this.lay(next, scene.index ?? chapter.first);
  }

  /** A hint speaks of the state in which the turn was asked. */
  async hint(): Promise<void> {
    await this.retry();
    this.store.setState({ isHinted: true });
  }

  async showMe(): Promise<void> {
    await this.retry();
    const { chapter, film, at } = this.state;
    const turn = openTurn(chapter)?.turn;
    const command = turn === undefined || turn.isWrong ? null : solutionOf(turn, film, at);
    if (command !== null) await this.act(command);
  }

  /** Takes bends out; with none, puts them all back. */
  straighten(bends: readonly Micros[]): void {
    const { chapter, at, straight: before } = this.state;
    const straight = bends.length === 0 ? [] : [...before, ...bends];
    const ruler = rulerOf(chapter, this.story.script.speed, straight);
    this.store.setState({ straight, ruler, ...playhead(ruler, watchedAt(ruler, at)), opening: null });
  }

  /** Null when it failed, or something else was asked for meanwhile. */
  async #ask(plot: Plot, asked: readonly ReadersDeed[]): Promise<Film | null> {
    this.store.setState({ asked, failed: false, opening: null });
    const film = await this.#shoot(plot, asked).catch(() => null);
    if (this.state.asked !== asked) return null;
    if (film === null) this.store.setState({ asked: null, failed: true });
    return film;
  }

  #take(film: Film, index: number, sceneIn: (chapter: Chapter) => number): void {
    const laid = this.#laid(film, index);
    const scene = sceneIn(laid.chapter);
    const playing = this.#moves || this.state.playing;
    const watched = entrance(laid, scene, playing);
    this.store.setState({
      ...laid,
      ...playhead(laid.ruler, watched),
      playing,
      opening: null,
    });
  }

  #laid(film: Film, index: number) {
    const chapter = layOut(this.story.script, index, film);
    return {
      film,
      chapter,
      ruler: rulerOf(chapter, this.story.script.speed),
      straight: [],
      asked: null,
      failed: false,
      undone: null,
      isHinted: false,
    };
  }

  #posterIn(ruler: Ruler): number {
    return watchedAt(ruler, this.story.script.poster * SECOND);
  }
}

export function isOver({ watched, ruler }: Telling): boolean {
  return watched >= lengthOf(ruler);
}

/** Whether the scene on screen is a turn that the user has not answered. */
export function isAsking({ chapter, scene }: Telling): boolean {
  const { turn } = chapter.scenes[scene] ?? {};
  return turn?.doneBy === null && !turn.isWrong;
}

export function isAnsweredWrongly({ chapter }: Telling): boolean {
  return openTurn(chapter)?.turn.isWrong === true;
}

/** The text under a scene's title where there is room for only one. */
export function captionOf(telling: Telling): InBoth | undefined {
  const scene = telling.chapter.scenes[telling.scene];
  return telling.isHinted && isAsking(telling) ? scene?.turn?.hint : (scene?.caption ?? scene?.words);
}

/** A scene plays from its beginning. Standing still, it shows the moment at which its words are true. */
function entrance({ chapter, ruler }: Pick<Telling, "chapter" | "ruler">, scene: number, playing: boolean): number {
  const shown = chapter.scenes[scene];
  if (!playing && shown !== undefined && shown.soAt > shown.from) return stillOf(ruler, shown);
  return ruler.find((stretch) => stretch.scene === scene)?.starts ?? 0;
}

function playhead(ruler: Ruler, wanted: number): Pick<Telling, "watched" | "at" | "scene"> {
  const watched = Math.max(0, Math.min(wanted, lengthOf(ruler)));
  return { watched, at: instantAt(ruler, watched), scene: stretchAt(ruler, watched).scene };
}
