/** Parses the steps of story data into faults. */
import { inMicros } from "../base/units.ts";
import type { StoryAction, StoryStep, When } from "../labs/case.ts";
import type { Action, Fault, Trigger } from "./fault.ts";

export function faultsOf(steps: readonly StoryStep[]): Fault[] {
  return steps.map(({ when, action }) => ({
    trigger: triggerOf(when),
    action: actionOf(action),
    scripted: true,
  }));
}

function triggerOf(when: When): Trigger {
  return "at" in when ? { on: "time", at: inMicros(when.at) } : { on: "step", ...when, from: inMicros(when.from) };
}

function actionOf(action: StoryAction): Action {
  switch (action.do) {
    case "command":
      return { do: "commands", commands: [action.command] };
    case "to-leader":
      return { do: "each", target: "last-elected", command: { type: action.type } };
    case "leader-clock":
      return {
        do: "each",
        target: "last-elected",
        command: { type: "clock", driftPpm: action.driftPpm, jumpUs: action.jumpUs },
      };
    case "drop":
      return { do: "drop-message", message: action.message };
    case "delay":
      return { do: "hold-message", message: action.message, until: inMicros(action.until) };
  }
}
