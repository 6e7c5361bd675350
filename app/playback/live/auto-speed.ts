/**
 * Time as it deserves. The engine tells beforehand what is decided next, so the way there can be laid out: slowly while the
 * last sentence is read, fast through the waiting, and slowly again for the last bit.
 */
import { type Highlight, type Micros, SECOND, TIMINGS, type WorldId } from "../../../engine/index.ts";
import { patchWorld, readWorld, type WorldState } from "../store/worlds.ts";
import type { EngineConnection } from "./connection.ts";

export interface SpeedSegment {
  readonly to: Micros;
  readonly speed: number;
  readonly bend: "slowed" | "rushed";
}

/** What follows from a highlight is seen for so many trips of a message. */
const TRIPS_AFTER = 2;
const TRIP_MIN: Micros = 1_000;
const LEAD_IN_SECONDS = 0.6;
/** Waiting goes at so many election timeouts a second, and is looked through for so many seconds at a time. */
const RUSH_TIMEOUTS = 6;
const LOOK_SECONDS = 2;

export class AutoSpeed {
  readonly #world: WorldId;
  readonly #line: EngineConnection;
  #way: readonly SpeedSegment[] = [];
  /** What is at the end of the way. */
  #next: Highlight | null = null;

  constructor(world: WorldId, line: EngineConnection) {
    this.#world = world;
    this.#line = line;
  }

  /** The run was moved or changed: what was foreseen does not hold. */
  forget(): void {
    this.#way = [];
    this.#next = null;
    if (readWorld(this.#world).bend !== null) patchWorld(this.#world, { bend: null, highlight: null });
  }

  /** The one that begins or goes on at this instant; null while the engine looks ahead. */
  segmentAt(at: Micros): SpeedSegment | null {
    const stretch = this.#way.find(({ to }) => to > at) ?? null;
    if (stretch === null && this.#line.pending === 0) void this.#lookAhead();
    if (stretch !== null && stretch.bend !== readWorld(this.#world).bend)
      patchWorld(this.#world, { bend: stretch.bend });
    return stretch;
  }

  async #lookAhead(): Promise<void> {
    const [reached, way] = [this.#next, this.#way];
    if (reached !== null) patchWorld(this.#world, { highlight: reached.note });
    const world = readWorld(this.#world);
    const until = world.view.at + Math.round(rushOf(world) * LOOK_SECONDS * SECOND);
    const next = await this.#line.call((coordinator, key) => coordinator.foresee(key, until, world.highlight));
    if (this.#way !== way) return;
    this.#next = next;
    this.#way = layOut(world, reached, next, next?.note.at ?? until);
  }
}

function rushOf({ spec }: WorldState): number {
  const { tick, electionTicks } = TIMINGS[spec.config.timing];
  return (RUSH_TIMEOUTS * electionTicks * tick) / SECOND;
}

function layOut(
  world: WorldState,
  reached: Highlight | null,
  next: Highlight | null,
  to: Micros,
): readonly SpeedSegment[] {
  const { at, network } = world.view;
  const trip = Math.max(TRIP_MIN, network.latencyMax);
  const read = reached === null ? at : Math.min(to, at + TRIPS_AFTER * trip);
  return [
    { to: read, speed: (read - at) / SECOND / (reached?.seconds ?? 1), bend: "slowed" },
    { to: next === null ? to : to - trip, speed: rushOf(world), bend: "rushed" },
    { to, speed: trip / SECOND / LEAD_IN_SECONDS, bend: "slowed" },
  ];
}
