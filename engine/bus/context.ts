import type { SimCore } from "./core.ts";
import type { Machines } from "./machines.ts";
import type { Traffic } from "./traffic.ts";

/** The simulator's components, as passed to command handlers and used to apply process effects. */
export interface SimContext {
  readonly core: SimCore;
  readonly traffic: Traffic;
  readonly machines: Machines;
}
