/** The etcd sandbox's timeline: a lane for each client with its leases and faults, and then the cluster. */
import type { LeaseSpan, Micros } from "../../../engine/index.ts";
import { drainingFill } from "../stage/timeline/draining-fill.ts";
import type { TimelineBand, TimelineLane } from "../stage/timeline/lane.ts";
import { faultBands, type LaneSource } from "../timeline/live-lanes.ts";
import { clientLabel } from "../panels/etcd/client-label.ts";
import { STORE_MESSAGES, type StoreStrings } from "./messages.ts";

/** External clients are left out, because their lanes show their locks. */
export const clientLanes: LaneSource = (run, end, language) => {
  const { etcd } = run;
  if (etcd === null) return [];
  const spans = [...etcd.leaseSpans.values()];
  return [...run.clients.keys()].sort().flatMap((id): TimelineLane[] => {
    if (etcd.programs?.has(id) === true) return [];
    const leases = leaseBands(
      spans.filter(({ client }) => client === id),
      end,
      STORE_MESSAGES[language.lang],
    );
    const bands = [...leases, ...faultBands(run, id, end, language)];
    return bands.length === 0 ? [] : [{ name: clientLabel(etcd, id), bands, main: false }];
  });
};

function leaseBands(spans: readonly LeaseSpan[], end: Micros, { lease }: StoreStrings): TimelineBand[] {
  return spans.flatMap(({ from, to, isExpired, countdowns }, i): TimelineBand[] => {
    const band: TimelineBand = {
      kind: "holds",
      from,
      to: to ?? end,
      label: lease.band,
      fill: drainingFill(countdowns),
    };
    if (to === null || !isExpired) return [band];
    const until = Math.max(to + 1, spans[i + 1]?.from ?? end);
    return [band, { kind: "refused", from: to, to: until, label: lease.expiredBand }];
  });
}
