/** Creates the checker for each kind of scenario property. */
import { present } from "../../base/assert.ts";
import { Checks } from "../../invariants/checks.ts";
import { invariantsOf } from "../../run/invariants.ts";
import type { LabObserver } from "../lab.ts";
import type { Property, Scenario } from "../scenario.ts";
import type { Simulation } from "../simulation.ts";
import { AnomalyChecker } from "./anomaly.ts";
import type { Checker } from "./checker.ts";
import { counterChecker } from "./counter.ts";
import { checkExpectation } from "./expectation.ts";
import { historyChecker } from "./history.ts";
import { checkLock, exceptionChecker } from "./locks.ts";
import { ProgressChecker } from "./progress.ts";
import { RecoveryChecker } from "./recovery.ts";
import { temporalChecker } from "./temporal.ts";

export function createChecker(
  property: Property,
  scenario: Scenario,
  simulation: Simulation,
  observer: LabObserver | null,
): Checker {
  const { spec, startsAt = 0 } = scenario;
  const { state, injector } = simulation;
  switch (property.is) {
    case "always":
    case "eventually":
    case "never":
      return temporalChecker(property, state, startsAt);
    case "invariants": {
      const checks = new Checks(null, simulation.registry.machineCheck, property.only);
      const applies = invariantsOf(spec.config).some((rule) => rule === (property.only ?? rule));
      return {
        add: (traced) => checks.add(traced),
        // Stop at the first violation, unless the scenario expects or tolerates one.
        onStateChange: () => checks.violation !== null && property.expect === undefined,
        result: () => checks.violation ?? (applies ? "holds" : "undecided"),
      };
    }
    case "history":
      return historyChecker();
    case "recovery":
      return new RecoveryChecker(state, startsAt + property.from, property.within);
    case "no-anomaly":
      return new AnomalyChecker(property.anomaly, state);
    case "no-exception":
      return exceptionChecker();
    default:
      break;
  }
  // The remaining properties are about locks, and need the history that a lab's observer collects.
  const lab = present(observer ?? undefined, `a lock lab for the property "${property.is}"`);
  switch (property.is) {
    case "progress":
      return new ProgressChecker(injector, property.within);
    case "count":
      return counterChecker(() => lab.history(simulation.now), present(spec.config.lab, "the lab"));
    case "outcome":
      return {
        result(at) {
          const mismatch = checkExpectation(property.expectation, lab.history(at), startsAt, lab.facts);
          return mismatch === null ? "holds" : { rule: property.expectation.type, at, figures: { mismatch } };
        },
      };
    default:
      return { result: (end) => checkLock(property, lab.history(end)) };
  }
}
