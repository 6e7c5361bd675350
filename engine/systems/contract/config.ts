/** The configuration that a run passes to a system, and the metadata that a system declares. */
import { type Micros, MS } from "../../base/units.ts";
import type { InvariantName } from "../../invariants/violation.ts";
import type { TimerRule } from "../../raft/timer-rule.ts";
import type { DiskQuality, LinkQuality, ProcessId } from "../../bus/command.ts";
import type { Timing } from "../../trace/timing.ts";
import type { OptionSpecs, OptionValues } from "./options.ts";
import type { FreeTimers } from "./timers.ts";
import type { Topology } from "./topology.ts";

export type { Timing };

/**
 * `paper` follows the Raft paper, §9.3. `wide` is common in articles and RaftScope-like pages. `etcd` is etcd's
 * default.
 */
export type TimingProfile = "paper" | "wide" | "etcd";

export const TIMINGS: Readonly<Record<TimingProfile, Timing>> = {
  paper: { tick: 1 * MS, electionTicks: 150, electionSpreadTicks: 150, heartbeatTicks: 50 },
  wide: { tick: 1 * MS, electionTicks: 100, electionSpreadTicks: 400, heartbeatTicks: 40 },
  etcd: { tick: 100 * MS, electionTicks: 10, electionSpreadTicks: 10, heartbeatTicks: 1 },
};

/** A system with options adds a field under its own name, by module augmentation in its `about.ts`. */
export interface ClusterConfig {
  /** 1 to `MEMBERS_MAX`. Their ids are n1, n2, … */
  readonly members: number;
  readonly timing: TimingProfile;
  /** Replaces parts of the profile, in its ticks. */
  readonly customTiming?: Pick<Timing, "electionSpreadTicks" | "heartbeatTicks">;
  /** Replaces the profile. A lab has them in its `setup`. */
  readonly timers?: FreeTimers;
  /** For etcd: the members' names and sites. A lab has them in its `setup`. */
  readonly topology?: Topology;
  /** Default: etcd's. */
  readonly timerRule?: TimerRule;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly network: LinkQuality;
  readonly disk: DiskQuality;
  /** 0 to 3. Their ids are c1, c2, … */
  readonly clients: number;
  /** The number of applied entries between snapshots. Default: 1,000. */
  readonly snapshotEntries?: number;
  /** For the replicated register: the term of each entry on each member's disk at the start. See `initial-logs.ts`. */
  readonly initialLogs?: readonly (readonly number[])[];
}

/** etcd ticks once a heartbeat interval. */
function timingOfTimers({ heartbeatMs, electionMs }: FreeTimers): Timing {
  const electionTicks = Math.floor(electionMs / heartbeatMs);
  return { tick: heartbeatMs * MS, electionTicks, electionSpreadTicks: electionTicks, heartbeatTicks: 1 };
}

export function timingOf(config: Pick<ClusterConfig, "timing" | "customTiming" | "timers">): Timing {
  return config.timers ? timingOfTimers(config.timers) : { ...TIMINGS[config.timing], ...config.customTiming };
}

/** The settings of a lab's servers. A system adds its own fields, by module augmentation in its `about.ts`. */
export interface LabSetup {
  /** One of the system's releases. Default: the variant's release, or else the newest. */
  readonly release?: string;
  /** Values for the server options that the system declares in its `about.ts`. */
  readonly options?: OptionValues;
  /** For servers that run Raft. Default: etcd's defaults. */
  readonly timers?: FreeTimers;
  /** These three are for servers that can be described. Default: no names or sites, 5 ms within a site, and PreVote. */
  readonly topology?: Topology;
  readonly latency?: Micros;
  readonly preVote?: boolean;
}

/** The servers that a lab asks for. */
export interface LabServers {
  readonly cluster: ClusterConfig;
  readonly release: string;
  readonly setup: LabSetup;
  /** True if the servers do not replicate each other. */
  readonly independent: boolean;
  /** `initStatements` initialize the servers. `locks` are the lock names that the clients use. */
  readonly initStatements: readonly string[];
  readonly locks: readonly string[];
}

/** A system's metadata, for forms and links. It is plain data and imports no runtime code. */
export interface SystemInfo {
  readonly name: string;
  /** The newest first. */
  readonly releases: readonly [string, ...string[]];
  /** The release that each value of the older `setup.compat` selects. */
  readonly compatReleases?: Readonly<Record<string, string>>;
  /** The `LabSetup` fields that the form shows as switches. */
  readonly switches: readonly (keyof LabSetup)[];
  readonly options?: OptionSpecs;
  readonly console?: LabConsole;
  /** Set if its servers run Raft. `unchecked` lists the invariants that its trace cannot violate. */
  readonly raft?: { readonly unchecked: readonly InvariantName[] };
  /** Set if a user can describe its cluster: names, sites, latency, PreVote and a steady writer beside the lock. */
  readonly isDescribable?: true;
  /** Set if the first server is a primary that the others replicate, and may therefore lag behind. */
  readonly hasPrimary?: true;
  /** The part of the view from which the whole stack is drawn, and whether that suits a lock that does not say so. */
  readonly picture?: { readonly part: string; readonly suitsAnyLock: boolean };
}

/**
 * A lab's interactive terminals. They accept `console` commands and emit `terminal-printed` events. The UI strings are
 * under `lab.console.<name>`.
 */
export interface LabConsole {
  readonly name: string;
  readonly prompt: string;
  readonly terminals: readonly ProcessId[];
  readonly examples: readonly string[];
}
