/** What a system is told of the run that it takes part in. */
import { type Micros, MS } from "../../base/units.ts";
import type { RuleName } from "../../check/violation.ts";
import type { DiskQuality, LinkQuality, ProcessId } from "../../sim/command.ts";
import type { Options, OptionValues } from "./options.ts";

/** Timing of a Raft member. One tick is the unit in which Raft counts. */
export interface Timing {
  readonly tick: Micros;
  /** The shortest election timeout, in ticks. */
  readonly electionTicks: number;
  /** A timeout is drawn from [electionTicks, electionTicks + electionSpreadTicks). */
  readonly electionSpreadTicks: number;
  readonly heartbeatTicks: number;
}

/** `paper`: Raft §9.3; `wide`: what many articles and RaftScope-like pages use; `etcd`: its defaults. */
export type TimingProfile = "paper" | "wide" | "etcd";

export const TIMINGS: Readonly<Record<TimingProfile, Timing>> = {
  paper: { tick: 1 * MS, electionTicks: 150, electionSpreadTicks: 150, heartbeatTicks: 50 },
  wide: { tick: 1 * MS, electionTicks: 100, electionSpreadTicks: 400, heartbeatTicks: 40 },
  etcd: { tick: 100 * MS, electionTicks: 10, electionSpreadTicks: 10, heartbeatTicks: 1 },
};

/** A system with options adds a field of its name, in its `about.ts`. */
export interface ClusterConfig {
  /** 1 to `MEMBERS_MAX`. Their ids are n1, n2, … */
  readonly members: number;
  readonly timing: TimingProfile;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly network: LinkQuality;
  readonly disk: DiskQuality;
  /** 0 to 3. Their ids are c1, c2, … */
  readonly clients: number;
  /** A member takes a snapshot each time it has applied this many entries; 1,000 when left out. */
  readonly snapshotEntries?: number;
}

/** How a lab's servers are set up. A system adds its own fields, in its `about.ts`. */
export interface LabSetup {
  /** One of its system's; the newest unless said, or told by the variant. */
  readonly release?: string;
  /** Of those that its `About` declares. */
  readonly options?: OptionValues;
}

/** The servers that a lab asks for. */
export interface LabServers {
  readonly cluster: ClusterConfig;
  readonly release: string;
  readonly setup: LabSetup;
  /** They do not replicate each other. */
  readonly independent: boolean;
  /** What its lock needs to find there, and the names under which the clients lock. */
  readonly prepared: readonly string[];
  readonly locks: readonly string[];
}

/** What forms and links know of a system: plain data that imports nothing that runs. */
export interface About {
  readonly name: string;
  /** The newest first. */
  readonly releases: readonly [string, ...string[]];
  /** The release that each value of the older `setup.compat` selects. */
  readonly compatReleases?: Readonly<Record<string, string>>;
  /** Those fields of `LabSetup` that the form offers as switches. */
  readonly switches: readonly (keyof LabSetup)[];
  readonly options?: Options;
  readonly console?: LabConsole;
  /** Set if its servers run Raft. `unchecked` lists the invariants that its trace cannot violate. */
  readonly raft?: { readonly unchecked: readonly RuleName[] };
}

/** Terminals that stand beside a lab: they take `console` commands, and emit `Printed`. Its words are `lab.console.<name>`. */
export interface LabConsole {
  readonly name: string;
  readonly prompt: string;
  readonly terminals: readonly ProcessId[];
  readonly examples: readonly string[];
}
