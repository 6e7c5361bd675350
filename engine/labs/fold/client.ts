/** Tracks one lab client's view (threads, variables, liveness) from its trace events. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { LabClientView, Setback, ThreadView } from "../../trace/lab-view.ts";
import type { LabEvent } from "../events.ts";
import { isBlocked } from "../threads.ts";

/** `now` is mutated by each event. `shown` caches an immutable copy, and is null if `now` has changed since. */
export interface TrackedClient {
  readonly id: ProcessId;
  readonly now: { -readonly [Key in keyof LabClientView]: LabClientView[Key] } & {
    threads: ThreadView[];
    variables: LabClientView["variables"][number][];
  };
  shown: LabClientView | null;
}

/** @returns whether the event changed the client */
export function applyClientEvent({ id, now }: TrackedClient, traced: TraceEvent): boolean {
  const { at, event } = traced;
  switch (event.type) {
    case "program-step":
      upsert(now.threads, threadAfter(now.threads, event, traced));
      if (event.waits === "answer") now.shownState &&= "acquiring";
      return true;
    case "program-knows":
      if (event.value === null) now.variables = now.variables.filter((fact) => fact.name !== event.name);
      else upsert(now.variables, { name: event.name, value: event.value });
      return true;
    case "program-state":
      if (isOnItsWay(event.state) && (!isOnItsWay(now.state) || now.askedAt === undefined)) {
        endAttempt(now);
        now.askedAt = at;
      }
      if (event.state === "gave-up") now.setback = setbackOf(now, at);
      if (event.state !== "not-started") delete now.shownState;
      else if (now.state !== "not-started") now.shownState = now.state;
      now.state = event.state;
      return true;
    case "program-failed":
      now.error = event.error;
      return true;
    case "lock-identity":
      now.identity = event.identity;
      if (event.identity !== null) delete now.loss;
      return true;
    case "own-deadline":
      now.deadline = event.endsIn === null ? null : at + event.endsIn;
      return true;
    case "notified":
      if (!event.local) now.notifications += 1;
      return !event.local;
    case "held-back":
      now.held = event.on;
      return true;
    case "crashed":
    case "panicked":
      now.liveness = event.type;
      now.threads = [];
      if (event.type === "panicked") now.error = event.message;
      return true;
    case "booted":
      Object.assign(now, newClient(id, now.program), { notifications: now.notifications });
      delete now.listed;
      endAttempt(now);
      delete now.askedAt;
      delete now.shownState;
      return true;
    case "paused":
    case "resumed":
      now.liveness = event.type === "paused" ? "paused" : "running";
      return true;
    default:
      return false;
  }
}

const isAsking = (state: LabClientView["state"]): boolean => state === "acquiring" || state === "waiting";

/** Some programs get their lease before they report that they are acquiring. */
const isOnItsWay = (state: LabClientView["state"]): boolean => state === "not-started" || isAsking(state);

function endAttempt(now: TrackedClient["now"]): void {
  delete now.setback;
  delete now.loss;
}

function setbackOf({ state, deadline, loss }: LabClientView, at: Micros): Setback {
  return {
    at,
    wasWorking: state === "working" || state === "releasing",
    wasLate: deadline !== null && deadline <= at,
    ...(loss && { ending: loss.ending }),
  };
}

/** A thread also emits its step when it blocks, and when it is held back or released. Neither is a move. */
function threadAfter(
  threads: readonly ThreadView[],
  { thread: name, step, waits, via }: Extract<LabEvent, { type: "program-step" }>,
  { at, id }: TraceEvent,
): ThreadView {
  const before = threads.find((thread) => thread.name === name);
  if (before?.step === step && via === undefined && (isBlocked({ waits }) || !isBlocked(before)))
    return { ...before, since: at, waits };
  return { name, step, previous: before?.step ?? null, arrival: id, since: at, waits, ...(via && { via }) };
}

/** Whether any running client is acquiring or waiting for the lock. */
export function isWanted(clients: ReadonlyMap<ProcessId, TrackedClient>): boolean {
  for (const { now } of clients.values()) if (now.liveness === "running" && isAsking(now.state)) return true;
  return false;
}

export function clientFrom(view: LabClientView): TrackedClient {
  return { id: view.id, now: { ...view, threads: [...view.threads], variables: [...view.variables] }, shown: view };
}

export function clientViewOf(client: TrackedClient): LabClientView {
  const { now } = client;
  client.shown ??= { ...now, threads: [...now.threads], variables: [...now.variables] };
  return client.shown;
}

export function newClient(id: ProcessId, program: string): LabClientView {
  return {
    id,
    liveness: "running",
    program,
    threads: [],
    state: "not-started",
    variables: [],
    believes: false,
    standing: "none",
    token: null,
    identity: null,
    deadline: null,
    held: false,
    error: null,
    notifications: 0,
  };
}

/** Replaces the item with the same name, or appends it. */
function upsert<Item extends { readonly name: string }>(items: Item[], item: Item): void {
  const at = items.findIndex(({ name }) => name === item.name);
  if (at < 0) items.push(item);
  else items[at] = item;
}
