/** The lines that `lockstep etcd` prints during and after a run. */
import type { ExpiryEvent, LockEvent, NextWriteEvent, Report, RunEvent } from "../../bin/etcd.mjs";
import { EXPIRIES, REAL_CLIENTS } from "../story/narrator/store.ts";
import { keyFigures } from "../systems/etcd/expiries.ts";

/** The maximum number of lines for each event type that a busy client produces in bulk. */
const ROUTINE_LINES_MAX = 20;
const ROUTINE: readonly RunEvent["type"][] = ["acquired", "released", "stale-write", "lease-expired", "wrote-next"];
/** The same for each fault line, which "whenever" can fire at every call. */
const FAULT_LINES_MAX = 100;

export function eventLogger(log: (line: string) => void): (event: RunEvent) => void {
  const counts = new Map<string, number>();
  return (event) => {
    const kind = "fault" in event ? `${event.type} ${event.fault}` : event.type;
    const seen = (counts.get(kind) ?? 0) + 1;
    const max = "fault" in event ? FAULT_LINES_MAX : ROUTINE.includes(event.type) ? ROUTINE_LINES_MAX : Infinity;
    const over = seen - max;
    counts.set(kind, seen);
    if (over <= 0)
      log(`${event.time.toFixed(3)} s: ${describeEvent(event)}${over === 0 ? " (--json lists further ones)" : ""}`);
  };
}

function describeEvent(event: RunEvent): string {
  if (event.type === "warning") return `warning: ${event.message}`;
  if ("lock" in event) return describeLockEvent(event);
  if (!("fault" in event)) return describeExpiry(event);
  const targets = event.targets.length === 0 ? "" : ` (${event.targets.join(", ")})`;
  return `${event.type}: ${event.fault}${targets}`;
}

export function describeExpiry(event: ExpiryEvent | NextWriteEvent): string {
  const figures =
    event.type === "wrote-next"
      ? { key: event.key, after: event.after }
      : { ...keyFigures(event.keys), revision: event.revision };
  const { title, text } = EXPIRIES[event.type]({ name: event.client, figures });
  return `${title[0]} ${text?.[0]}`;
}

export function describeLockEvent({ type, client, lock, held, by = "", key = "" }: LockEvent): string {
  const figures = { name: client, lock, held: Number(held), by, key };
  const [sentence] = REAL_CLIENTS[`outside-${type === "stale-write" ? "write" : type}`]({ figures }).title;
  return sentence.slice(0, -".".length);
}

/**
 * Why the run tested nothing of what it was asked to, or null.
 *
 * @param isTest false for a session that only serves, with neither a command nor a fault
 */
export function whyUntested({ clients, injected, untriggered }: Report, isTest: boolean): string | null {
  if (!isTest) return null;
  if (clients.length === 0) return "no client connected";
  return injected.length === 0 && untriggered.length > 0 ? "no fault was injected" : null;
}

export function findings({ clients, untriggered, stuck, isFull, lag, violation, invariants }: Report): string[] {
  const checked = `none of the ${invariants.length} Raft invariants was violated (this checks the simulated cluster, not your program)`;
  return [
    ...untriggered.map((line) => `never triggered: ${line}`),
    ...(clients.length > 0 && untriggered.some((line) => /\bcalls\b/i.test(line))
      ? [`the clients were named ${clients.join(", ")}`]
      : []),
    ...stuck.map(({ client, lock }) => `still stuck without a lease: ${lock}, of ${client}`),
    ...(isFull ? ["the recording hit its size limit, so the run file lacks the end of the run"] : []),
    ...(lag >= 0.5 ? [`the cluster's clock fell ${lag.toFixed(1)} s behind the wall clock`] : []),
    ...(violation === null ? (clients.length === 0 ? [] : [checked]) : [`the simulated cluster failed: ${violation}`]),
  ];
}

export function count(n: number, one: string, many: string): string {
  return `${n} ${n === 1 ? one : many}`;
}

export function lastLine(report: Report, isTest: boolean): string {
  const why = whyUntested(report, isTest);
  if (why === "no client connected")
    return `this run tested nothing: ${why} (does the command read ETCD_ENDPOINTS, and was its result cached?)`;
  if (why !== null) return `this run tested nothing: ${why}`;
  const { injected, untriggered, lost, staleWrites, stuck } = report;
  return [
    `${count(injected.length, "fault", "faults")} injected`,
    ...(untriggered.length > 0 ? [`${untriggered.length} never triggered`] : []),
    `${count(lost.filter(({ held }) => held).length, "lock", "locks")} lost`,
    ...(stuck.length > 0 ? [`${stuck.length} stuck`] : []),
    ...(staleWrites.length > 0 ? [`${count(staleWrites.length, "write", "writes")} after a loss`] : []),
  ].join(", ");
}
