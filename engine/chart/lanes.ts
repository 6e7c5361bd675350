/** A chart's lanes, in the same order for every run and zoom level: clients, the shared resource, leases, servers. */
import { RESOURCE } from "../labs/config.ts";
import { clientName } from "../trace/names.ts";
import type { ProcessId } from "../sim/command.ts";
import type { ProcessSpec } from "../sim/process.ts";
import { type ChartLane, NO_LANE } from "./chart.ts";

export const LEASES = "leases";
const ORDER: readonly ChartLane["kind"][] = ["client", "resource", "leases", "server"];

export class LaneIndex {
  all: readonly ChartLane[];
  readonly #indexes: ReadonlyMap<string | null, number>;

  /** @param programs the lab's clients, or null if the run is not a lab */
  constructor(processes: readonly ProcessSpec[], programs: readonly ProcessId[] | null) {
    const leases: ChartLane = { id: LEASES, name: LEASES, kind: "leases", used: false };
    const lanes = [...processes.map((process) => laneOf(process, programs)), leases];
    this.all = ORDER.flatMap((kind) => lanes.filter((lane) => lane.kind === kind));
    this.#indexes = new Map(this.all.map(({ id }, place) => [id, place]));
  }

  of(id: string | null): number {
    return this.#indexes.get(id) ?? NO_LANE;
  }

  use(place: number, name?: string): void {
    const lane = this.all[place];
    if (lane !== undefined && (!lane.used || name !== undefined))
      this.all = this.all.with(place, { ...lane, used: true, name: name ?? lane.name });
  }
}

function laneOf({ id, kind, present }: ProcessSpec, programs: readonly ProcessId[] | null): ChartLane {
  if (programs === null && kind === "client") return { id, name: id, kind, used: false };
  if (programs?.includes(id) === true) return { id, name: clientName(id), kind: "client", used: true };
  return {
    id,
    name: id,
    kind: id === RESOURCE ? "resource" : "server",
    used: present && (kind === "member" || id === RESOURCE),
  };
}
