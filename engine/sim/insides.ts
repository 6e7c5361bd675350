import type { Core } from "./core.ts";
import type { Machines } from "./machines.ts";
import type { Traffic } from "./traffic.ts";

/** The parts of a world, for what acts on it: commands, and the effects of its processes. */
export interface Insides {
  readonly core: Core;
  readonly traffic: Traffic;
  readonly machines: Machines;
}
