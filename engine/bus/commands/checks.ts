/** Preconditions shared by command handlers. Each returns null if it holds and a `Refusal` otherwise. */
import type { CommandRefusal, ProcessId } from "../command.ts";
import type { SimContext } from "../context.ts";
import { isDown, isUp } from "../sim-process.ts";

export function unless(condition: boolean, refusal: CommandRefusal): CommandRefusal | null {
  return condition ? null : refusal;
}

export function valid(condition: boolean, field: string, problem: string): CommandRefusal | null {
  return unless(condition, { rule: "invalid", field, problem });
}

export function within(field: string, value: number, min: number, max: number): CommandRefusal | null {
  return valid(Number.isSafeInteger(value) && value >= min && value <= max, field, "out-of-range");
}

export function each<T>(items: readonly T[], check: (item: T) => CommandRefusal | null): CommandRefusal | null {
  return items.map(check).find((refusal) => refusal !== null) ?? null;
}

export function namedOnce(field: string, ids: readonly ProcessId[]): CommandRefusal | null {
  return valid(new Set(ids).size === ids.length, field, "named-twice");
}

export function known(process: ProcessId, { core }: SimContext): CommandRefusal | null {
  return unless((core.processes.get(process)?.state ?? "absent") !== "absent", { rule: "unknown-process", process });
}

/** Requires a member's machine, whether or not it has been spawned. */
export function machine(process: ProcessId, { core }: SimContext): CommandRefusal | null {
  return unless(core.processes.get(process)?.spec.kind === "member", { rule: "unknown-process", process });
}

export function member(process: ProcessId, sim: SimContext): CommandRefusal | null {
  return known(process, sim) ?? unless(machine(process, sim) === null, { rule: "not-a-member", process });
}

export function memberIsUp(process: ProcessId, sim: SimContext): CommandRefusal | null {
  return member(process, sim) ?? unless(!isDown(sim.core.processOf(process).state), { rule: "member-down", process });
}

export function up(process: ProcessId, sim: SimContext): CommandRefusal | null {
  return known(process, sim) ?? unless(isUp(sim.core.processOf(process)), { rule: "already-down", process });
}
