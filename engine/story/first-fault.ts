/** Decides where `lockstep open` starts a run. */
import { inMicros, type Micros, MS, SECOND } from "../base/units.ts";
import type { Command } from "../bus/command.ts";
import { type AnnotatedRun, type Annotation, withTimes } from "./annotation.ts";

/** Enough to see the state that the fault interrupts. */
const LEAD_IN: Micros = 300 * MS;
/** The gateway takes snapshots by itself, to free memory. */
const ROUTINE: ReadonlySet<Command["type"]> = new Set([
  "write",
  "read",
  "console",
  "outside",
  "snapshot",
  "fence",
  "hold-back",
  "step-client",
  "skip",
]);

export function isFaultCommand(command: Command): boolean {
  return command.type === "outside"
    ? ["delay", "drop-reply", "delay-reply", "isolate"].includes(command.input.do)
    : !ROUTINE.has(command.type);
}

/** The run's own annotation, or else one that starts just before its first fault. */
export function fromFirstFault(run: AnnotatedRun): Annotation {
  const fault = run.commands.find(({ at, command }) => at <= run.at && isFaultCommand(command));
  if (run.story !== undefined || fault === undefined) return run.story ?? {};
  const onClock = (at: Micros): number => Math.max(0, (at - inMicros(withTimes(run).origin)) / SECOND);
  return { start: onClock(fault.at - LEAD_IN), poster: onClock(fault.at) };
}
