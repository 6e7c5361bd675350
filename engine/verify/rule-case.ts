/** Converts a case about a Raft safety rule into a scenario, with the rule either disabled or enforced. */
import { commandsOf, type RuleCase, type RuleVariant } from "../run/cases/case.ts";
import { commandsAt } from "./fault.ts";
import type { Scenario } from "./scenario.ts";

export function ruleScenario(story: RuleCase, variant: RuleVariant): Scenario {
  const { spec, endsAt, expect } = story;
  const violated = variant === "broken" && ({ expect: "violated" } as const);
  return {
    spec,
    endsAt,
    faults: commandsOf(story, variant).map(({ at, command }) => commandsAt(at, command)),
    properties: [
      { is: "no-anomaly", anomaly: expect.harm, ...violated },
      { is: "invariants", ...(expect.violation !== null && violated) },
    ],
  };
}
