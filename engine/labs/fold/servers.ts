/** Tracks the roles of servers in a primary-replica system, and each primary's time span. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import { HOLDS_SHOWN, type LabServerView, type PrimarySpan } from "../../trace/lab-view.ts";

export function withServer(servers: readonly LabServerView[], server: LabServerView): readonly LabServerView[] {
  const at = servers.findIndex(({ id }) => id === server.id);
  return at < 0 ? [...servers, server] : servers.with(at, server);
}

export function primariesAfter(
  spans: readonly PrimarySpan[],
  server: ProcessId,
  isPrimary: boolean,
  at: Micros,
): readonly PrimarySpan[] {
  const open = spans.findIndex((span) => span.server === server && span.to === null);
  const span = spans[open];
  if (span !== undefined) return isPrimary ? spans : spans.with(open, { ...span, to: at });
  return isPrimary ? [...spans, { server, from: at, to: null }].slice(-HOLDS_SHOWN) : spans;
}
