/** Parses the steps of story data into faults. */
import { inMicros } from "../base/units.ts";
import type { StoryAction, StoryStep, When } from "../labs/story-data.ts";
import type { Action, Fault, Trigger } from "./fault.ts";

export function faultsOf(steps: readonly StoryStep[]): Fault[] {
  return steps.map(({ when, deed }) => ({ trigger: triggerOf(when), action: actionOf(deed), scripted: true }));
}

function triggerOf(when: When): Trigger {
  return "at" in when ? { on: "time", at: inMicros(when.at) } : { on: "step", ...when, from: inMicros(when.from) };
}

function actionOf(deed: StoryAction): Action {
  switch (deed.do) {
    case "command":
      return { do: "commands", commands: [deed.command] };
    case "to-leader":
      return { do: "each", target: "last-elected", command: { type: deed.type } };
    case "leader-clock":
      return {
        do: "each",
        target: "last-elected",
        command: { type: "clock", driftPpm: deed.driftPpm, jumpUs: deed.jumpUs },
      };
    case "lose":
      return { do: "drop-message", message: deed.message };
    case "keep":
      return { do: "hold-message", message: deed.message, until: inMicros(deed.until) };
  }
}
