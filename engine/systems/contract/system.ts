/** What a system declares in its `system.ts`. Whoever stands above asks this, and names no system. */
import type { Micros } from "../../base/units.ts";
import type { AnyEvent, TraceEvent } from "../../sim/events.ts";
import type { Env, ProcessSpec } from "../../sim/process.ts";
import type { ProcessProgram } from "../../sim/program.ts";
import type { ServerView } from "../../trace/lab-view.ts";
import type { ClusterConfig, LabServers } from "./config.ts";
import type { DescribeData } from "./describe.ts";
import type { Driver, DriverConfig } from "./driver.ts";
import type { PartFolds, PartStates } from "./fold.ts";
import type { Terminal } from "./terminal.ts";

export interface System {
  /** What its processes run. */
  readonly programs: readonly ProcessProgram[];
  /** Its messages, as the stage shows them. */
  readonly describe: DescribeData;
  /** By which a story picks a message. */
  readonly callIn: (data: unknown) => CallNamed;
  /** What its panels show, folded from the trace. */
  readonly folds?: (config: ClusterConfig, saved: PartStates) => PartFolds;
}

/** One that a run can be about. */
export interface ClusterSystem extends System {
  /** All machines, also those that can be switched on later, and the clients. */
  readonly cluster: (config: ClusterConfig) => readonly ProcessSpec[];
  /** What this event does to a lease, for the space-time diagram. */
  readonly leaseIn?: (event: AnyEvent) => LeaseNews | null;
  /** The name that a client goes by from this event on, for its lane. */
  readonly nameIn?: (event: AnyEvent) => string | null;
}

/** A lease is counted anew and has so much `left`, or it is over. */
export type LeaseNews = { readonly name: string } & ({ readonly left: Micros } | { readonly expired: boolean });

/** One that locks can be kept on. */
export interface LockSystem extends System {
  /** With whatever stands beside them. */
  readonly servers: (wanted: LabServers) => readonly ProcessSpec[];
  /** Whether any server will do for a client. If not, it is given all of them, in their order. */
  readonly anyServer: boolean;
  readonly driver: (config: DriverConfig, env: Env) => Driver;
  readonly terminal: Terminal;
  /** Where no leader is elected: the role that a server takes with this event, if it takes one. */
  readonly roleIn?: (event: AnyEvent) => ServerView["role"] | null;
  /** Where there are leases. */
  readonly leases?: () => LeaseFacts;
}

export interface CallNamed {
  /** A method, a command, or the kind of a frame. */
  readonly name: string;
  /** The same in a question and its answer; null in what is neither. */
  readonly number: number | null;
}

/** What a story may expect of leases. */
export interface LeaseFacts {
  add(traced: TraceEvent): void;
  countAt(at: Micros): number;
  /** What a leader that took over gave each lease besides its TTL. */
  readonly extended: readonly Micros[];
}
