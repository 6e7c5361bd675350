/**
 * A stored run replays by the rules of the engine that recorded it. So every change to a process's behaviour, messages
 * or trace events is a named rule, and the old behaviour stays behind `predates`. Each part has its own table of rules.
 */
import type { Brand } from "../base/brand.ts";
import type { Env } from "./process.ts";

/** The first engine version that has the rule. */
export type EngineRule = Brand<number, "EngineRule">;

export function engineRules<Name extends string>(
  firstEngines: Readonly<Record<Name, number>>,
): Readonly<Record<Name, EngineRule>> {
  return firstEngines as Readonly<Record<Name, EngineRule>>;
}

/** Whether the run was recorded by an engine that lacked the rule. */
export function predates(rule: EngineRule, { engine = rule }: Pick<Env, "engine">): boolean {
  return engine < rule;
}
