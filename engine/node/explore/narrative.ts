/** Describes a failed run in a few sentences. Each states an event of the run, and none claims a cause. */
import type { Call, LockEvent, RunEvent } from "../../../bin/etcd.mjs";
import { describeLockEvent } from "../log.ts";
import type { Case } from "./cases.ts";
import type { TestResult } from "./test-process.ts";
import type { Trial } from "./trial.ts";

const LOCK_EVENTS_MAX = 5;
/** If no lock was lost, this many ordinary events show what went on during the fault. */
const ROUTINE_EVENTS_MAX = 2;
const BLOCKING_METHODS = ["Watch", "Lock", "Campaign", "Observe"];
const LOCK_STATES = { holds: " while it held the lock", waits: " while it waited", lost: " after it lost the lock" };

export interface Moment {
  /** Seconds since the first connection. */
  readonly time: number;
  readonly sentence: string;
}

export interface Narrative {
  /** The fault, and then the events that followed it. */
  readonly moments: readonly Moment[];
  /** How the command ended, and which clients were blocked if it hung. */
  readonly ending: readonly string[];
}

type Observed = Pick<Trial, "faultedCalls" | "lastCalls" | "exitCode" | "limit"> & {
  readonly report: Pick<Trial["report"], "events">;
};

export function narrativeOf(planned: Case, trial: Observed): Narrative {
  const [call = planned.site, repeat] = trial.faultedCalls;
  const [injected, ...later] = trial.report.events.slice(
    trial.report.events.findIndex(({ type }) => type === "injected"),
  );
  const targets = injected?.type === "injected" ? injected.targets.join(" and ") : "";
  const ended = later.find(({ type }) => type === "ended");
  const isPaused = ({ client, time }: LockEvent): boolean =>
    planned.kind === "pause" && client === call.client && time < (ended?.time ?? Infinity);
  const recovery = recoverySentence(planned, call, targets);

  const moments = later.flatMap((event) =>
    event === ended && recovery !== null ? [{ ...event, sentence: recovery }] : [],
  );
  const following: Moment[] = notableEvents(later).map((event) => {
    const during = event.type === "expired" && isPaused(event) ? " while it was paused" : "";
    return { time: event.time, sentence: `${describeLockEvent(event)}${during}.` };
  });
  if (planned.kind === "lost-reply" && repeat !== undefined)
    following.push({ time: repeat.time, sentence: `${call.client} called ${callText(repeat)} again.` });
  const blocked =
    trial.exitCode === null ? trial.lastCalls.filter(({ method }) => BLOCKING_METHODS.includes(method)) : [];
  return {
    moments: [
      { time: injected?.time ?? call.time, sentence: faultSentence(planned, call, targets) },
      ...moments,
      ...following,
    ]
      .map(({ time, sentence }) => ({ time, sentence }))
      .sort((a, b) => a.time - b.time),
    ending: [
      `The command ${endingOf(trial)}.`,
      ...blocked.slice(0, 3).map((last) => `${last.client}'s last call, apart from renewals, was ${callText(last)}.`),
    ],
  };
}

export function endingOf({ exitCode, limit }: Pick<TestResult, "exitCode" | "limit">): string {
  return exitCode === null ? `did not finish within ${Number(limit.toFixed(3))} s` : `exited with code ${exitCode}`;
}

export function callText({ method, key }: Pick<Call, "method" | "key">): string {
  return key === null ? method : `${method} on ${key.replace(/\p{C}/gu, "?")}`;
}

type Caller = Pick<Call, "client" | "method" | "key" | "lock">;

function faultSentence({ kind, seconds }: Case, call: Caller, targets: string): string {
  const called = `${call.client} called ${callText(call)}${call.lock === null ? "" : LOCK_STATES[call.lock]}`;
  switch (kind) {
    case "pause":
      return `${called}, and was paused for ${seconds} s.`;
    case "delayed-request":
      return `${called}, and the request was delayed by ${seconds} s.`;
    case "lost-reply":
      return `${called}, and the reply was dropped.`;
    case "leader-crash":
      return `${called}, and the leader ${targets} crashed for ${seconds} s.`;
    case "crash":
      return `${called}, and was killed.`;
    case "lease-expiry":
      return `${called}, and its lease was forced to expire.`;
  }
}

function recoverySentence({ kind }: Case, { client, method }: Caller, targets: string): string | null {
  if (kind === "pause") return `${client} resumed.`;
  if (kind === "delayed-request") return `The delay of ${client}'s ${method} ended.`;
  return kind === "leader-crash" ? `${targets} restarted.` : null;
}

/** The losses and stale writes, each loss with the acquisition that followed it. */
function notableEvents(events: readonly RunEvent[]): LockEvent[] {
  const all = events.filter((event) => "lock" in event);
  const [vacated, described] = [new Set<string>(), new Set<string>()];
  const notable = all.filter((event, i) => {
    const before = all[i - 1];
    // Deleting another client's key is a stale write too, and is described once.
    const isRepeat = event.type === "stale-write" && before?.by === event.client && before.time === event.time;
    if (event.type === "released" || isRepeat) return false;
    if (event.type === "acquired") return vacated.delete(event.lock);
    if (event.type !== "stale-write" && event.held) vacated.add(event.lock);
    const id = `${event.type} ${event.client} ${event.lock} ${event.held}`;
    return !described.has(id) && described.add(id);
  });
  return notable.length === 0 ? all.slice(0, ROUTINE_EVENTS_MAX) : notable.slice(0, LOCK_EVENTS_MAX);
}
