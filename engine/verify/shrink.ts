/** Reduces a failing scenario to the faults and the time that its failure needs. */
import { SECOND } from "../base/units.ts";
import type { Fault } from "./fault.ts";
import { minimize } from "./minimize.ts";
import { run, type RunOptions } from "./run.ts";
import type { PropertyViolation, Scenario } from "./scenario.ts";

/**
 * Returns a scenario that still violates `rule`, from which no single fault can be removed, and which ends soon after the
 * violation.
 *
 * @throws RangeError if the scenario does not violate the rule
 */
export function shrink(scenario: Scenario, rule: string, options: Pick<RunOptions, "registry"> = {}): Scenario {
  const { verdicts, failures } = run(scenario, options);
  const verdict = [...failures, ...verdicts].find(({ violation }) => violation?.rule === rule);
  if (verdict === undefined) throw new RangeError(`The scenario does not violate "${rule}", so it cannot be shrunk.`);
  const violationIn = (changes: Partial<Scenario>): PropertyViolation | null => {
    const violation = run({ ...scenario, ...changes }, options).verdicts[verdicts.indexOf(verdict)]?.violation;
    return violation?.rule === rule ? violation : null;
  };
  const faults = minimize(scenario.faults, (fewer) => violationIn({ faults: fewer }) !== null, withoutRange);
  const at = (violationIn({ faults })?.at ?? 0) - (scenario.startsAt ?? 0);
  const endsAt = Math.min(scenario.endsAt, Math.ceil(at / SECOND) * SECOND);
  return violationIn({ faults, endsAt }) === null ? { ...scenario, faults } : { ...scenario, faults, endsAt };
}

/** Also removes faults with a `previous` trigger on a removed fault, which would otherwise follow a different one. */
function withoutRange(faults: readonly Fault[], from: number, to: number): Fault[] {
  let isRemoved = false;
  return faults.filter(({ trigger, pinned }, i) => {
    isRemoved = !pinned && ((from <= i && i < to) || (isRemoved && trigger.on === "previous"));
    return !isRemoved;
  });
}
