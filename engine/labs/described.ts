/** What a lab needs to know about a cluster that its user has described. */
import { type Micros, MS, SECOND } from "../base/units.ts";
import { SYSTEM_INFO } from "../systems/all/about.ts";
import { type LabSetup, type SystemInfo, timingOf } from "../systems/contract/config.ts";
import { backingSystemOf } from "./catalog.ts";
import { type LabConfig, WARM_UP } from "./config.ts";

/** Everything that a user says about a cluster. `latency` is the one-way latency within a site. */
export type ClusterDescription = Required<Pick<LabSetup, "topology" | "latency" | "timers" | "preVote" | "writer">>;

export function isDescribable({ system }: LabConfig): boolean {
  const about: SystemInfo = SYSTEM_INFO[backingSystemOf(system)];
  return about.isDescribable === true;
}

const WARM_UP_MAX: Micros = 60 * SECOND;
/** A member waits up to two election timeouts, and the vote may split once. */
const TIMEOUTS = 4;
/** Each of the two attempts has a round trip for PreVote and one for the vote. The leader's first entry has another. */
const ONE_WAY_TRIPS = 10;

/** The time that a lab's servers get to elect their first leader, in whole seconds. */
export function warmUpFor(setup: LabSetup | undefined): Micros {
  if (setup?.topology === undefined) return WARM_UP;
  const { tick, electionTicks } = timingOf({ ...setup, timing: "etcd" });
  const latency = Math.max(setup.latency ?? 0, ...setup.topology.sites.flatMap(({ latencies }) => latencies));
  const needed = TIMEOUTS * tick * electionTicks + ONE_WAY_TRIPS * latency;
  return Math.min(WARM_UP_MAX, Math.max(WARM_UP, Math.ceil(needed / SECOND) * SECOND));
}

/** The longest election timeout for which the warm-up suffices. It is 0 if the latency alone takes too long. */
export function electionMsMaxInLab(latency: Micros): number {
  return Math.max(0, Math.floor((WARM_UP_MAX - ONE_WAY_TRIPS * latency) / TIMEOUTS / MS));
}
