/** Describes a failed run in a few sentences. Each states a fact that the cluster saw, and none guesses at the code. */
import type { Call, RunEvent } from "../../../bin/etcd.mjs";
import { certainLock, type TracedCall } from "./evidence/calls.ts";
import type { Evidence } from "./evidence/types.ts";
import type { PlannedRun } from "./planned-runs.ts";
import { endSentences } from "./end-sentences.ts";
import { factMoments, type Moment } from "./fact-sentences.ts";
import type { TestResult } from "./test-process.ts";

const LOCK_STATES = { holds: " while it held the lock", waits: " while it waited", lost: " after it lost the lock" };

export interface Narrative {
  /** The fault, and then the events that followed it. */
  readonly moments: readonly Moment[];
  /** How the command ended, who still waited for what, and what the account cannot tell. */
  readonly ending: readonly string[];
}

interface Observed extends Pick<TestResult, "exitCode" | "limit"> {
  /** The call that triggered the fault. */
  readonly faulted: Call | undefined;
  readonly report: { readonly events: readonly RunEvent[] };
}

type Caller = Pick<Call, "client" | "method" | "key" | "lock" | "time"> & Partial<TracedCall>;

/** @param usualHold the longest hold of the clean run, in seconds */
export function narrativeOf(planned: PlannedRun, trial: Observed, evidence: Evidence, usualHold = 0): Narrative {
  const { faulted = planned.site.first, report } = trial;
  const call: Caller =
    evidence.log.find(
      ({ time, connection, method }) =>
        time === faulted.time && connection === faulted.connection && method === faulted.method,
    ) ?? faulted;
  const [injected] = report.events.flatMap((event) => (event.type === "injected" ? event : []));
  const [began, ended] = [injected?.time ?? call.time, report.events.find(({ type }) => type === "ended")?.time];
  const [worker, targets] = [call.worker ?? call.client, injected?.targets.join(" and ") ?? ""];
  const lasted = ended === undefined ? null : planned.until === undefined ? planned.seconds : ended - began;
  const recovery = recoverySentence(planned, call, targets);
  const isHang = trial.exitCode === null;
  const fault = { began, ended: ended ?? Infinity, worker, paused: planned.kind === "pause" ? call.client : null };
  const moments = [
    { time: began, sentence: faultSentence(planned, call, targets, lasted) + effectSentence(planned, call) },
    ...(planned.kind === "lost-reply" ? retryOf(call, evidence) : []),
    ...factMoments(evidence, fault, isHang),
    // Last, because an event in the same instant may be what ended the fault.
    ...(ended === undefined || recovery === null ? [] : [{ time: ended, sentence: recovery }]),
  ];
  return {
    moments: moments.sort((a, b) => a.time - b.time),
    ending: [`The command ${endingOf(trial)}.`, ...endSentences(evidence, isHang, usualHold)],
  };
}

export function endingOf({ exitCode, limit }: Pick<TestResult, "exitCode" | "limit">): string {
  return exitCode === null ? `did not finish within ${Number(limit.toFixed(3))} s` : `exited with code ${exitCode}`;
}

export function callText({ method, key }: Pick<Call, "method" | "key">): string {
  // A client with a namespace asks for all keys from its prefix and a zero byte.
  return key === null ? method : `${method} on ${key.replace(/\\x00$/, "*").replace(/\p{C}/gu, "?")}`;
}

/** @param lasted null if the fault had not ended when the command did */
function faultSentence({ kind, afterMs }: PlannedRun, call: Caller, targets: string, lasted: number | null): string {
  const { client, worker = client, workers } = call;
  const lock = certainLock(call);
  const state = lock === null ? "" : LOCK_STATES[lock];
  const called =
    afterMs === undefined
      ? `${worker} called ${callText(call)}${state}`
      : `${worker} was working, ${afterMs} ms after its ${callText(call)}`;
  const time =
    lasted === null ? "until the end" : `${kind.startsWith("delayed") ? "by" : "for"} ${Number(lasted.toFixed(1))} s`;
  switch (kind) {
    case "pause":
      return `${called}, and ${workers === undefined ? "was paused" : "its process was paused, with all its workers,"} ${time}.`;
    case "delayed-request":
      return `${called}, and the request was delayed ${time}.`;
    case "delayed-reply":
      return `${called}, and the reply was delayed ${time}.`;
    case "isolated-connection":
      return `${called}, and its connection was then isolated ${time}.`;
    case "isolated-lease":
      return `${called}, and its reply and its lease's renewals were then held back ${time}.`;
    case "lost-reply":
      return `${called}, and the reply was dropped.`;
    case "leader-crash":
      return `${called}, and the leader ${targets} was down ${time}.`;
    case "crash":
      return `${called}, and ${workers === undefined ? "" : "its process "}was killed.`;
    case "lease-expiry":
      return `${called}, and ${workers === undefined ? "its lease was" : "its process's leases were"} forced to expire.`;
  }
}

/** A client cannot see the effect of a call whose reply is missing, and the reader must. */
function effectSentence({ kind, afterMs }: PlannedRun, { effect }: Caller): string {
  const lacksReply =
    ["lost-reply", "delayed-reply", "isolated-connection", "isolated-lease"].includes(kind) && afterMs === undefined;
  if (!lacksReply || effect === undefined) return "";
  const lease = effect.ttl === null ? "" : ` on a lease of ${effect.ttl} s`;
  return ` The request had taken effect: it ${effect.isDelete ? "deleted" : "put"} ${effect.key}${lease}.`;
}

/** The same call is a retry only if it is certain to be the same worker's. */
function retryOf(call: Caller, { log }: Evidence): Moment[] {
  const isOwn = ({ worker }: TracedCall): boolean =>
    worker === call.worker && (call.workers === undefined || worker !== call.client);
  const retry = log.find(
    (other) => other.time > call.time && other.method === call.method && other.key === call.key && isOwn(other),
  );
  if (retry === undefined) return [];
  const result = call.effect === undefined ? "" : retry.effect ? ", which took effect too" : ", which changed nothing";
  return [{ time: retry.time, sentence: `${retry.worker} called ${callText(retry)} again${result}.` }];
}

function recoverySentence(
  { kind }: PlannedRun,
  { client, worker = client, method }: Caller,
  targets: string,
): string | null {
  const sentences: Partial<Record<PlannedRun["kind"], string>> = {
    pause: `${client} resumed.`,
    "delayed-request": `The delayed ${method} of ${worker} reached etcd.`,
    "delayed-reply": `The delayed reply reached ${worker}.`,
    "isolated-connection": `${worker} reached etcd again.`,
    "isolated-lease": `The reply reached ${worker}.`,
    "leader-crash": `${targets} restarted.`,
  };
  return sentences[kind] ?? null;
}
