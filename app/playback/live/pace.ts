/**
 * Lowers the frame rate in slow motion while only timers and heartbeats move. A frame costs the browser about the same
 * however little has changed.
 */
import { type FlightKind, idleSpeedOf, isEqual, type Micros, MS, type SimulationView } from "../../../engine/index.ts";
import type { Speed } from "../../shared/speed.ts";
import { missedHeartbeat } from "../../shared/view/heartbeat.ts";

/** The highest speed at which the frame rate is lowered. */
export const SLOW = 0.1;
/** 30 frames per second on a 60 Hz screen. */
const ROUTINE_REST_MS = 28;
/** About 12 frames per second, when no message is in flight and only timers move. */
const STILL_REST_MS = 75;
/** 10 frames per second, which is how often `onSlowFrame` draws the timers. */
const TIMERS_REST_MS = 92;
/** 5 frames per second, which is how often text changes. */
const TEXT_REST_MS = 192;

const ROUTINE: ReadonlySet<FlightKind> = new Set<FlightKind>(["heartbeat", "heartbeat-ok"]);

/** The wall time to wait before requesting the next frame. */
export function frameDelay(view: Pick<SimulationView, "flights" | "members" | "at">, speed: Speed): number {
  const { flights, at } = view;
  // There is no delay at time 0, so a new visitor sees movement at once.
  if (typeof speed !== "number" || speed > SLOW || at === 0) return 0;
  let still = true;
  for (const { kind, lost, arrivesAt, heldAt } of flights.values()) {
    if (heldAt !== null || arrivesAt === null || arrivesAt <= at) continue;
    if (!ROUTINE.has(kind) || lost !== null) return 0;
    still = false;
  }
  if (!still) return ROUTINE_REST_MS;
  // Wake when the next timer fires, so that its effects are seen from the start.
  return Math.min(STILL_REST_MS, Math.max(0, (nextTimer(view) - at) / 1_000 / speed));
}

/**
 * The same for the whole stack at Auto, which may play for hours. At normal speed a message crosses within one frame,
 * so only timers and leases move. While heartbeats arrive, even the timers stay full.
 */
export function stackFrameDelay(view: Pick<SimulationView, "members" | "timing" | "at">, isSlowed: boolean): number {
  if (isSlowed) return ROUTINE_REST_MS;
  const setBefore = view.at - missedHeartbeat(view.timing);
  const isDraining = [...view.members.values()].some(({ timer }) => timer !== null && timer.setAt < setBefore);
  return isDraining ? TIMERS_REST_MS : TEXT_REST_MS;
}

function nextTimer({ members, at }: Pick<SimulationView, "members" | "at">): Micros {
  let next = Number.POSITIVE_INFINITY;
  for (const { timer } of members.values())
    if (timer !== null && timer.firesAt > at) next = Math.min(next, timer.firesAt);
  return next;
}

/** Text that depends on the time, such as a lease's remaining seconds, may be this much out of date. */
const IDLE_MAX: Micros = 90 * MS;

/** Whether two views are close in time, and differ only in their timers and heartbeats. */
export function isIdleBetween(before: SimulationView, after: SimulationView): boolean {
  const isSame = (name: keyof SimulationView): boolean => {
    if (name === "at") return before.at <= after.at && after.at - before.at < IDLE_MAX * idleSpeedOf(after);
    if (name === "flights" && before.flights !== after.flights)
      return [...before.flights.values(), ...after.flights.values()].every(({ kind }) => ROUTINE.has(kind));
    if (name === "members") return isEqual(withoutTimers(before), withoutTimers(after));
    return name === "n" || before[name] === after[name];
  };
  return (Object.keys(after) as (keyof SimulationView)[]).every(isSame);
}

function withoutTimers({ members }: SimulationView): object[] {
  return Array.from(members.values(), (member) => ({ ...member, timer: null }));
}
