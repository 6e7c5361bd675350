/** A story as a clicker goes through it: its stops, and for each the one film and place that it always has. */
import {
  chapterOf,
  type Film,
  layOut,
  lengthOf,
  plotOf,
  type ReadersDeed,
  type Script,
  solutionOf,
  stillOf,
  watchedAt,
} from "../../../engine/replay.ts";
import type { Shoot, Telling } from "./replay-player.ts";
import type { Reel } from "./bundle.ts";

export interface Stop {
  /** Its scene's place in the script. */
  readonly index: number;
  /** What comes of a turn that ends its chapter: no scene of the script tells that. */
  readonly outcome: boolean;
}

/** So far before its end a scene is still the one shown, in seconds of watching. */
const BRINK = 1e-7;
const FILMS_KEPT = 12;

export function stopsOf(script: Script): Stop[] {
  return script.scenes.flatMap(({ turn }, index) => [
    { index, outcome: false },
    ...(turn !== undefined && chapterOf(script, index).at(-1) === index ? [{ index, outcome: true }] : []),
  ]);
}

/** With the turns before the stop done as "Show me" does them. */
export async function filmOf(reel: Reel, shoot: Shoot, stop: Stop, own: readonly ReadersDeed[] = []): Promise<Film> {
  const { script } = reel.story;
  const film = await shoot(plotOf(reel.story, script.scenes[chapterOf(script, stop.index)[0] ?? 0]?.future), own);
  const open = layOut(script, stop.index, film).scenes.find((scene) => scene.turn?.doneBy === null);
  if (open?.turn === undefined || (open.index === stop.index ? !stop.outcome : (open.index ?? 0) > stop.index))
    return film;
  const command = solutionOf(open.turn, film, open.from);
  if (command === null || own.some(({ at }) => at > open.from)) return film;
  return await filmOf(reel, shoot, stop, [...own, { at: open.from + 1, command }]);
}

/** What is watched on the way to a stop. A scene plays to its `still` frame or its end; a turn stands at its question. */
export function legTo({ index, outcome }: Stop, { chapter, ruler }: Pick<Telling, "chapter" | "ruler">) {
  const scene = chapter.scenes.findLastIndex((one) => one.index !== null && one.index <= index);
  const startOf = (place: number) => ruler.find((stretch) => stretch.scene === place)?.starts;
  const deed = chapter.scenes[outcome ? scene : scene - 1]?.turn?.doneBy ?? null;
  const starts = startOf(scene) ?? 0;
  const from = deed === null ? starts : watchedAt(ruler, deed.at);
  const shown = chapter.scenes[scene];
  if (shown?.turn?.doneBy === null) return { from, to: starts };
  if (shown?.hasStill === true && !outcome) return { from, to: stillOf(ruler, shown) };
  const next = outcome ? undefined : startOf(scene + 1);
  return { from, to: next === undefined ? lengthOf(ruler) : next - BRINK };
}

/** The way back needs no engine, and neither does the film that was shipped. */
export function keeping({ story, film }: Reel, shoot: Shoot): Shoot {
  const shipped = JSON.stringify([plotOf(story), []]);
  const kept = new Map<string, Promise<Film>>();
  return async (plot, own) => {
    const key = JSON.stringify([plot, own]);
    if (key === shipped) return film;
    const coming = kept.get(key) ?? shoot(plot, own);
    kept.delete(key);
    kept.set(key, coming);
    coming.catch(() => kept.delete(key));
    for (const old of [...kept.keys()].slice(0, -FILMS_KEPT)) kept.delete(old);
    return await coming;
  };
}
