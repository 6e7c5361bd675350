/** Places a run's account on the chart's lanes, in the form that the "Why?" explanations read. */
import type { Account } from "../trace/account.ts";
import { BELIEFS, joined, LEADERSHIPS, type Span, type SpanKind } from "../trace/spans.ts";
import { type Chart, type ChartBand, OPEN } from "./chart.ts";
import { type LaneIndex, LEASES } from "./lanes.ts";

/** An explanation is about a whole leadership or belief, also if that was partly stale. */
const PARTS: Readonly<Record<ChartBand["kind"], readonly SpanKind[]>> = {
  leads: LEADERSHIPS,
  asks: ["candidate"],
  primary: ["primary"],
  down: ["down"],
  paused: ["paused"],
  apart: ["isolated", "partitioned"],
  waits: ["waiting"],
  believes: BELIEFS,
};

export function bandsOf(
  { spans, holds, subject }: Account,
  lanes: LaneIndex,
): Pick<Chart, "bands" | "cuts" | "grants"> {
  const interval = ({ from, to, began, ended }: Span) => ({ from, to: to ?? OPEN, began, ended });
  const isJudged = subject === "lock" || subject === "lead";
  const bands = Object.entries(PARTS).flatMap(([kind, parts]) =>
    joined(spans, parts).map(
      (span): ChartBand => ({
        ...interval(span),
        kind: kind as ChartBand["kind"],
        lane: lanes.of(span.process),
        ...(span.term !== undefined && { term: span.term }),
        ...(kind === "believes" && (!isJudged || span.kind === "other-lock") && { unjudged: true }),
      }),
    ),
  );
  if (holds.some(({ isLease }) => isLease)) lanes.use(lanes.of(LEASES));
  return {
    // The beliefs of real clients are inferred, and have no events to explain.
    bands: bands.filter(({ began }) => began > 0).sort((a, b) => a.began - b.began),
    cuts: spans
      .filter(({ kind }) => kind === "cut")
      .map((span) => ({ ...interval(span), sender: lanes.of(span.process), receiver: lanes.of(span.other ?? null) })),
    grants: holds.map(({ client, identity, isLease, from, to, event, leases = [], ending }) => ({
      lane: lanes.of(isLease ? LEASES : client),
      name: identity ?? "",
      from,
      to: to ?? OPEN,
      began: event,
      leases,
      expired: ending === "expired",
    })),
  };
}
