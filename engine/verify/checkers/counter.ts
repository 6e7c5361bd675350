/** Checks that a shared counter contains each acknowledged increment exactly once. */
import type { LabView } from "../../trace/lab-view.ts";
import type { Checker } from "./checker.ts";

/** Programs report each completed increment under the name `added`. */
export function counterChecker(history: () => LabView): Checker {
  let added = 0;
  /** Programs that started and did not finish, crashed ones included. Each may have one increment in flight. */
  let unfinished = 0;
  return {
    add({ event }) {
      if (event.type === "program-state")
        unfinished += Number(event.state === "acquiring") - Number(event.state === "done");
      if (event.type === "program-knows" && event.name === "added") added += 1;
    },
    result(at) {
      const { row } = history();
      if (row === undefined || added === 0) return "undecided";
      const value = Number(row.value);
      return value >= added && value <= added + unfinished ? "holds" : { rule: "count", at, figures: { value, added } };
    },
  };
}
