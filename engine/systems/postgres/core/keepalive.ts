/** Linux's TCP keepalive and retransmission timeouts. They detect a dead host, but never a hung process. */
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import type { PgSettings } from "./settings.ts";

export interface TcpKeepalive {
  readonly heardAt: Micros;
  readonly probes: number;
  readonly probedAt: Micros;
  /** While data is unacknowledged, the kernel retransmits it instead of sending keepalives. */
  readonly unackedSince: Micros | null;
}

/** The total retransmission time with Linux's default, `tcp_retries2 = 15`. */
const RETRANSMITS_FOR: Micros = 924_600 * MS;

export const heardAt = (now: Micros): TcpKeepalive => ({ heardAt: now, probes: 0, probedAt: now, unackedSince: null });

/** When the kernel next sends a keepalive probe, or drops the connection. */
export function nextProbe(
  liveness: TcpKeepalive,
  settings: PgSettings,
): { readonly at: Micros; readonly givesUp: boolean } {
  const { probes, probedAt, unackedSince } = liveness;
  const limit = settings.tcp_user_timeout * MS;
  if (unackedSince !== null) return { at: unackedSince + (limit || RETRANSMITS_FOR), givesUp: true };
  if (probes === 0) return { at: probedAt + settings.tcp_keepalives_idle * SECOND, givesUp: false };
  const at = probedAt + settings.tcp_keepalives_interval * SECOND;
  return { at, givesUp: limit > 0 ? at - liveness.heardAt >= limit : probes >= settings.tcp_keepalives_count };
}
