/** The sentences about the servers' faults: what they are or were, what came of them, and what one more would do. */
import { type Facts, letterOf, listed, type Rule } from "../rule.ts";
import type { Truth } from "../truth.ts";
import { isAbout } from "./cause-oracle.ts";
import { CAUSE, IDS, isCauseOfCampaign, TIME, timeIn } from "./cause-words.ts";
import { isBlocked, isStalled } from "./cost-rules.ts";
import type { FaultRecord } from "./fault-record.ts";

type Test = (record: FaultRecord, at: number, ...parts: string[]) => boolean;

const upAt = (record: FaultRecord, at: number): string[] =>
  record.founders.filter((id) => !record.has(id, at, "crash", "stop"));

const othersUp = (record: FaultRecord, at: number, ids: string): string[] =>
  upAt(record, at).filter((id) => !listed(ids).includes(id));

const linksUp = (record: FaultRecord, at: number): string[] =>
  upAt(record, at).flatMap((from) => othersUp(record, at, from).map((to) => `${from}>${to}`));

/** @param where such as `between members`, `on n1’s links` or `from n1 to n2` */
function worstOn(record: FaultRecord, at: number, where: string, field: "latencyMax" | "lossPerMillion"): number {
  const [one = "", other] = where.match(/n\d/g) ?? [];
  const links = linksUp(record, at).filter((link) => (other ? link === `${one}>${other}` : link.includes(one)));
  const qualities = (links.length === 0 && !one ? ["network"] : links).map((link) => record.qualityAt(link, at));
  return Math.max(...qualities.filter(field === "latencyMax" ? record.isSlow : record.isLossy).map((q) => q[field]));
}

const all =
  (...kinds: Parameters<FaultRecord["of"]>[1][]): Test =>
  (record, at, ids) =>
    listed(ids).every((id) => record.has(id, at, ...kinds));

const WHERE = String.raw`(between members|on n\d’s links|from n\d to n\d)`;

/** `{present~past}` marks the verb. */
const FAULTS: readonly (readonly [string, Test])[] = [
  [`(${IDS}) {(?:is|are)~(?:was|were)} down`, all("crash", "stop")],
  [`(${IDS}) {(?:is|are)~(?:was|were)} paused`, all("pause")],
  [`(${IDS}) {waits?~waited} for (?:its disk|their disks)`, all("disk")],
  [
    `(${IDS}) {(?:is|are)~(?:was|were)} cut off`,
    (record, at, ids) =>
      othersUp(record, at, ids).length > 0 &&
      listed(ids).every((id) => othersUp(record, at, ids).every((other) => !record.isLinked(id, other, at))),
  ],
  [
    "(n\\d) {hears~heard} no other member",
    (record, at, id) => othersUp(record, at, id).every((from) => record.has(`${from}>${id}`, at, "cut")),
  ],
  [
    "No other member {hears~heard} (n\\d)",
    (record, at, id) => othersUp(record, at, id).every((to) => record.has(`${id}>${to}`, at, "cut")),
  ],
  [
    "The link between (n\\d) and (n\\d) {is~was} cut",
    (record, at, a, b) => record.has(`${a}>${b}`, at, "cut") && record.has(`${b}>${a}`, at, "cut"),
  ],
  ["(n\\d) {cannot~could not} hear (n\\d)", (record, at, to, from) => record.has(`${from}>${to}`, at, "cut")],
  [
    "(\\d+) links {are~were} cut",
    (record, at, count) =>
      linksUp(record, at).filter((link) => !record.isLinked(link.slice(0, 2), link.slice(3), at)).length ===
      2 * Number(count),
  ],
  [
    `Messages ${WHERE} {take~took} up to (${TIME})`,
    (record, at, where, time) => isAbout(timeIn(time), worstOn(record, at, where, "latencyMax")),
  ],
  [
    `Up to ([\\d.]+)% of messages ${WHERE} {are~were} lost`,
    (record, at, share, where) => Number(share) * 10_000 === worstOn(record, at, where, "lossPerMillion"),
  ],
];

const inTense = (source: string, tense: "$1" | "$2"): RegExp => new RegExp(source.replace(/\{(.+)~(.+)\}/, tense));

/** The moments of the latest incident at which its faults changed. */
function momentsOf({ faults, costs, at }: Truth): number[] {
  const [, { from }] = costs.incidents(at);
  return faults.faults.flatMap((fault) => [fault.from, fault.to]).filter((time) => from <= time && time <= at);
}

/** The latest win must belong to the latest incident. */
function isCauseOfWin({ truth: { faults, costs, at } }: Facts, text: string): boolean {
  const win = faults.wins.at(-1);
  return !!win && win.at >= costs.incidents(at)[1].from && isCauseOfCampaign(faults, win.who, win.at, text);
}

/** A past fault and an election's cause can have the same words. */
const FAULT_RULES = FAULTS.flatMap(([source, test]): Rule[] => [
  // The cluster's rules know who is paused now, in any system.
  ...(source.endsWith("paused")
    ? []
    : [[inTense(source, "$1"), ({ truth }, ...parts) => test(truth.faults, truth.at, ...parts)] satisfies Rule]),
  [
    new RegExp(`(${inTense(source, "$2").source})`),
    (facts, text, ...parts) =>
      momentsOf(facts.truth).some((at) => test(facts.truth.faults, at, ...parts)) || isCauseOfWin(facts, text),
  ],
]);

const quorumOf = ({ faults }: Truth): number => Math.floor(faults.founders.length / 2) + 1;
const canCommit = (facts: Facts): boolean => facts.truth.leader !== undefined && !isBlocked(facts);

/** The voters whose answer would reach the leader within an election timeout, and the leader itself. */
function promptVoters({ faults, at, members, leader }: Truth): string[] {
  return members.flatMap(({ id, isPaused }) => {
    const ways = [`${leader?.id}>${id}`, `${id}>${leader?.id}`].map((link) => faults.qualityAt(link, at));
    const isPrompt =
      ways.every(({ lossPerMillion }) => lossPerMillion < 1_000_000) &&
      ways.reduce((sum, { latencyMin }) => sum + latencyMin, 0) < faults.timeout &&
      faults.of(id, "disk").every(({ to, takes = 0 }) => to <= at || takes < faults.timeout);
    return id === leader?.id || (isPrompt && !isPaused && faults.isLinked(id, leader?.id ?? "", at)) ? id : [];
  });
}

function hasLateWrite({ truth: { costs } }: Facts, who: string, timedOut: string): boolean {
  const write = costs.writes.findLast((one) => one.who === letterOf(who) && one.endedAt < Infinity);
  return !!write?.error && costs.tookEffect(write) && /deadline|timed out/.test(write.error) === (timedOut !== "");
}

function isHandingOver({ truth: { faults, at } }: Facts, from: string, to: string): boolean {
  return isCauseOfCampaign(faults, to, at, `${from} hands over to ${to}`);
}

export const CAUSE_OF_WIN: Rule = [new RegExp(`(${CAUSE})`), isCauseOfWin];

export const INCIDENT_RULES: readonly Rule[] = [
  ...FAULT_RULES,
  CAUSE_OF_WIN,
  [
    new RegExp(`(n\\d)’s disk takes up to (${TIME}) for an fsync`),
    ({ truth }, id, time) => truth.slowDisks.has(id) && isAbout(timeIn(time), truth.faults.fsyncs.get(id) ?? 0),
  ],
  [
    /(n\d) waits for its disk, and sends no heartbeats/,
    ({ truth }, id) => truth.member(id)?.role === "leader" && truth.member(id)?.waitsForDisk === true,
  ],
  [
    /(n\d) (?:now leads|leads (again))/,
    ({ truth: { leader, faults } }, id, again) =>
      leader?.id === id && faults.wins.length > 1 && (faults.wins.at(-2)?.who === id) === (again !== ""),
  ],
  [/(n\d) hands over to (n\d), so no timer has to run out/, isHandingOver],
  [/No write can commit(?: until the handover is over)?/, isStalled],
  [/Writes can still commit/, canCommit],
  [
    /Writes can commit again/,
    (facts) => canCommit(facts) && facts.truth.costs.incidents(facts.truth.at)[1].to > -Infinity,
  ],
  [
    /One more failure stops all writes/,
    (facts) => canCommit(facts) && facts.truth.members.filter((one) => !one.isPaused).length === quorumOf(facts.truth),
  ],
  [
    /One more failure can stop all writes/,
    (facts) => canCommit(facts) && promptVoters(facts.truth).length <= quorumOf(facts.truth),
  ],
  [
    /That can cost the leader its place/,
    ({ truth: { faults, at, leader } }) =>
      leader !== undefined &&
      Math.max(faults.fsyncs.get(leader.id) ?? 0, worstOn(faults, at, leader.id, "latencyMax")) > faults.timeout,
  ],
  [
    /(n\d) leads, and no member has a fault/,
    ({ truth: { leader, faults, slowDisks, at } }, id) =>
      leader?.id === id && slowDisks.size === 0 && faults.faults.every(({ to }) => to <= at),
  ],
  [
    /The cluster can lose (one|\d+) voters? and keep its quorum/,
    ({ truth }, count) => promptVoters(truth).length - quorumOf(truth) === (count === "one" ? 1 : Number(count)),
  ],
  [/The loss of any voter stops all writes/, ({ truth }) => truth.members.length === quorumOf(truth)],
  [/(etcdctl|t\d)’s write (?:(timed out)|failed), but took effect/, hasLateWrite],
  [
    /The client got an error, but the entry was in a log, and was committed all the same/,
    ({ truth: { costs } }) => costs.writes.some((one) => one.error !== undefined && costs.tookEffect(one)),
  ],
];
