/** Places a run's account on the chart's lanes. */
import type { Account } from "../trace/account.ts";
import { BELIEFS, joined, LEADERSHIPS, type Span, type SpanKind } from "../trace/spans.ts";
import { type Chart, type ChartBand, OPEN } from "./chart.ts";
import { type LaneIndex, LEASES } from "./lanes.ts";

/** Adjacent spans of one group become one band, which has the group's first kind. */
const GROUPS: readonly (readonly SpanKind[])[] = [
  LEADERSHIPS,
  BELIEFS,
  ["isolated", "partitioned"],
  ...(["candidate", "primary", "down", "paused", "waiting"] as const).map((kind) => [kind]),
];

export function bandsOf({ spans, holds }: Account, lanes: LaneIndex): Pick<Chart, "bands" | "cuts" | "grants"> {
  const placed = (span: Span, kind = span.kind): ChartBand => {
    const [lane, receiver] = [lanes.of(span.process), lanes.of(span.other ?? null)];
    return { ...span, kind, to: span.to ?? OPEN, lane, receiver };
  };
  if (holds.some(({ isLease }) => isLease)) lanes.use(lanes.of(LEASES));
  const bands = GROUPS.flatMap((kinds) => joined(spans, kinds).map((span) => placed(span, kinds[0])));
  return {
    // The beliefs of real clients are inferred, and have no events to explain.
    bands: bands.filter(({ began }) => began > 0).sort((a, b) => a.began - b.began),
    cuts: spans.flatMap((span) => (span.kind === "cut" ? placed(span) : [])),
    grants: holds.map((hold) => ({
      ...hold,
      to: hold.to ?? OPEN,
      lane: lanes.of(hold.isLease ? LEASES : hold.client),
    })),
  };
}
