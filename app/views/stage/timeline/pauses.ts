import { type Account, covers, type Span } from "../../../../engine/index.ts";

export interface SpanPart extends Span {
  readonly isPaused?: boolean;
}

/** Cuts a stale leader's span wherever it pauses or resumes, because a paused leader may be linked to every member. */
export function splitAtPauses({ spans }: Account, span: Span): SpanPart[] {
  if (span.kind !== "stale-leader") return [span];
  const pauses = spans.filter(({ kind, process }) => kind === "paused" && process === span.process);
  const changes = pauses.flatMap(({ from, to }) => [from, to ?? from]).filter((at) => covers(span, at));
  const starts = [...new Set([span.from, ...changes])].sort((a, b) => a - b);
  return starts.map((from, i) => ({
    ...span,
    from,
    to: starts[i + 1] ?? span.to,
    isPaused: pauses.some((pause) => covers(pause, from)),
  }));
}
