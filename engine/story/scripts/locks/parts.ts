/** Builders for the plots, commands and facts of the scripted lock stories. */
import { pictureOfLock } from "../../../labs/catalog.ts";
import type { LabConfig } from "../../../labs/config.ts";
import type { StoryStep } from "../../../labs/case.ts";
import { labRunConfig } from "../../../run/labs.ts";
import type { Command, ProcessId } from "../../../bus/command.ts";
import { never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { Plot } from "../../story.ts";

export function labPlot(lab: LabConfig, endsAt: number, steps: readonly StoryStep[] = []): Plot {
  const spec = { seed: 1, config: labRunConfig(lab) };
  return { spec, startsAt: lab.warmUp, steps, endsAt };
}

/** The plot of a lesson that shows the picture. */
export const picturePlot: typeof labPlot = (lab, ...parts) => ({
  ...labPlot(lab, ...parts),
  hasStack: true,
  picture: pictureOfLock(lab.system),
});

export function cut(one: ProcessId, others: readonly ProcessId[]): Command {
  return {
    type: "cut",
    links: others.flatMap((other) => [
      { from: one, to: other },
      { from: other, to: one },
    ]),
  };
}

export const believes = (who: ProcessId): Fact => ({ is: "believes", who });
export const holds = (who: ProcessId): Fact => ({ is: "holds", who });
export const wrote = (who: ProcessId): Fact => ({ is: "wrote", who });
export const expired = (who: ProcessId): Fact => ({ is: "expired", who });
export const waits = (who: ProcessId): Fact => ({ is: "state", who, state: "waiting" });
export const done = (who: ProcessId): Fact => ({ is: "state", who, state: "done" });
export const atStep = (who: ProcessId, step: string): Fact => ({ is: "before", who, step });
export const called = (who: ProcessId, word: string, count = 1): Fact => ({ is: "called", who, word, count });
export const numbered = (who: ProcessId, order: number): Fact => ({ is: "numbered", who, order });
export const sees = (who: ProcessId, ...whom: ProcessId[]): Fact => ({ is: "sees", who, whom });
export const wronglyBelieves = (who: ProcessId): Fact => all(believes(who), not(holds(who)));
export const onlyBelieves = (who: ProcessId, other: ProcessId): Fact => all(believes(who), not(believes(other)));
export const OVERLAP: Fact = { is: "overlap" };
export const NEVER_TWO = never<Fact>({ is: "overlapped" });
export const NO_LOST_UPDATE = never<Fact>({ is: "lost-update" });
