/** Turns a fault of a lab search into one for the injector. */
import type { Micros } from "../../base/units.ts";
import type { LabConfig } from "../../labs/config.ts";
import { serverSpecs } from "../../labs/processes.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Action, Fault } from "../fault.ts";
import type { FaultTarget } from "../target.ts";
import type { InjectedLabFault, LabFault } from "./lab-types.ts";

/** Whether the fault keeps its client paused or cut off for ever. */
export const isEndless = ({ kind, duration }: LabFault): boolean =>
  duration === null && (kind === "pause" || kind === "partition");

export function faultOf(planned: LabFault, lab: LabConfig, now: Micros, leader: ProcessId): Fault {
  const { kind, client, duration, request = "" } = planned;
  const target = { process: planned.target === "leader" ? leader : client };
  const once = (action: Action): Fault => ({ trigger: { on: "time", at: now }, action });
  const lasting = (action: Action): Fault => ({ ...once(action), ...(duration !== null && { duration }) });
  switch (kind) {
    case "pause":
      return lasting({ do: "each", target, command: { type: "pause" } });
    case "crash":
    case "leader-crash":
      return lasting({ do: "each", target, command: { type: "crash" } });
    case "partition": {
      // The resource stays reachable, which is what makes a partition dangerous.
      const from: FaultTarget = { union: serverSpecs(lab).map(({ id }) => ({ process: id })) };
      return lasting({ do: "cut", target, from });
    }
    case "lost-reply":
      // TCP loses data only when the connection breaks.
      return once({ do: "drop-message", message: { from: client, request, answer: true }, reset: true });
    case "delayed-request":
      return once({ do: "hold-message", message: { from: client, request }, until: now + (duration ?? 0) });
    case "clock-jump":
      return once({ do: "each", target, command: { type: "clock", driftPpm: 0, jumpUs: duration ?? 0 } });
  }
}

/** When the fault stopped acting. */
export const untilOf = ({ fault: { kind, duration }, at, until }: InjectedLabFault): Micros =>
  kind === "delayed-request"
    ? at + (duration ?? 0)
    : (until ?? (kind === "pause" || kind === "partition" ? Infinity : at));
