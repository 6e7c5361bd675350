/**
 * A diagnosis must name the line of the user's program that caused a change on a server, but a network frame carries
 * no line. The ledger lists each client's requests with their lines, and matches the frames to them. It is built from
 * the trace alone, so no run's hash changes.
 */
import { type LabConfig, RESOURCE } from "../../../labs/config.ts";
import { FALLBACK, lineOfStep, SECOND_SECTION } from "../../../labs/own/source.ts";
import { systemOf } from "../../../labs/systems.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { clientOf } from "../../../systems/contract/oracle.ts";
import { rulesOf } from "./kinds/index.ts";
import type { Ledger, Request, Sent } from "./facts.ts";

/** A whole trace would be too large, so a run keeps only these events. */
export const isForLedger = (lab: LabConfig, traced: TraceEvent): boolean =>
  isClientActivity(traced) || rulesOf(lab).isForLedger(traced);

/** A program's step or marker, or the original of a data frame that a client sends. */
function isClientActivity({ process, event }: TraceEvent): boolean {
  if (event.type === "program-step") return true;
  if (event.type === "program-knows") return event.name === SECOND_SECTION || event.name === FALLBACK;
  if (event.type !== "sent" || event.segment?.part !== "data") return false;
  return event.copyOf === null && clientOf(event.segment.connection) === process;
}

export function ledgerOf(lab: LabConfig, events: readonly TraceEvent[]): Ledger {
  const { requests, sent } = requestsIn(lab, events);
  const [secondSection] = notedLines(events, SECOND_SECTION);
  const fallbacks = notedLines(events, FALLBACK);
  return { requests, secondSection, fallbacks, changes: [], sessions: [], ...rulesOf(lab).ledgerOf(lab, events, sent) };
}

/** The calls of `critical()` that the runtime has marked with `name`. A marker's value is a line number. */
function notedLines(events: readonly TraceEvent[], name: string): Request[] {
  return events.flatMap(({ at, process: client, event }) =>
    event.type === "program-knows" && event.name === name && client !== null
      ? { client, at, line: Number(event.value), name: "critical" }
      : [],
  );
}

/** Removes a prefix that ends in `separator`: the line in the step "12 set", or the service in the call "KV/Txn". */
const after = (separator: string, text: string): string => text.slice(text.indexOf(separator) + 1);

/** A request whose frame has not been seen yet. */
interface Unsent {
  readonly thread: string;
  readonly request: Request;
}

/** Lists the requests, and matches each frame to its client's oldest unsent request of the same name. */
function requestsIn(lab: LabConfig, events: readonly TraceEvent[]): { requests: Request[]; sent: Sent } {
  const requests: Request[] = [];
  const sent: Sent = new Map();
  let unsent: Unsent[] = [];
  for (const { at, process: client, event } of events) {
    if (client === null) continue;
    if (event.type === "program-step") {
      const { thread, step, waits } = event;
      // A thread's next step ends its earlier requests. One made at this same instant may still send its frame.
      const hasEnded = (one: Unsent): boolean =>
        one.request.client === client && one.thread === thread && one.request.at !== at;
      unsent = unsent.filter((one) => !hasEnded(one));
      if (waits !== "answer" || step === null) continue;
      const request = { client, at, line: lineOfStep(step) ?? 0, name: after(" ", step) };
      requests.push(request);
      unsent.push({ thread, request });
    } else if (event.type === "sent" && event.segment?.part === "data" && event.to !== RESOURCE) {
      const { connection, data } = event.segment;
      const { name, number } = systemOf(lab).callIn(data);
      const method = after("/", name).toUpperCase();
      const match = unsent.find(({ request }) => request.client === client && request.name.toUpperCase() === method);
      unsent = unsent.filter((one) => one !== match);
      if (!sent.has(connection)) sent.set(connection, []);
      sent.get(connection)?.push({ number, request: match?.request });
    }
  }
  return { requests, sent };
}
