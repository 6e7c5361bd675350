/** Reads the details of the close-up from a run's trace. A lock that has them exports one from its `close-up.ts`. */
import { type Micros, MILLION } from "../../base/units.ts";
import type { ClockState } from "../../bus/clock.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import type { ClientTimer, LockRecord, RequestResult } from "../../trace/close-up.ts";

/** It gets none of the clients' events, so no client's belief can reach the record. */
export interface RecordReader {
  /** @returns whether the record may have changed */
  add(traced: TraceEvent): boolean;
  record(): LockRecord;
}

export interface ShortRequest {
  readonly text: string;
  /** It goes together with the request before it, as a statement does with its BEGIN. */
  readonly joinsPrevious?: boolean;
  /** The text if no other request joins it, where that is worth saying. */
  readonly alone?: string;
  /** Reads the response. */
  readonly resultsIn: (response: unknown) => readonly RequestResult[];
}

/** Follows one client's process from its start. */
export interface TimerReader {
  readonly timer: ClientTimer | null;
  /** @param now on the client's monotonic clock */
  add(event: AnyEvent, now: Micros): void;
  /** The response to the request with this text has reached the client. */
  receive(response: unknown, request: string): void;
}

export interface CloseUp {
  readonly record?: RecordReader;
  /** @returns null for a message that is left out */
  requestIn(data: unknown, previous: string | undefined): ShortRequest | null;
  timerOf?(client: ProcessId): TimerReader;
}

export const rateOf = ({ driftPpm }: ClockState): number => 1 + driftPpm / MILLION;
