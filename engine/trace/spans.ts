/** A span is an interval in which one process was in one state. */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";

export type SpanKind =
  /** A server leads, and reaches a quorum in its term. */
  | "leader"
  /** A server still acts as the leader, but is paused, outvoted or without a quorum. */
  | "stale-leader"
  /** A server asks for votes or pre-votes. */
  | "candidate"
  /** A server that holds no elections accepts writes. */
  | "primary"
  /** A server still acts as a primary, but another has taken over. Its `primary` span goes on beside this one. */
  | "replaced"
  | "paused"
  /** The process has crashed or panicked. */
  | "down"
  /** The process can reach no server other than itself. */
  | "isolated"
  /** A server reaches some of the others, but too few for a quorum. */
  | "partitioned"
  /** The link from the process to `other` is cut. */
  | "cut"
  /** The network holds back a request of a lock's client. */
  | "delayed"
  /** A client believes that it holds the lock, and the servers agree. */
  | "holder"
  /** A client believes that it holds the lock, and the servers disagree. */
  | "stale-holder"
  /** A client believes that it holds a different lock, which the run does not judge. */
  | "other-lock"
  /** A client wants the lock. `other` is the client whose entry it watches. */
  | "waiting"
  /** A client does work that needs no lock. */
  | "working"
  /** An observer sees `text`, or the shared row has it as its value. */
  | "value";

export interface Interval {
  readonly from: Micros;
  /** Null while it lasts. */
  readonly to: Micros | null;
}

/** A state of one process. */
export interface SpanContent {
  readonly kind: SpanKind;
  readonly term?: number;
  readonly other?: ProcessId;
  /** The name of a real client's lock, or a value that was read. */
  readonly text?: string;
  /** For `down`: the name of the site with which the process was lost. */
  readonly site?: string;
}

export interface Span extends SpanContent, Interval {
  /** Spans are numbered in the order in which they began. */
  readonly id: number;
  readonly process: ProcessId;
  /** The trace events that began and ended the span. 0 stands for none, as when a key in Redis expires. */
  readonly began: number;
  readonly ended: number;
}

export const BELIEFS: readonly SpanKind[] = ["holder", "stale-holder", "other-lock"];
export const LEADERSHIPS: readonly SpanKind[] = ["leader", "stale-leader"];

export const covers = ({ from, to }: Interval, at: Micros): boolean => from <= at && (to === null || at < to);

/** The spans of these kinds, with each process's adjacent ones joined. A joined span has the fields of its first part. */
export function joined(spans: Iterable<Span>, kinds: readonly SpanKind[]): Span[] {
  const all: Span[] = [];
  const latest = new Map<ProcessId, number>();
  for (const span of spans) {
    if (!kinds.includes(span.kind)) continue;
    const place = latest.get(span.process) ?? -1;
    const before = all[place];
    if (before?.to === span.from && before.ended === span.began && before.term === span.term)
      all[place] = { ...before, to: span.to, ended: span.ended };
    else latest.set(span.process, all.push(span) - 1);
  }
  return all;
}

/** A live run keeps only this many closed spans: those that ended last. */
export const SPANS_KEPT = 1_000;
