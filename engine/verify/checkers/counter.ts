/** Checks that a shared counter contains each acknowledged increment exactly once. */
import { namesOf } from "../../labs/catalog.ts";
import { type LabConfig, paramsOf } from "../../labs/config.ts";
import type { LabView } from "../../trace/lab-view.ts";
import type { Checker } from "./checker.ts";

/** A program reports each completed increment in the lock's `increments` variable. If none does, only finished programs count. */
export function counterChecker(history: () => LabView, lab: LabConfig): Checker {
  const { increments } = namesOf(lab.system).variables;
  let added = 0;
  /** Programs that started and did not finish, crashed ones included. Each may have one increment in flight. */
  let unfinished = 0;
  return {
    add({ event }) {
      if (event.type === "program-state")
        unfinished += Number(event.state === "acquiring") - Number(event.state === "done");
      if (event.type === "program-knows" && event.name === increments) added += 1;
    },
    result(at) {
      const { row, clients } = history();
      const roundsIn = (states: readonly string[]): number =>
        clients.reduce((sum, { state }, i) => sum + (states.includes(state) ? paramsOf(lab, i).rounds : 0), 0);
      const [least, most] =
        added > 0 ? [added, added + unfinished] : [roundsIn(["done"]), roundsIn(["done", "acquiring"])];
      if (row === undefined || least === 0) return "undecided";
      const value = Number(row.value);
      return value >= least && value <= most ? "holds" : { rule: "count", at, figures: { value, added: least } };
    },
  };
}
