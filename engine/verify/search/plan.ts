/**
 * The plan of a fault search: one fault at each site of a run without faults. In a lock lab a site is a step of a
 * client's program, and for `lockstep explore` it is an etcd call.
 */

export type FaultKind =
  | "pause"
  | "crash"
  | "partition"
  | "lost-reply"
  | "delayed-request"
  | "delayed-reply"
  | "isolated-connection"
  | "isolated-lease"
  | "leader-crash"
  | "clock-jump"
  | "lease-expiry";

export interface PlannedCase<Site, Kind extends FaultKind = FaultKind> {
  readonly site: Site;
  readonly kind: Kind;
}

/**
 * Lists every fault at every site, most promising first. Ties keep the order of `sites`.
 *
 * @param priority higher runs earlier; null if the fault does not apply at the site
 */
export function planRuns<Site, Kind extends FaultKind = FaultKind>(
  sites: readonly Site[],
  kinds: readonly Kind[],
  priority: (site: Site, kind: Kind) => number | null,
): PlannedCase<Site, Kind>[] {
  const ranked = sites.flatMap((site) =>
    kinds.flatMap((kind) => {
      const rank = priority(site, kind);
      return rank === null ? [] : [{ site, kind, rank }];
    }),
  );
  return ranked.sort((a, b) => b.rank - a.rank).map(({ site, kind }) => ({ site, kind }));
}
