/** The parts of the line that says what an incident has cost. */
import { MS } from "../../../../../engine/index.ts";
import type { Facts, Queued, Rule } from "../rule.ts";
import type { Truth } from "../truth.ts";
import { TIME, timeIn } from "./cause-words.ts";
import { lengthOf, type TrueIncident, type TrueWrite, type Wait } from "./cost-record.ts";
import { isDuring } from "./fault-record.ts";

/** The words round a time to a tenth of a second. */
const ROUNDING = 51 * MS;

const COUNTS: Readonly<Record<string, number>> = { "": 1, once: 1, twice: 2 };
const countIn = (words: string): number => COUNTS[words] ?? Number.parseInt(words);

/** Whether a count lies between those of the narrow and the wide reading of the incident. */
function isBetween({ costs, at }: Truth, said: number, count: (incident: TrueIncident) => number): boolean {
  const counts = costs.incidents(at).map(count);
  return Math.min(...counts) <= said && said <= Math.max(...counts);
}

export const isStalled = ({ truth }: Pick<Facts, "truth">): boolean =>
  truth.costs.incidents(truth.at)[1].stalls.at(-1)?.to === Infinity;

export const isBlocked = ({ truth }: Pick<Facts, "truth">): boolean =>
  truth.costs.incidents(truth.at)[0].stalls.at(-1)?.blocked.at(-1)?.to === Infinity;

/** A wait may count as several stalls if a leader could take writes in between, even though none has committed. */
const partsOf = ({ blocked }: Wait): number =>
  1 + blocked.filter(({ from }, i) => from > (blocked[i - 1]?.to ?? Infinity)).length;

function hasStalled(facts: Facts, have: string, times: string, time: string): boolean {
  const { truth } = facts;
  const [narrow, wide] = truth.costs.incidents(truth.at);
  const blocked = narrow.stalls.flatMap((stall) => stall.blocked);
  return (
    (have ? isStalled(facts) : !isBlocked(facts)) &&
    countIn(times) >= narrow.stalls.length &&
    countIn(times) <= wide.stalls.reduce((sum, stall) => sum + partsOf(stall), 0) &&
    timeIn(time) >= lengthOf(blocked, truth.at) - ROUNDING &&
    timeIn(time) <= lengthOf(wide.stalls, truth.at) + ROUNDING
  );
}

/** The errors in these runs that a healthy cluster gives too. */
const REFUSED = /lease not found/;

const failedIn = ({ costs }: Truth, { from, to }: TrueIncident): TrueWrite[] =>
  costs.writes.filter(
    (one) =>
      one.error !== undefined &&
      !REFUSED.test(one.error) &&
      one.calls.length > 0 &&
      one.endedAt >= from &&
      one.askedAt <= to,
  );

function haveFailed({ truth }: Facts, count: string, all: string, some: string): boolean {
  const applied = (incident: TrueIncident) => failedIn(truth, incident).filter((one) => truth.costs.tookEffect(one));
  return (
    isBetween(truth, Number(count), (incident) => failedIn(truth, incident).length) &&
    isBetween(truth, Number(all ? count : some), (incident) => applied(incident).length)
  );
}

function noneHasFailed({ truth }: Facts): boolean {
  const [narrow, wide] = truth.costs.incidents(truth.at);
  const wasHeldUp = ({ askedAt, endedAt }: TrueWrite): boolean =>
    endedAt <= truth.at && wide.stalls.some(({ from, to }) => askedAt < to && from < endedAt);
  return failedIn(truth, narrow).length === 0 && truth.costs.writes.some(wasHeldUp);
}

function tookAsLongAs({ truth }: Facts, time: string): boolean {
  const [, { from, to }] = truth.costs.incidents(truth.at);
  const takes = truth.costs.writes.flatMap(({ askedAt, endedAt, error }) =>
    error === undefined && endedAt <= truth.at && from <= askedAt && askedAt <= to ? endedAt - askedAt : [],
  );
  return takes.some((one) => Math.abs(one - timeIn(time)) <= ROUNDING);
}

function leaderChangesIn({ faults: { wins } }: Truth, { from, to }: TrueIncident): number {
  return wins.filter(({ at, who }, i) => i > 0 && who !== wins[i - 1]?.who && from <= at && at <= to).length;
}

/** Tests the key that held the lock for this client when the last stall began. */
function heldAtStall(facts: Facts, who: string, test: (key: Queued, stall: Wait) => boolean): boolean {
  const { truth, queueAt } = facts;
  return truth.costs.incidents(truth.at).some(({ stalls }) => {
    const stall = stalls.at(-1);
    if (stall === undefined) return false;
    const [first] = queueAt?.(stall.from) ?? [];
    return first?.owner === who && test(first, stall);
  });
}

const isFirstAt = ({ queueAt }: Facts, key: Queued, at: number): boolean =>
  JSON.stringify(queueAt?.(at)[0]) === JSON.stringify(key);

const keptLock = (isBelieved: boolean) => (facts: Facts, who: string) =>
  heldAtStall(facts, who, (key, { to }) => {
    const end = Math.min(facts.truth.at, to - 1);
    const believes = facts.truth.costs.beliefs.some((one) => one.who === who && isDuring(one, end));
    const [{ stalls }] = facts.truth.costs.incidents(facts.truth.at);
    return [...stalls.map(({ from }) => from), end].every((at) => isFirstAt(facts, key, at)) && believes === isBelieved;
  });

/** The hold has ended, and not by the holder's own unlock. */
function lostLock(facts: Facts, who: string, fault: string): boolean {
  const { truth } = facts;
  return heldAtStall(facts, who, (key, { from }) => {
    const [, endedAt] = [...truth.appliedAt].find(([, at]) => at > from && !isFirstAt(facts, key, at)) ?? [];
    if (fault && !truth.costs.hadFault(who, fault, (endedAt ?? 0) - 1)) return false;
    return [...truth.applied.values()].some(
      (one) =>
        truth.appliedAt.get(one.key) === endedAt &&
        one.changes.some(({ kv }) => kv.key === key.key) &&
        truth.askerOf(one.key) !== who,
    );
  });
}

/** The Raft page gives the length of the last stall alone. */
export const LAST_STALL: Rule = [
  new RegExp(`no write could commit for (${TIME})`),
  ({ truth }, time) => {
    const [narrow, wide] = truth.costs.incidents(truth.at);
    const least = lengthOf(narrow.stalls.at(-1)?.blocked.slice(-1) ?? [], truth.at);
    return timeIn(time) >= least - ROUNDING && timeIn(time) <= lengthOf(wide.stalls.slice(-1), truth.at) + ROUNDING;
  },
];

export const COST_RULES: readonly Rule[] = [
  [new RegExp(`Writes (have )?stalled (?:(twice|\\d+ times), )?for (${TIME})(?: in all)?`), hasStalled],
  [/(\d+) (?:writes? )?failed(?:(, but took effect)|, of which (\d+) took effect anyway)?/, haveFailed],
  [new RegExp(`Writes took as long as (${TIME})`), tookAsLongAs],
  [/none has failed so far/, noneHasFailed],
  [
    /[Tt]he leader changed (once|twice|\d+ times)/,
    ({ truth }, times) => isBetween(truth, countIn(times), (incident) => leaderChangesIn(truth, incident)),
  ],
  [/(\w) keeps the lock/, (facts, who) => isStalled(facts) && keptLock(true)(facts, who)],
  [/(\w) kept the lock through the stalls?/, keptLock(true)],
  [/the lock stay(?:s|ed) with (\w) meanwhile/, keptLock(false)],
  [/(\w) lost the lock(?: while (paused|down|cut off))?/, lostLock],
];
