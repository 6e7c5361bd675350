/** Reads the words for an election's cause back into obstacles, which the oracle then judges. */
import { MS, SECOND } from "../../../../../engine/index.ts";
import { listed } from "../rule.ts";
import { areTrueObstacles, campaignAt, hasLateVotes, type Named, type Occasion, leadershipAt } from "./cause-oracle.ts";
import type { FaultRecord } from "./fault-record.ts";

export const IDS = String.raw`n\d(?:(?:,|,? and) n\d)*`;
export const TIME = String.raw`[\d.]+\sm?s`;

export const timeIn = (words: string): number => Number.parseFloat(words) * (words.endsWith("ms") ? MS : SECOND);

/** `$` stands for the leader. A group is the other members, or a time. */
type Wordings = readonly (readonly [source: string, kind: string])[];

const OBSTACLES: Wordings = [
  ["$ crashe[sd]", "crash"],
  ["$ shuts? down", "stop"],
  ["$ (?:is|was) paused", "pause"],
  ["$ wait(?:s|ed) for its disk", "disk"],
  ["$ (?:is|was) cut off()", "cut"],
  [`(${IDS}) (?:cannot|could not) hear $`, "cut"],
  ["$’s heartbeats (?:are|were) lost", "loss"],
  [`$’s heartbeats (?:take|took) (${TIME})`, "latency"],
  ["$ los(?:es|t) its quorum", "lost-quorum"],
  [String.raw`(n\d) raise[sd] the term`, "higher-term"],
  [String.raw`(n\d) return(?:s|ed) with a higher term`, "return"],
  ["$ (?:is|was) removed", "removed"],
];

const SILENCES: Wordings = [
  [`(${IDS}) (?:is|are|was|were) down`, "crash"],
  [`(${IDS}) (?:is|are|was|were) paused`, "pause"],
  [`(${IDS}) wait(?:s|ed)? for (?:its disk|their disks)`, "disk"],
  ["links (?:are|were) cut", "cut"],
  ["messages (?:are|were) lost", "loss"],
  [`messages (?:take|took) (${TIME})`, "latency"],
];

const anyOf = (wordings: Wordings): string =>
  `(?:${wordings.map(([source]) => source.replace("$", String.raw`n\d`).replaceAll(/\((?!\?)/g, "(?:")).join("|")})`;

const CLAUSE = `${anyOf(OBSTACLES)}(?:: ${anyOf(SILENCES)}|, so n\\d raise[sd] the term)?`;

/** Matches the words of any cause, and has no groups. */
export const CAUSE = `(?:${CLAUSE}(?:, then ${CLAUSE})?|n\\d hand(?:s|ed) over to n\\d|votes come back too late)`;

function namedIn(text: string, leader: string, wordings: Wordings): Named {
  for (const [source, kind] of wordings) {
    const [whole, part] = new RegExp(source.replace("$", leader)).exec(text) ?? [];
    if (whole !== text) continue;
    if (part === undefined) return { kind };
    return kind === "latency" ? { kind, takes: timeIn(part) } : { kind, others: part === "" ? [] : listed(part) };
  }
  return { kind: "unknown" };
}

function obstacleIn(clause: string, leader: string): Named {
  const [first = "", silence] = clause.split(": ");
  const [reason = "", effect] = first.split(", so ");
  const named = namedIn(effect ?? reason, leader, OBSTACLES);
  if (effect !== undefined) return { ...named, because: namedIn(reason, leader, OBSTACLES) };
  if (silence === undefined) return named;
  const { others, ...because } = namedIn(silence, leader, SILENCES);
  return { ...named, because, ...(others && { others }) };
}

function isTrueOf(occasion: Occasion, text: string): boolean {
  if (text === "votes come back too late") return hasLateVotes(occasion);
  const { leader = "" } = leadershipAt(occasion) ?? {};
  return areTrueObstacles(
    occasion,
    text.split(", then ").map((clause) => obstacleIn(clause, leader)),
  );
}

/** Whether these words say why the candidate began the campaign that it had at that time. */
export function isCauseOfCampaign(record: FaultRecord, candidate: string, at: number, text: string): boolean {
  const campaign = campaignAt(record, candidate, at);
  if (campaign?.why.rule === "leadership-transfer")
    return text.replace("handed", "hands") === `${campaign.why.from} hands over to ${candidate}`;
  return campaign?.why.rule === "election-timeout" && isTrueOf({ record, candidate, at: campaign.at }, text);
}

/** Whether these words say how the latest leader was lost, as it stands now or stood at one of the faults since its win. */
export function isCauseOfVacancy(record: FaultRecord, now: number, text: string): boolean {
  const since = record.wins.at(-1)?.at ?? 0;
  const times = [now, ...record.faults.map(({ from }) => from).filter((from) => from >= since)];
  return times.some((at) => isTrueOf({ record, candidate: null, at }, text));
}
