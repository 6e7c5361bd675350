/** Builds the labelled intervals ("ribbons") along the lanes, for the diagram, its overview and its tables. */
import { group } from "d3-array";
import {
  type Chart,
  type ChartBand,
  type ChartInterval,
  type Grant,
  intersects,
  OPEN,
} from "../../../engine/explain.ts";
import { MS } from "../../../engine/index.ts";
import type { Narrator } from "./text/narrator.ts";

export interface Ribbon extends ChartInterval {
  readonly lane: number;
  /** `wrong` is a false belief in holding the lock or leading. The last three are writes to the resource. */
  readonly kind: ChartBand["kind"] | "wrong" | "lease" | "written" | "overwritten" | "refused";
  readonly label: string;
  readonly began: number;
  readonly term?: number;
}

/** Roughly how long a leader takes to learn that it was replaced. A shorter stale period is not marked. */
const PROPAGATION_TIME = 20 * MS;

export function ribbonsOf(chart: Chart, narrator: Narrator): Ribbon[] {
  const grants = group(chart.grants, ({ lane }) => lane);
  const leaderships = chart.bands.filter(({ kind }) => kind === "leads");
  const others = chart.bands.flatMap((band): Ribbon[] => {
    if (band.kind === "leads") return [];
    if (band.kind === "believes") return beliefRibbons(band, grants.get(band.lane) ?? [], narrator);
    return [{ ...band, label: narrator.strings[band.kind](narrator.names(band.others ?? [band.lane])) }];
  });
  const leases = chart.grants.filter(({ lane }) => chart.lanes[lane]?.kind === "leases");
  return [
    ...leaderships.flatMap((leadership, i) => leadershipRibbons(leadership, leaderships[i + 1], narrator)),
    ...others,
    ...leases.map((lease): Ribbon => ({ ...lease, kind: "lease", label: narrator.strings.lease(lease.name) })),
    ...writeRibbons(chart, narrator),
  ].sort((a, b) => a.from - b.from);
}

function leadershipRibbons(leadership: ChartBand, next: ChartBand | undefined, narrator: Narrator): Ribbon[] {
  const [who, term] = [narrator.name(leadership.lane), leadership.term ?? 0];
  const leads = { ...leadership, label: narrator.strings.leads(who, term) };
  if (next === undefined || (next.term ?? 0) <= term || next.from + PROPAGATION_TIME >= leadership.to) return [leads];
  return [
    { ...leads, to: next.from },
    { ...leadership, from: next.from, kind: "wrong", label: narrator.strings.stillLeads(who) },
  ];
}

function beliefRibbons(belief: ChartBand, grants: readonly Grant[], narrator: Narrator): Ribbon[] {
  const who = narrator.name(belief.lane);
  const right = { ...belief, label: narrator.strings.has(who) };
  if (belief.unjudged) return [right];
  const wrong = { ...belief, kind: "wrong", label: narrator.strings.thinks(who) } as const;
  const parts: Ribbon[] = [];
  let { from } = belief;
  for (const grant of grants.filter((one) => intersects(one, belief))) {
    const to = Math.min(grant.to, belief.to);
    parts.push({ ...wrong, from, to: grant.from }, { ...right, from: Math.max(from, grant.from), to });
    from = to;
  }
  return [...parts, { ...wrong, from }].filter((part) => part.from < part.to);
}

function writeRibbons({ writes, lanes }: Chart, narrator: Narrator): Ribbon[] {
  const lane = lanes.findIndex(({ kind }) => kind === "resource");
  let next = OPEN;
  return writes.toReversed().map(({ client, at, event, taken, lostUpdate }): Ribbon => {
    const who = narrator.name(lanes.findIndex(({ id }) => id === client));
    const place = { lane, from: at, to: next, began: event };
    if (!taken) return { ...place, kind: "refused", label: narrator.strings.refused(who) };
    next = at;
    return { ...place, kind: lostUpdate ? "overwritten" : "written", label: narrator.strings.update(who) };
  });
}
