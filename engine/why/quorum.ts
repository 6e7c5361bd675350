/** Checks whether a quorum of servers can communicate at a given time, and lists the faults in the way. */
import { isFault } from "../trace/view.ts";
import type { Micros } from "../base/units.ts";
import { covers } from "../chart/chart.ts";
import type { AnswerPhrase, ExplanationStep } from "./answer.ts";
import { cutStep, outageStep, serversOf } from "./obstacles.ts";
import type { ChartReader } from "./reader.ts";

export interface QuorumStatus {
  /** Set if no majority is left. */
  readonly lost: AnswerPhrase | undefined;
  readonly faults: readonly (ExplanationStep | undefined)[];
}

export function quorumAt(reader: ChartReader, at: Micros): QuorumStatus {
  const servers = serversOf(reader);
  const outages = reader.bandsAt(at, "down", "paused").filter(({ lane }) => servers.includes(lane));
  const cuts = reader.chart.cuts.filter(
    (cut) => covers(cut, at) && servers.includes(cut.lane) && servers.includes(cut.receiver),
  );
  const {
    together = 0,
    all = 0,
    needs = 0,
  } = reader.chart.account.events.findLast((event) => event.at <= at && event.quorum && isFault(event))?.quorum ?? {};
  return {
    lost: together < needs ? { kind: "noMajorityLeft", count: together, of: all } : undefined,
    faults: [
      ...outages.map((band) => outageStep(reader, band)),
      ...cuts.slice(-1).map((cut) => cutStep(reader, cut, cut.lane)),
    ],
  };
}
