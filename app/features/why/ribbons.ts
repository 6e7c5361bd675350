/** What lies along the lanes, with its words: for the diagram, its overview, and the list behind them. */
import { group } from "d3-array";
import { type Band, type Chart, type Grant, meet, OPEN, type Stretch } from "../../../engine/explain.ts";
import { MS } from "../../../engine/index.ts";
import type { Voice } from "./words/voice.ts";

export interface Ribbon extends Stretch {
  readonly lane: number;
  /** `wrong`: believed, and not so. The last three are the resource's. */
  readonly kind: Band["kind"] | "wrong" | "lease" | "written" | "overwritten" | "refused";
  readonly label: string;
  readonly began: number;
  readonly term?: number;
}

/** News of a change takes about so long to arrive: a leader that is out of date for less is not marked. */
const NEWS_TAKES = 20 * MS;

export function ribbonsOf(chart: Chart, voice: Voice): Ribbon[] {
  const grants = group(chart.grants, ({ lane }) => lane);
  const leaderships = chart.bands.filter(({ kind }) => kind === "leads");
  const others = chart.bands.flatMap((band): Ribbon[] => {
    if (band.kind === "leads") return [];
    if (band.kind === "believes") return beliefRibbons(band, grants.get(band.lane) ?? [], voice);
    return [{ ...band, label: voice.words[band.kind](voice.names(band.others ?? [band.lane])) }];
  });
  const leases = chart.grants.filter(({ lane }) => chart.lanes[lane]?.kind === "leases");
  return [
    ...leaderships.flatMap((leadership, i) => leadershipRibbons(leadership, leaderships[i + 1], voice)),
    ...others,
    ...leases.map((lease): Ribbon => ({ ...lease, kind: "lease", label: voice.words.lease(lease.name) })),
    ...writeRibbons(chart, voice),
  ].sort((a, b) => a.from - b.from);
}

function leadershipRibbons(leadership: Band, next: Band | undefined, voice: Voice): Ribbon[] {
  const [who, term] = [voice.name(leadership.lane), leadership.term ?? 0];
  const leads = { ...leadership, label: voice.words.leads(who, term) };
  if (next === undefined || (next.term ?? 0) <= term || next.from + NEWS_TAKES >= leadership.to) return [leads];
  return [
    { ...leads, to: next.from },
    { ...leadership, from: next.from, kind: "wrong", label: voice.words.stillLeads(who) },
  ];
}

function beliefRibbons(belief: Band, grants: readonly Grant[], voice: Voice): Ribbon[] {
  const who = voice.name(belief.lane);
  const right = { ...belief, label: voice.words.has(who) };
  if (belief.unjudged) return [right];
  const wrong = { ...belief, kind: "wrong", label: voice.words.thinks(who) } as const;
  const parts: Ribbon[] = [];
  let { from } = belief;
  for (const grant of grants.filter((one) => meet(one, belief))) {
    const to = Math.min(grant.to, belief.to);
    parts.push({ ...wrong, from, to: grant.from }, { ...right, from: Math.max(from, grant.from), to });
    from = to;
  }
  return [...parts, { ...wrong, from }].filter((part) => part.from < part.to);
}

function writeRibbons({ writes, lanes }: Chart, voice: Voice): Ribbon[] {
  const lane = lanes.findIndex(({ kind }) => kind === "resource");
  let next = OPEN;
  return writes.toReversed().map(({ client, at, event, taken, lostUpdate }): Ribbon => {
    const who = voice.name(lanes.findIndex(({ id }) => id === client));
    const place = { lane, from: at, to: next, began: event };
    if (!taken) return { ...place, kind: "refused", label: voice.words.refused(who) };
    next = at;
    return { ...place, kind: lostUpdate ? "overwritten" : "written", label: voice.words.update(who) };
  });
}
