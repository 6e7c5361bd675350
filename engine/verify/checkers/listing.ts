/** Liveness of a service registry: once all faults have healed, a running service is not missing from it for long. */
import { type Micros, MS } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { LabView } from "../../trace/lab-view.ts";
import type { Injector } from "../injector.ts";
import type { Checker, CheckResult } from "./checker.ts";

/** Building the view after every round would cost more than the run. */
const SAMPLE_EVERY: Micros = 250 * MS;

export function listingChecker(view: () => LabView, injector: Injector, within: Micros): Checker {
  let result: CheckResult = "holds";
  let missingSince = new Map<ProcessId, Micros>();
  let sample = -1;
  return {
    onStateChange(now) {
      if (result !== "holds" || Math.floor(now / SAMPLE_EVERY) === sample) return false;
      sample = Math.floor(now / SAMPLE_EVERY);
      const { clients, queue } = view();
      const missing = clients.filter(
        ({ state, liveness, identity }) =>
          state === "working" &&
          liveness === "running" &&
          identity !== null &&
          !queue.some((entry) => entry.identity === identity),
      );
      missingSince = new Map(missing.map(({ id }) => [id, missingSince.get(id) ?? now]));
      const { healedAt } = injector;
      for (const [process, since] of missingSince)
        if (healedAt !== null && now > Math.max(since, healedAt) + within)
          result = { rule: "listing", at: now, process };
      return false;
    },
    result: () => result,
  };
}
