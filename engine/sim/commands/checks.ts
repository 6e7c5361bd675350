/** Preconditions shared by command handlers. Each returns null if it holds and a `Refusal` otherwise. */
import { isDown, isUp } from "../cell.ts";
import type { ProcessId, Refusal } from "../command.ts";
import type { SimContext } from "../insides.ts";

export function unless(condition: boolean, refusal: Refusal): Refusal | null {
  return condition ? null : refusal;
}

export function valid(condition: boolean, field: string, problem: string): Refusal | null {
  return unless(condition, { rule: "invalid", field, problem });
}

export function within(field: string, value: number, min: number, max: number): Refusal | null {
  return valid(Number.isSafeInteger(value) && value >= min && value <= max, field, "out-of-range");
}

export function each<T>(items: readonly T[], check: (item: T) => Refusal | null): Refusal | null {
  return items.map(check).find((refusal) => refusal !== null) ?? null;
}

export function namedOnce(field: string, ids: readonly ProcessId[]): Refusal | null {
  return valid(new Set(ids).size === ids.length, field, "named-twice");
}

export function known(process: ProcessId, { core }: SimContext): Refusal | null {
  return unless((core.cells.get(process)?.state ?? "absent") !== "absent", { rule: "unknown-process", process });
}

/** Requires a member's machine, whether or not it has been spawned. */
export function machine(process: ProcessId, { core }: SimContext): Refusal | null {
  return unless(core.cells.get(process)?.spec.kind === "member", { rule: "unknown-process", process });
}

export function member(process: ProcessId, world: SimContext): Refusal | null {
  return known(process, world) ?? unless(machine(process, world) === null, { rule: "not-a-member", process });
}

export function memberIsUp(process: ProcessId, world: SimContext): Refusal | null {
  return member(process, world) ?? unless(!isDown(world.core.cell(process).state), { rule: "member-down", process });
}

export function up(process: ProcessId, world: SimContext): Refusal | null {
  return known(process, world) ?? unless(isUp(world.core.cell(process)), { rule: "already-down", process });
}
