/**
 * What the close-up of two clients shows beyond their cards: the record in which the servers keep the lock, each
 * client's latest requests, and the timer that it runs.
 */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { SessionView } from "./lab-view.ts";

/** A time that runs out on a server's clock. `rate` is that clock's speed, which is 1 unless a fault has changed it. */
export interface Expiry {
  readonly endsAt: Micros;
  readonly rate: number;
}

export interface RecordOwner {
  /** The name in the record. */
  readonly identity: string;
  /** The client that has used this name. */
  readonly client?: ProcessId;
  /** The client has since taken another name, as it does after a restart. */
  readonly isEarlier?: true;
}

/** A field that this kind of record lacks is absent. An empty field is null. */
export interface RecordFields {
  readonly holder?: RecordOwner | null;
  readonly resourceVersion?: string;
  readonly duration?: string;
  readonly transitions?: string;
  readonly holdCount?: string;
  readonly ttl?: Expiry | null;
  /** The time after which the server ends the holder's session. */
  readonly timeout?: Expiry | null;
  readonly token?: string;
}

/** A part of the record that a scene can point at. Among sessions, `holder` is the one that has the lock. */
export type RecordField = keyof RecordFields | "waiter" | "otherSession";

export interface RecordCopy {
  /** Null for a record that a majority of the servers has agreed on. */
  readonly server: ProcessId | null;
  /** Null if the server has no such record. */
  readonly fields: RecordFields | null;
}

export interface LockRecord {
  readonly kind: "lease" | "hash" | "tableRow" | "rowLock" | "advisoryLock";
  readonly name: string;
  /** The fields, in the order in which they are shown. */
  readonly shown: readonly (keyof RecordFields)[];
  readonly copies: readonly RecordCopy[];
  /** For a lock that a session holds: the primary's sessions. */
  readonly sessions?: readonly SessionView[];
}

export type RequestResult = { readonly isFailure?: true } & (
  | { readonly is: "locked" | "renewed" | "released" | "stillHeld" | "notOwner" | "written" | "refused" }
  | { readonly is: "idFound" | "idMissing" }
  | { readonly is: "rows" | "replicas" | "token" | "busy"; readonly value: number }
  | { readonly is: "read"; readonly value: string; readonly version: string }
  | { readonly is: "stored"; readonly version: string }
  /** The protocol's own words, such as "409 Conflict". */
  | { readonly is: "text"; readonly value: string }
);

/** A request in short, with the results that have reached the client. It may stand for several that go together. */
export interface Exchange {
  readonly request: string;
  readonly results: readonly RequestResult[];
  readonly isAnswered: boolean;
}

/** A wait that a client measures on its own clock, or what has become of it. */
export type ClientTimer =
  | {
      readonly is: "unchanged" | "renewal" | "renewing" | "gaveUp" | "watchdog" | "retry";
      /** On the client's monotonic clock. */
      readonly startedAt: Micros;
      readonly span: Micros;
      /** In a new leader's first renewal: for how long it had seen no change. */
      readonly counted?: Micros;
    }
  | { readonly is: "noWatchdog" | "watchdogStopped" }
  | { readonly is: "threw"; readonly exception: string };

export interface ClientDetail {
  /** The last two at most, oldest first. */
  readonly exchanges: readonly Exchange[];
  readonly timer: ClientTimer | null;
  /** The client's monotonic clock showed `reading` at the time `at`, and runs at `rate`. */
  readonly clock: { readonly at: Micros; readonly reading: Micros; readonly rate: number };
}
