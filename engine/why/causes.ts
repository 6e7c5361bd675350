/** Turns the cause that the fold has given an election into steps. An answer never guesses a cause of its own. */
import type { Micros } from "../base/units.ts";
import { covers, intersects } from "../chart/chart.ts";
import { causeAt, type ElectionCause, type Obstacle } from "../trace/election-cause.ts";
import type { Span } from "../trace/spans.ts";
import type { AnswerPhrase, ExplanationStep } from "./answer.ts";
import { isOutage, outageStep } from "./obstacles.ts";
import type { ChartReader } from "./reader.ts";

/** The cause of that member's latest campaign. */
export function campaignCause(reader: ChartReader, candidate: string, at: Micros): ElectionCause | undefined {
  return causeAt(reader.chart.account.cost.causes, at, candidate as NonNullable<ElectionCause["candidate"]>);
}

/** The latest interval in which a leader, or that leader, reached a quorum. */
export function lastQuorum({ chart }: ChartReader, at: Micros, leader?: string): Span | undefined {
  return chart.account.spans.findLast(
    ({ kind, from, process }) => kind === "leader" && from <= at && process === (leader ?? process),
  );
}

/** Why the cluster lost the leader that had a quorum in this interval, as far as that is known at `at`. */
export function vacancyCause({ chart }: ChartReader, span: Span | undefined, at: Micros): ElectionCause | undefined {
  return chart.account.cost.causes.findLast(
    (cause) => cause.candidate === null && cause.leader === span?.process && span.from <= cause.at && cause.at <= at,
  );
}

/** @param byMessage whether a message with a higher term made the leader step down, and not its own timer */
export function stepDownCause(
  reader: ChartReader,
  leader: string,
  at: Micros,
  byMessage: boolean,
): ElectionCause | undefined {
  const span = lastQuorum(reader, at - 1, leader);
  const causes = reader.chart.account.cost.causes.filter((one) => one.leader === leader && one.at >= (span?.from ?? 0));
  const campaign = byMessage ? causes.findLast((one) => one.candidate !== null && one.at <= at) : undefined;
  if (campaign?.is === "handover") return campaign;
  const vacancy = vacancyCause(reader, span, at);
  if (vacancy !== undefined && vacancy.obstacles.length > 0) return vacancy;
  // The fold may report the step-down itself only with a later campaign.
  const later = causes.find(({ obstacles }) => obstacles.at(-1)?.at === at);
  return later ? { ...later, hasLateVotes: false } : campaign;
}

/** Empty if the fold names no cause. */
export function causeSteps(reader: ChartReader, cause: ElectionCause | undefined): (ExplanationStep | undefined)[] {
  if (cause === undefined) return [];
  const { is, at, leader, candidate, obstacles, hasLateVotes } = cause;
  const lane = reader.laneOf(leader);
  // A handover is known when the successor is told to campaign.
  if (is === "handover") return [{ at, lane: reader.laneOf(candidate), phrase: { kind: "cause", cause } }];
  const isLate = is === "silence" && hasLateVotes && !reader.chart.account.isEnsemble;
  return [
    ...obstacles.map((obstacle) => obstacleStep(reader, cause, obstacle, lane)),
    isLate ? { at, lane: reader.laneOf(candidate ?? leader), phrase: { kind: "lateVotes" } } : undefined,
  ];
}

function obstacleStep(
  reader: ChartReader,
  cause: ElectionCause,
  obstacle: Obstacle,
  lane: number,
): ExplanationStep | undefined {
  const { kind, at } = obstacle;
  const { bands, cuts } = reader.chart;
  if ((kind === "crash" && obstacle.site === undefined) || kind === "stop" || kind === "pause") {
    const outage = bands.findLast((band) => band.lane === lane && isOutage(band) && covers(band, at));
    const step = outage?.from === at && (outage.kind === "paused") === (kind === "pause") && outageStep(reader, outage);
    if (step) return step;
  }
  const phrase = obstaclePhrase(reader, cause, obstacle);
  if (kind !== "cut") return phrase && { at, lane, phrase };
  // The fold dates a cut by the first heartbeat that it cost, and the diagram by the cut itself.
  const receiver = reader.laneOf(cause.candidate);
  const cut = cuts.find(
    (one) => one.lane === lane && one.receiver === receiver && intersects(one, { from: at, to: cause.at }),
  );
  return phrase && { at: cut?.from ?? at, lane, phrase };
}

/** Raft only stands in for an ensemble's protocol, which has neither its heartbeats nor its terms. */
function obstaclePhrase(reader: ChartReader, cause: ElectionCause, obstacle: Obstacle): AnswerPhrase | undefined {
  const who = cause.leader ?? "";
  if (reader.chart.account.isEnsemble) {
    if (obstacle.kind === "higher-term" || obstacle.kind === "return") return undefined;
    if (obstacle.kind === "loss") return { kind: "lossyLeader", who };
    if (obstacle.kind === "latency") return { kind: "slowLeader", who, span: obstacle.takes ?? 0 };
  }
  return { kind: "cause", cause: { ...cause, obstacles: [obstacle] } };
}
