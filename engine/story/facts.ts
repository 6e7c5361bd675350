/**
 * Facts are predicates over a replay at a given time. Scripts use them to start scenes, to check what a scene's text
 * claims, and to decide when the user has solved a turn.
 */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import { isDown } from "../bus/sim-process.ts";
import type { ProcessLiveness } from "../trace/liveness.ts";
import { COST_EVALUATORS, type CostFact } from "./facts/costs.ts";
import type { Evaluators } from "./facts/evaluators.ts";
import { instantsOf } from "./facts/instants.ts";
import { programsAt } from "./facts/program-state.ts";
import { PROGRAM_EVALUATORS, type ProgramFact } from "./facts/programs.ts";
import { SAFETY_EVALUATORS, type SafetyFact } from "./facts/safety.ts";
import { serversAt } from "./facts/server-state.ts";
import { SERVER_EVALUATORS, type ServerFact } from "./facts/servers.ts";
import { STORE_EVALUATORS, type StoreFact } from "./facts/store.ts";
import type { Replay } from "./replay.ts";

export * from "./facts/instants.ts";
export * from "./facts/card-facts.ts";
export * from "./facts/program-state.ts";
export * from "./facts/programs.ts";
export * from "./facts/safety.ts";
export * from "./facts/server-state.ts";
export * from "./facts/servers.ts";
export * from "./facts/store.ts";

export type Fact =
  | ProgramFact
  | ServerFact
  | SafetyFact
  | CostFact
  | StoreFact
  /** The liveness of any process, server or client. */
  | { readonly is: "runs" | "frozen" | "down"; readonly who: ProcessId }
  /** The user has acted, at any time so far. */
  | { readonly is: "acted" }
  | { readonly is: "not"; readonly fact: Fact }
  | { readonly is: "all" | "any"; readonly facts: readonly Fact[] };

const EVALUATORS: Evaluators<Fact> = {
  ...PROGRAM_EVALUATORS,
  ...SERVER_EVALUATORS,
  ...SAFETY_EVALUATORS,
  ...COST_EVALUATORS,
  ...STORE_EVALUATORS,
  runs: ({ who }, replay, at) => livenessOf(who, replay, at) === "running",
  frozen: ({ who }, replay, at) => livenessOf(who, replay, at) === "paused",
  down: ({ who }, replay, at) => isDown(livenessOf(who, replay, at) ?? "running"),
  acted: (_, { userActions }, at) => userActions.some((action) => action.at <= at),
  not: ({ fact }, replay, at) => !holdsAt(fact, replay, at),
  all: ({ facts }, replay, at) => facts.every((one) => holdsAt(one, replay, at)),
  any: ({ facts }, replay, at) => facts.some((one) => holdsAt(one, replay, at)),
};

export const not = (fact: Fact): Fact => ({ is: "not", fact });
export const all = (...facts: readonly Fact[]): Fact => ({ is: "all", facts });

export const any = (...facts: readonly Fact[]): Fact => ({ is: "any", facts });

export function holdsAt(fact: Fact, replay: Replay, at: Micros): boolean {
  return (EVALUATORS[fact.is] as typeof holdsAt)(fact, replay, at);
}

/** The first time at or after `from` at which the fact holds, or null. */
export function firstAt(fact: Fact, replay: Replay, from: Micros): Micros | null {
  return [from, ...instantsOf(replay).filter((at) => at > from)].find((at) => holdsAt(fact, replay, at)) ?? null;
}

function livenessOf(who: ProcessId, replay: Replay, at: Micros): ProcessLiveness | undefined {
  return [...serversAt(replay, at), ...programsAt(replay, at)].find(({ id }) => id === who)?.liveness;
}
