/** A story's scenes, laid on a film: when each begins, what it says there, and which of them that run does not bear out. */
import { type Micros, SECOND } from "../base/units.ts";
import { type Aside, asidesOf, luckyWakes } from "./asides.ts";
import { asks, firstAt, heardLeader, isSo, serversAt } from "./facts.ts";
import type { Film, ReadersDeed, Span } from "./film.ts";
import type { InBoth, Moment, Scene, Script } from "./story.ts";

/** A scene as it is shown. */
export interface Shown extends Span, Pick<Scene, "title" | "words" | "show" | "caption" | "note"> {
  /** Its place among the script's scenes; null for one that tells of the reader's own deed. */
  readonly index: number | null;
  /** The instant in it at which what it says has come true: the picture for whoever steps from scene to scene. */
  readonly soAt: Micros;
  readonly turn?: NonNullable<Scene["turn"]> & { readonly doneBy: ReadersDeed | null };
}

export interface Chapter extends Span {
  /** The place of its first scene among the script's. */
  readonly first: number;
  readonly scenes: readonly Shown[];
  readonly slowed: readonly (Span & { readonly seconds: number })[];
  /** The places of those that are not shown: they wait for the reader's turn, or he has left their path. */
  readonly missed: readonly number[];
  readonly waits: boolean;
}

type Placed = Aside & Pick<Shown, "index" | "turn" | "caption" | "note"> & { readonly comeTrue?: readonly Micros[] };

/** The last scene goes on for at least so many seconds of unbent watching. */
const TAIL_SECONDS = 1.5;

/** The places of the scenes of the chapter that this one is in. */
export function chapterOf({ scenes }: Script, index: number): number[] {
  const starts = (upTo: number): number => scenes.slice(0, upTo + 1).filter(({ offer }) => offer !== undefined).length;
  return [...scenes.keys()].filter((other) => starts(other) === starts(index));
}

export function layOut(script: Script, index: number, film: Film): Chapter {
  const places = chapterOf(script, index);
  const own = place(script, places, film);
  const missed = places.slice(own.length);
  const waits = own.at(-1)?.turn?.doneBy === null;
  const lucky = missed.length > 0 ? luckyWakes(film).map((aside) => ({ ...aside, index: null })) : [];
  const all = [...own, ...asides(film, own, missed.length > 0), ...lucky].sort((a, b) => a.at - b.at);
  const until = script.scenes[places.at(waits ? own.length - 1 : -1) ?? 0]?.until;
  const planned = until === undefined ? (waits ? film.endsAt : 0) : until * SECOND;
  const tail = waits ? 1 : TAIL_SECONDS * script.speed * SECOND;
  const to = Math.round(Math.min(film.endsAt, Math.max(planned, (all.at(-1)?.at ?? 0) + tail)));
  return {
    from: all[0]?.at ?? 0,
    to,
    first: places[0] ?? 0,
    scenes: all.map((scene, i) => shown(scene, all[i + 1]?.at ?? to, film)),
    slowed: all.flatMap((scene) => slowedIn(scene, film)),
    missed,
    waits,
  };
}

/** As far as the film bears them out, and up to a turn that is not done. */
function place({ scenes }: Script, places: readonly number[], film: Film): Placed[] {
  const placed: Placed[] = [];
  let from = 0;
  for (const index of places) {
    const { turn, when, says, ...scene } = scenes[index] as Scene;
    const due = instantOf(when, film, from);
    if (due === null) break;
    // A reader who does what a turn asks for before he is asked has done it.
    const early = film.own.find(
      (deed) =>
        turn !== undefined &&
        deed.at > from &&
        isSo(turn.until, film, deed.at) &&
        says.every((fact) => isSo(fact, film, deed.at - 1)),
    );
    const at = Math.min(due, (early?.at ?? due + 1) - 1);
    const next = places.includes(index + 1) ? scenes[index + 1] : undefined;
    const nextAt = (next === undefined ? null : instantOf(next.when, film, at)) ?? film.endsAt;
    // What the reader has only delayed is still so.
    const ends = film.own.some((deed) => deed.at > at && deed.at < nextAt) ? film.endsAt : nextAt;
    const comeTrue = says.map((fact) => firstAt(fact, film, at) ?? ends + 1);
    if (comeTrue.some((instant) => instant > ends)) break;
    const doneAt = turn === undefined ? null : firstAt(turn.until, film, at);
    const doneBy = film.own.findLast((deed) => doneAt !== null && deed.at >= at && deed.at <= doneAt) ?? null;
    placed.push({ ...scene, at, index, comeTrue, ...(turn !== undefined && { turn: { ...turn, doneBy } }) });
    if (turn !== undefined && doneBy === null) break;
    from = doneBy?.at ?? at;
  }
  return placed;
}

/** What follows from a turn, the script tells itself, as far as it has scenes for that. */
function asides(film: Film, own: readonly Placed[], isOffPath: boolean): Placed[] {
  const answered = own.slice(0, -1).flatMap(({ turn }) => turn?.doneBy ?? []);
  const toldUntil = isOffPath ? 0 : (own.at(-1)?.at ?? 0);
  return film.own.flatMap((deed, i) => {
    if (answered.includes(deed)) return [];
    const isTold = answered.some(({ at }) => at < deed.at) && deed.at < toldUntil;
    const before = isTold ? deed.at : (film.own[i + 1]?.at ?? film.endsAt);
    return asidesOf(deed, film, before).map((aside) => ({ ...aside, index: null }));
  });
}

function shown(
  { at, title, words, show, index, turn, caption, note, comeTrue = [] }: Placed,
  to: Micros,
  film: Film,
): Shown {
  const leader = heardLeader(film, at);
  const figures: Readonly<Record<string, string | number | undefined>> = {
    leader: leader?.id,
    term: leader?.term,
    asker: serversAt(film, at).find(asks)?.id,
  };
  const fill = (text: string): string =>
    text.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(figures[name] ?? "…"));
  const both = ([en, zh]: InBoth): InBoth => [fill(en), fill(zh)];
  return {
    from: at,
    to,
    soAt: Math.max(at, ...comeTrue.filter((instant) => turn === undefined && instant < to)),
    title: both(title),
    words: both(words),
    show,
    index,
    ...(caption !== undefined && { caption: both(caption) }),
    ...(note !== undefined && { note: both(note) }),
    ...(turn !== undefined && { turn: { ...turn, hint: both(turn.hint) } }),
  };
}

function slowedIn({ at, pace = [] }: Placed, film: Film): Chapter["slowed"] {
  return pace.flatMap(({ seconds, ...moments }) => {
    const from = instantOf(moments.from ?? 0, film, at);
    const to = from === null ? null : instantOf(moments.to, film, from);
    return from === null || to === null || to === from ? [] : [{ from, to, seconds }];
  });
}

function instantOf(moment: Moment, film: Film, from: Micros): Micros | null {
  return typeof moment === "number" ? Math.max(from, Math.round(moment * SECOND)) : firstAt(moment, film, from);
}
