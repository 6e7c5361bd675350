/** The trace events that the simulator itself emits, and `TraceEvent`, the envelope around every event. */
import type { Micros } from "../base/units.ts";
import type { Command, DiskQuality, LinkEnds, LinkQuality, MessageId, ProcessId, RaftSettings } from "./command.ts";

/** Built from the client's id, its incarnation and a counter. */
export type ConnectionId = string;

/** A TCP segment. Processes see only `data`; the other kinds are control segments. */
export type TcpSegment = { readonly connection: ConnectionId; readonly seq: number } & SegmentPart;
export type SegmentPart =
  | { readonly part: "open" | "accept" | "refuse" | "close" | "reset" | "keep-alive" | "ack" }
  | { readonly part: "data"; readonly data: unknown };

/** Why a message was lost. `closed`: its connection had ended. */
export type LossReason = "cut" | "loss" | "dropped" | "receiver-down" | "closed";

export type SimulatorEvent =
  | { readonly type: "command"; readonly command: Command }
  /** A machine was added (`spawned`) or removed (`retired`). */
  | { readonly type: "spawned" }
  | { readonly type: "retired" }
  /** All machines were removed, and a new cluster starts on `machine`. */
  | { readonly type: "founded"; readonly machine: ProcessId }
  | { readonly type: "booted"; readonly bytes: number }
  /**
   * `lostBytes`: unsynced bytes that the crash discarded. `isExit`: the process ended by itself, after a `stop`.
   * `site`: the name of the site with which it was lost.
   */
  | { readonly type: "crashed"; readonly lostBytes: number; readonly isExit?: true; readonly site?: string }
  | { readonly type: "panicked"; readonly lostBytes: number; readonly message: string; readonly stack: string }
  | { readonly type: "paused" }
  | { readonly type: "resumed" }
  | { readonly type: "wiped" }
  | { readonly type: "corrupted"; readonly file: string; readonly offset: number; readonly bit: number }
  | {
      readonly type: "sent";
      readonly message: MessageId;
      readonly to: ProcessId;
      /** The arrival time, also for a lost message. Null while it is stalled on a cut link. */
      readonly arrivesAt: Micros | null;
      readonly lost: LossReason | null;
      readonly copyOf: MessageId | null;
      readonly body: unknown;
      /** Null for a datagram. */
      readonly segment: TcpSegment | null;
    }
  | { readonly type: "delivered"; readonly message: MessageId; readonly from: ProcessId }
  /** The message reached a paused process and waits to be handled. */
  | { readonly type: "buffered"; readonly message: MessageId; readonly from: ProcessId }
  | { readonly type: "lost"; readonly message: MessageId; readonly why: LossReason }
  | { readonly type: "held"; readonly message: MessageId }
  /** A held or stalled message is in flight again. */
  | { readonly type: "released"; readonly message: MessageId; readonly arrivesAt: Micros }
  /** A segment in flight stalled, for example because its link was cut. */
  | { readonly type: "stalled"; readonly message: MessageId }
  | { readonly type: "woke" }
  | { readonly type: "asked" }
  | { readonly type: "wrote"; readonly file: string; readonly bytes: number }
  /** `bytes`: the number of bytes removed. */
  | { readonly type: "truncated-file"; readonly file: string; readonly bytes: number }
  | { readonly type: "removed-file"; readonly file: string; readonly bytes: number }
  | { readonly type: "sync-began"; readonly token: number; readonly endsAt: Micros }
  | { readonly type: "synced"; readonly token: number }
  | { readonly type: "settings"; readonly settings: RaftSettings }
  | { readonly type: "cut"; readonly links: readonly LinkEnds[] }
  | { readonly type: "mended"; readonly links: readonly LinkEnds[] }
  | { readonly type: "network"; readonly quality: LinkQuality }
  | { readonly type: "link"; readonly link: LinkEnds; readonly quality: LinkQuality }
  | { readonly type: "disk"; readonly quality: DiskQuality }
  | { readonly type: "clock"; readonly driftPpm: number; readonly jumpUs: Micros };

/** All trace event types, by owning module. Each module augments this interface; other events cannot be emitted. */
export interface Events {
  sim: SimulatorEvent;
}
export type AnyEvent = Events[keyof Events];

export interface TraceEvent<E = AnyEvent> {
  /** Consecutive, starting at 1. */
  readonly id: number;
  /** The id of the event that caused this one, or 0 for an external cause. */
  readonly cause: number;
  readonly at: Micros;
  /** Null if the event concerns no single process. */
  readonly process: ProcessId | null;
  readonly incarnation: number;
  /** Immutable plain data, so listeners may keep it. */
  readonly event: E;
}
