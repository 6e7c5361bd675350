/**
 * Safety of a lock. Ownership, overlaps and lost updates are defined once, in the lab's fold, which the page also shows.
 * These checks read that fold's complete history.
 */
import type { Hold, LabView } from "../../trace/lab-view.ts";
import type { LockProperty, PropertyViolation } from "../scenario.ts";
import type { Checker, CheckResult } from "./checker.ts";

export function checkLock(property: LockProperty, history: LabView): CheckResult {
  const [first] = violations(property, history);
  return first === undefined ? "holds" : { rule: property.is, ...first };
}

function violations(
  property: LockProperty,
  { overlaps, believed, held, resource }: LabView,
): Omit<PropertyViolation, "rule">[] {
  switch (property.is) {
    case "exclusion":
      return overlaps.map(({ from, event, first, second, why }) => ({
        at: from,
        event,
        process: second,
        figures: { other: first, why },
      }));
    case "fairness":
      return believed.filter(({ outOfTurn }) => outOfTurn).map(startOf);
    case "lost-update":
      return (resource?.writes ?? []).flatMap(({ fate, at, event, client, token }) => {
        const tenure = believed.findLast((hold) => hold.client === client && hold.from <= at);
        const counts = fate === "stale" && (property.staleOnly !== true || tenure?.grantedAt !== undefined);
        return counts ? [{ at, event, process: client, figures: { token } }] : [];
      });
    case "token-order": {
      const owners = believed
        .filter(({ grantedAt }) => grantedAt !== undefined)
        .sort((a, b) => (a.grantedAt ?? 0) - (b.grantedAt ?? 0));
      return owners.flatMap((owner, i) => {
        const previous = owners[i - 1];
        if (previous === undefined || previous.grantedAt === owner.grantedAt) return [];
        if (owner.token !== null && Number(owner.token) > Number(previous.token)) return [];
        const at = Math.max(owner.from, previous.from);
        return [{ ...startOf(owner), at, figures: { token: owner.token, previous: previous.token } }];
      });
    }
    case "safe-release":
      return held.flatMap(({ client, from, to, ending }) => {
        if (ending !== "deleted" || to === null) return [];
        const isInUse = believed.some(
          (belief) => belief.client === client && belief.grantedAt === from && (belief.to === null || belief.to > to),
        );
        return isInUse ? [{ at: to, process: client }] : [];
      });
  }
}

function startOf({ from, event, client }: Hold): Omit<PropertyViolation, "rule"> {
  return { at: from, event, process: client };
}

/** The simulator catches exceptions and runs on, so they have to be reported from the trace. */
export function exceptionChecker(): Checker {
  let result: CheckResult = "holds";
  let injectedPanic = -1;
  return {
    add({ id, cause, at, process, event }) {
      if (event.type === "command" && event.command.type === "panic") injectedPanic = id;
      const error = event.type === "program-failed" ? event.error : event.type === "panicked" ? event.message : null;
      if (error !== null && cause !== injectedPanic && result === "holds")
        result = { rule: "no-exception", at, event: id, process, figures: { error } };
    },
    result: () => result,
  };
}
