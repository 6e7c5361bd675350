/** Explains why a client is still waiting for a lock. */
import type { Micros } from "../base/units.ts";
import { type ChartBand, covers, intersects } from "../chart/chart.ts";
import { type AnswerPhrase, type ExplanationStep, type Reasons, stepAt } from "./answer.ts";
import { cutStep, outageStep, serversOf } from "./obstacles.ts";
import { quorumAt } from "./quorum.ts";
import type { ChartReader } from "./reader.ts";

export function whyWaits(reader: ChartReader, { lane, began }: ChartBand, at: Micros): Reasons | undefined {
  const holder = reader.chart.grants.findLast((grant) => covers(grant, at) && grant.lane !== lane && grant.lane >= 0);
  const [who, other] = [reader.id(lane), reader.id(holder?.lane ?? -1)];
  // Servers that elect no leader, such as Redis, need no majority to expire a key.
  const quorum = reader.chart.bands.some(({ kind }) => kind === "leader") ? quorumAt(reader, at) : undefined;
  const own = obstacleStep(reader, lane, at, at);
  const holders = holder && obstacleStep(reader, holder.lane, holder.from, at);
  const stuck: AnswerPhrase | undefined = holders && { kind: quorum?.lost ? "stuckNoMajority" : "stuck", who: other };
  const gist = stuck ?? quorum?.lost ?? own?.phrase ?? (holder && { kind: "hasLock", who: other });
  if (gist === undefined) return undefined;
  const steps = [
    holder && { at: holder.from, lane: holder.lane, phrase: { kind: "getsLock", who: other } as const },
    stepAt(reader, began, { kind: "asksForLock", who }),
    holders,
    own,
    ...(quorum?.lost ? quorum.faults : []),
  ];
  return { title: { kind: "whyWaits", who }, gist, steps, ends: [[began]] };
}

/** The fault that keeps a client from the servers at `at`. A crash after `since` counts: it has forgotten its lock. */
export function obstacleStep(
  reader: ChartReader,
  lane: number,
  since: Micros,
  at: Micros,
): ExplanationStep | undefined {
  const { bands, cuts } = reader.chart;
  const outage = bands.findLast(
    (band) =>
      band.lane === lane &&
      (band.kind === "down" ? intersects(band, { from: since, to: at }) : band.kind === "paused" && covers(band, at)),
  );
  if (outage !== undefined) return outageStep(reader, outage);
  const own = cuts.filter((cut) => covers(cut, at) && cut.lane === lane);
  const [last, isAlone] = [own.at(-1), serversOf(reader).every((server) => own.some((cut) => cut.receiver === server))];
  return last && isAlone ? cutStep(reader, last, lane) : undefined;
}
