/** Finds the reason why a user's program cannot be judged, from short runs without faults (see `own-runs.ts`). */
import { MS, SECOND } from "../../../base/units.ts";
import type { LabConfig } from "../../../labs/config.ts";
import {
  ADDRESS,
  ERROR_REPLY,
  lineOfStep,
  OWN_CLIENTS_MAX,
  SEMAPHORE,
  UNSET,
  type Untested,
} from "../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { LONE_RUN_MAX, type OwnRun, ROUNDS_MAX, runCrowd, timeToEnter, valuesIn } from "./runs.ts";

const LOGS_MAX = 5;
export const NEVER_ENTERS =
  "The program never calls critical() from lockstep/lab, so nothing shows who holds the lock.";

/** The steps that access the protected resource, such as "12 read" and "14 write". */
const RESOURCE_STEP = / (read|write)$/;

const isServerRequest = ({ event }: TraceEvent): boolean =>
  event.type === "program-step" && event.waits === "answer" && !RESOURCE_STEP.test(event.step ?? "");

/** "12 REDIS_URL" becomes "REDIS_URL". */
const withoutLine = (value: string): string => value.replace(/^\d+ /, "");

const NO_SERVER: Untested = { untested: "The program contacts no server, so there is no lock to test.", line: 0 };

/** @param runs the runs of a client without a rival */
export function problemIn(registry: SystemRegistry, lab: LabConfig, runs: readonly OwnRun[]): Untested | undefined {
  const problem = runs.map(loneProblemIn).find((one) => one !== undefined);
  const events = runs.flatMap((run) => run.events);
  if (events.some(isServerRequest)) return problem ?? semaphoreIn(registry, lab, runs);
  if (runs.some(({ failure }) => failure?.isRefusal)) return problem;
  const unset = valuesIn(events, UNSET);
  if (unset.length > 0) return withUnsetVariables(problem ?? NO_SERVER, unset);
  // A program that connects and then takes no lock is judged, and fails.
  const hasConnected = valuesIn(events, ADDRESS).length > 0;
  return hasConnected ? problem : (problem ?? NO_SERVER);
}

/** A program may skip its lock because an environment variable is unset, so the message names those that it read. */
function withUnsetVariables({ untested, line }: Untested, unset: readonly string[]): Untested {
  const sentence = untested.endsWith(".") ? untested : `${untested}.`;
  const names = [...new Set(unset.map(withoutLine))];
  return {
    untested: `${sentence} It read environment variables that are unset here: ${names.join(", ")}. Set them at the top of the program, as in process.env.${names[0]} = "…";`,
    line: line || (lineOfStep(unset[0] ?? "") ?? 0),
  };
}

/** A client without a rival must enter its critical section, and then return. */
function loneProblemIn({ failure, hasEnded, history: { believed }, events }: OwnRun): Untested | undefined {
  const hasEntered = believed.length > 0;
  const errorReply = hasEntered || failure?.isRefusal ? undefined : errorReplyIn(events, failure?.error);
  if (errorReply !== undefined) return errorReply;
  if (failure !== undefined) return { untested: failure.error, line: failure.line ?? 0 };
  if (!hasEntered && hasEnded) return { untested: NEVER_ENTERS, line: 0 };
  const lastStep = events.map(({ event }) => (event.type === "program-step" ? event.step : null)).findLast(Boolean);
  const line = lineOfStep(lastStep ?? "") ?? 0;
  const within = `within ${LONE_RUN_MAX / SECOND} s, although it has no rival`;
  if (!hasEntered) return { untested: `The client does not call critical() ${within}.`, line };
  if (believed.length > ROUNDS_MAX)
    return { untested: `The client must return after at most ${ROUNDS_MAX} critical sections.`, line };
  // A client that has finished its sections early and never returns can still be judged.
  const hasLeftEarly = (believed.at(-1)?.to ?? Infinity) < LONE_RUN_MAX / 2;
  return hasEnded || hasLeftEarly ? undefined : { untested: `The client does not return ${within}.`, line };
}

/** Reports the server's first error reply, unless the program's exception already quotes it. */
function errorReplyIn(events: readonly TraceEvent[], thrown?: string): Untested | undefined {
  const reply = valuesIn(events, ERROR_REPLY)[0];
  if (reply === undefined || thrown?.includes(withoutLine(reply))) return undefined;
  const logs = [...new Set(valuesIn(events, "console.log"))].slice(-LOGS_MAX);
  const sentences = [`The program never calls critical() after the server's error reply "${withoutLine(reply)}".`];
  if (logs.length > 0) sentences.push(`It logged "${logs.join('", "')}".`);
  if (thrown !== undefined) sentences.push(`It ended with "${thrown}".`);
  return { untested: sentences.join(" "), line: lineOfStep(reply) ?? 0 };
}

/** A semaphore admits the first few clients and refuses the rest. A program that admits them all is a broken lock. */
function semaphoreIn(registry: SystemRegistry, lab: LabConfig, runs: readonly OwnRun[]): Untested | undefined {
  const entry = Math.max(...runs.map((run) => timeToEnter(lab, run)));
  const { admitted, events } = runCrowd(registry, lab, entry + 20 * MS);
  if (admitted < 2) return undefined;
  const entries = events.filter(({ event }) => event.type === "lock-believes" && event.holds);
  const askers = new Set(events.filter(isServerRequest).map(({ process }) => process));
  // No run has enough clients to exhaust a larger semaphore, so only the library's report shows it.
  const isSemaphore =
    admitted === OWN_CLIENTS_MAX
      ? valuesIn(events, SEMAPHORE).some((value) => Number(withoutLine(value)) >= admitted)
      : entries.length === admitted && askers.size === OWN_CLIENTS_MAX;
  if (!isSemaphore) return undefined;
  return {
    untested: `The program is a semaphore: it admits ${admitted} of ${OWN_CLIENTS_MAX} clients at once. Only locks with one holder are judged, so set its limit to 1.`,
    line: 0,
  };
}
