/** The closed list of what can be said of a run: scenes begin by these, are held to them, and end a reader's turn by them. */
import type { Micros } from "../base/units.ts";
import { isDown } from "../sim/cell.ts";
import type { ProcessId } from "../sim/command.ts";
import type { Liveness } from "../trace/liveness.ts";
import type { Judges } from "./facts/judges.ts";
import { PROGRAM_JUDGES, type ProgramFact, programInstants, programsAt } from "./facts/programs.ts";
import { SERVER_JUDGES, type ServerFact, serverInstants, serversAt } from "./facts/servers.ts";
import { STORE_JUDGES, type StoreFact, storeInstants } from "./facts/store.ts";
import type { Film } from "./replay.ts";

export * from "./facts/programs.ts";
export * from "./facts/servers.ts";
export * from "./facts/store.ts";

export type Fact =
  | ProgramFact
  | ServerFact
  | StoreFact
  /** Of any process. */
  | { readonly is: "runs" | "frozen" | "down"; readonly who: ProcessId }
  /** The user has acted, at any time so far. */
  | { readonly is: "acted" }
  | { readonly is: "not"; readonly fact: Fact }
  | { readonly is: "all" | "any"; readonly facts: readonly Fact[] };

const JUDGES: Judges<Fact> = {
  ...PROGRAM_JUDGES,
  ...SERVER_JUDGES,
  ...STORE_JUDGES,
  runs: ({ who }, film, at) => livenessOf(who, film, at) === "running",
  frozen: ({ who }, film, at) => livenessOf(who, film, at) === "paused",
  down: ({ who }, film, at) => isDown(livenessOf(who, film, at) ?? "running"),
  acted: (_, { own }, at) => own.some((deed) => deed.at <= at),
  not: ({ fact }, film, at) => !isSo(fact, film, at),
  all: ({ facts }, film, at) => facts.every((one) => isSo(one, film, at)),
  any: ({ facts }, film, at) => facts.some((one) => isSo(one, film, at)),
};

export const not = (fact: Fact): Fact => ({ is: "not", fact });
export const all = (...facts: readonly Fact[]): Fact => ({ is: "all", facts });

export const any = (...facts: readonly Fact[]): Fact => ({ is: "any", facts });

export function isSo(fact: Fact, film: Film, at: Micros): boolean {
  return (JUDGES[fact.is] as typeof isSo)(fact, film, at);
}

/** The first instant from `from` on at which it is so; null when there is none. */
export function firstAt(fact: Fact, film: Film, from: Micros): Micros | null {
  return [from, ...instantsOf(film).filter((at) => at > from)].find((at) => isSo(fact, film, at)) ?? null;
}

const instantsByFilm = new WeakMap<Film, readonly Micros[]>();

/** All at which a fact can change, in order. */
export function instantsOf(film: Film): readonly Micros[] {
  const instants =
    instantsByFilm.get(film) ??
    [...new Set([...serverInstants(film), ...programInstants(film), ...storeInstants(film)])].sort((a, b) => a - b);
  instantsByFilm.set(film, instants);
  return instants;
}

function livenessOf(who: ProcessId, film: Film, at: Micros): Liveness | undefined {
  return [...serversAt(film, at), ...programsAt(film, at)].find(({ id }) => id === who)?.liveness;
}
