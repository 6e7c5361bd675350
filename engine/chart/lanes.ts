/** A chart's lanes, in the same order for every run and zoom level: clients, the shared resource, leases, servers. */
import { RESOURCE } from "../labs/config.ts";
import type { ProcessId } from "../bus/command.ts";
import type { ProcessSpec } from "../bus/process.ts";
import { type ChartLane, NO_LANE } from "./chart.ts";

export const LEASES = "leases";
const ORDER: readonly ChartLane["kind"][] = ["client", "resource", "leases", "server"];

/** Names come from the account, because a real client's name changes during the run. */
type Lane = Omit<ChartLane, "name">;

export class LaneIndex {
  all: readonly Lane[];
  readonly #indexes: ReadonlyMap<string | null, number>;

  /** @param programs the lab's clients, or null if the run is not a lab */
  constructor(processes: readonly ProcessSpec[], programs: readonly ProcessId[] | null) {
    const leases: Lane = { id: LEASES, kind: "leases", used: false };
    const lanes = [...processes.map((process) => laneOf(process, programs)), leases];
    this.all = ORDER.flatMap((kind) => lanes.filter((lane) => lane.kind === kind));
    this.#indexes = new Map(this.all.map(({ id }, place) => [id, place]));
  }

  of(id: string | null): number {
    return this.#indexes.get(id) ?? NO_LANE;
  }

  use(place: number): void {
    const lane = this.all[place];
    if (lane?.used === false) this.all = this.all.with(place, { ...lane, used: true });
  }
}

function laneOf({ id, kind, present }: ProcessSpec, programs: readonly ProcessId[] | null): Lane {
  if (programs === null && kind === "client") return { id, kind, used: false };
  if (programs?.includes(id) === true) return { id, kind: "client", used: true };
  return {
    id,
    kind: id === RESOURCE ? "resource" : "server",
    used: present && (kind === "member" || id === RESOURCE),
  };
}
