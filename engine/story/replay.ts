/**
 * A whole run as a story shows it: what each server and program was from instant to instant. The picture of any moment
 * is a look-up, so the timeline knows what lies ahead, and a build can ship one as JSON.
 *
 * Instants count from the story's start.
 */
import type { Micros } from "../base/units.ts";
import type { SkippedFault } from "../verify/injector.ts";
import type { State } from "../verify/state.ts";
import type { Command, ProcessId, Refusal } from "../sim/command.ts";
import type { ResourceWrite } from "../trace/lab-view.ts";
import type { Liveness } from "../trace/liveness.ts";
import type { FlightKind, LogCell, Role, WriteView } from "../trace/view.ts";
import type { LabReplay, ProgramReplay } from "./lab-replay.ts";
import type { StoreReplay } from "./store-replay.ts";
import type { Span, Track } from "./track.ts";

export * from "./track.ts";

export interface ServerSample {
  readonly liveness: Liveness;
  readonly role: Role;
  readonly term: number;
  /** Granted so far, while it asks for them. */
  readonly votes: number;
  readonly commit: number;
  /** What its state machine holds. */
  readonly value: string | null;
}

export interface ServerReplay {
  readonly id: ProcessId;
  readonly samples: Track<ServerSample>;
  /** From index 1 on. An entry that it has only in a snapshot is of term 0. */
  readonly log: Track<readonly LogCell[]>;
  /** Each time that its election timer is set: for how long; null while it has none. */
  readonly timer: readonly (readonly [setAt: Micros, span: Micros | null])[];
}

/** A message between two servers, or to or from the file. */
export interface ReplayMessage {
  readonly kind: FlightKind;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly at: Micros;
  readonly takes: Micros;
  /** It ends half way. */
  readonly lost?: true;
  /** The words of the entries that it carries. */
  readonly carries?: string;
}

/** An entry of the servers' log that changed the line for the lock. */
export interface LineEntry {
  readonly at: Micros;
  readonly index: number;
  readonly term: number;
  readonly who: ProcessId;
  readonly what: "joins" | "expires" | "leaves";
}

/** What a client asked of Raft's register. */
export interface Call extends Span {
  readonly does: "write" | "read";
  readonly member: ProcessId | null;
  /** Written, or read. */
  readonly value: string | null;
  /** From `to` on. */
  readonly outcome: WriteView["outcome"];
}

export interface RecordedAction {
  readonly at: Micros;
  readonly command: Command;
}

/** Copied from the simulation state, so that stories and scenarios share one definition of both. */
export type ClusterState = Pick<State, "leader" | "hasQuorum">;

export interface Replay {
  readonly endsAt: Micros;
  readonly servers: readonly ServerReplay[];
  readonly programs: readonly ProgramReplay[];
  /** In order of sending. */
  readonly trips: readonly ReplayMessage[];
  readonly cluster: Track<ClusterState>;
  /** Directions, as `linkKey` names them. */
  readonly cuts: Track<readonly string[]>;
  readonly fenced: Track<boolean>;
  readonly writes: readonly ResourceWrite[];
  readonly line: readonly LineEntry[];
  readonly refusals: readonly { readonly at: Micros; readonly by: ProcessId; readonly rule: string }[];
  readonly calls?: readonly Call[];
  readonly lab?: LabReplay;
  readonly store?: StoreReplay;
  /** The first rule that the run broke. */
  readonly broken?: { readonly at: Micros; readonly rule: string };
  readonly own: readonly RecordedAction[];
  /** Why the last deed that was asked for is not among them. */
  readonly refused?: Refusal;
  readonly leftOut: readonly SkippedFault[];
}
