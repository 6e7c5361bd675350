/** Finds the error messages that a run's clients receive, because people search for a case by pasting one. */
import type { AnyEvent } from "../../bus/events.ts";

/** The variables in which the lock programs show an error or a warning. */
const ERROR_VARIABLES = new Set(["error", "exception", "told"]);
/** A ZooKeeper lock gets these replies in a run without faults too. */
const ROUTINE_CODES = new Set(["OK", "NodeExists"]);

export function clientErrorOf(event: AnyEvent): string | undefined {
  if (event.type === "program-failed") return event.error;
  if (event.type === "program-knows" && ERROR_VARIABLES.has(event.name)) return event.value ?? undefined;
  if (event.type === "call-failed" || event.type === "watch-closed") return event.error?.message;
  if (event.type === "zk-reply" && !ROUTINE_CODES.has(event.err)) return event.err;
  return undefined;
}
