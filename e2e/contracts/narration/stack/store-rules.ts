/** The sentences about what the terminals have asked for, and what has become of that. */
import { SECOND } from "../../../../engine/index.ts";
import { type Facts, isSameSet, letterOf, listed, type Rule } from "./rule.ts";
import { type Applied, keysAfter, type TrueCall, type Truth } from "./truth.ts";

const WHO = "(etcdctl|t\\d|writer)";
const rule = (source: string, test: Rule[1]): Rule => [new RegExp(source), test];

/** A long request is quoted only in part. */
export const quotes = (what: string, { label }: Pick<TrueCall, "label">): boolean =>
  what.endsWith("…") ? label.startsWith(what.slice(0, -1)) : label === what;

/** Only the latest request with these words counts. */
function callsOf({ truth }: Facts, who: string, what: string): TrueCall[] {
  return [...truth.calls.values()].filter((call) => call.who === letterOf(who) && quotes(what, call)).slice(-1);
}

function hadNoEffect({ applied }: Truth, { key }: TrueCall): boolean {
  const { changes = [], granted = null, ended = null } = applied.get(key ?? "") ?? {};
  return changes.length === 0 && granted === null && ended === null;
}

/** The entries from the one that made the latest revision on. Anything before that is no longer news. */
function latestApplied({ applied }: Truth): Applied[] {
  const all = [...applied.values()];
  return all.slice(
    Math.max(
      0,
      all.findLastIndex(({ changes }) => changes.length > 0),
    ),
  );
}

function appliedBy({ truth }: Facts, who: string): Applied[] {
  return latestApplied(truth).filter(({ key }) => truth.askerOf(key) === letterOf(who));
}

function endedLeases({ truth }: Facts, who: string): Applied[] {
  return latestApplied(truth).filter(({ ended }) => truth.leaseOwners.get(ended ?? "") === letterOf(who));
}

/** Whether the change before the latest of one of the keys just written was the expiry of this client's lease. */
function followsExpiry({ truth }: Facts, who: string): boolean {
  const writes = [...truth.applied.values()].filter(({ changes }) => changes.length > 0);
  return (writes.at(-1)?.changes ?? []).some(({ kv: { key } }) => {
    const ended = writes.slice(0, -1).findLast(({ changes }) => changes.some(({ kv }) => kv.key === key))?.ended ?? "";
    return truth.expired.has(ended) && truth.leaseOwners.get(ended) === letterOf(who);
  });
}

/** The time that each lease of this client has left on the leader. It is negative once the lease has run out. */
function timesLeft({ truth }: Facts, who?: string): (readonly [lease: string, left: number])[] {
  const ended = new Set<string | null>([...truth.applied.values()].map((one) => one.ended));
  const leases = [...truth.leaseOwners].filter(([id, owner]) => !ended.has(id) && (!who || owner === letterOf(who)));
  return leases.map(([id]) => [id, (truth.leader?.expiries.get(id) ?? 0) - truth.at] as const);
}

function keysUnder({ truth }: Facts, lease: string): number {
  return keysAfter(truth.history).filter((kv) => kv.lease === lease).length;
}

/** The first write after an expiry is told without its revision. */
function revisionIn({ line, truth }: Facts): number {
  return Number(line.includes("the first write") ? truth.history.at(-1)?.main : /revision (\d+)/.exec(line)?.[1]);
}

const hasRunOut = (facts: Facts, who?: string): boolean =>
  timesLeft(facts, who).some(([id, left]) => left <= 0 || facts.truth.expired.has(id));

/** The exit code of a command, or null while it runs. Undefined unless it is the latest. */
function exitCodeOf({ truth: { command } }: Facts, who: string, what: string): number | null | undefined {
  return command?.who === letterOf(who) && quotes(what, { label: command.text }) ? command.code : undefined;
}

export const STORE_RULES: readonly Rule[] = [
  rule(`${WHO} ran “(.+)”`, (facts, who, what) => exitCodeOf(facts, who, what) === 0),
  rule(`${WHO}’s “(.+)” failed`, (facts, who, what) => Boolean(exitCodeOf(facts, who, what))),
  rule(`${WHO} sends “(.+)” to (n\\d)`, (facts, who, what, id) =>
    callsOf(facts, who, what).some(({ member }) => member === id),
  ),
  rule(`(n\\d) has answered ${WHO}’s “(.+)”`, (facts, id, who, what) =>
    callsOf(facts, who, what).some(
      ({ member, isAnswered, key }) => member === id && (isAnswered || facts.truth.applied.has(key ?? "")),
    ),
  ),
  rule(`${WHO}’s “(.+)” has had no answer`, (facts, who, what) =>
    callsOf(facts, who, what).some(({ isAnswered, error }) => !isAnswered || error !== undefined),
  ),
  rule(`${WHO}’s “(.+)” reached no log`, (facts, who, what) =>
    callsOf(facts, who, what).some(({ key }) => !facts.truth.applied.has(key ?? "")),
  ),
  rule(`${WHO}’s “(.+)” had no effect`, (facts, who, what) =>
    callsOf(facts, who, what).some((call) => hadNoEffect(facts.truth, call)),
  ),
  [
    /It is in the log, but made no revision/,
    ({ truth }) =>
      latestApplied(truth).some(
        ({ changes, key }) => changes.length === 0 && truth.askerOf(key) && !truth.applied.get(key)?.granted,
      ),
  ],
  [/etcdserver: .+/, ({ truth, line }) => [...truth.calls.values()].findLast(({ error }) => error)?.error === line],
  [/etcdctl is waiting/, ({ truth }) => truth.called.size > 0 && !truth.isHealthy],
  rule(`${WHO} puts (\\S+) = “(.*)”(?: and changes (\\d+) more keys?)?`, (facts, who, key, value, more) =>
    appliedBy(facts, who).some(
      ({ changes }) =>
        changes.length === 1 + Number(more) &&
        changes.some(({ kv, tombstone }) => !tombstone && kv.key === key && kv.value === value),
    ),
  ),
  rule(`${WHO} deletes (\\S+)(?: and (\\d+) more keys?)?`, (facts, who, key, more) =>
    appliedBy(facts, who).some(
      ({ changes }) =>
        changes.length === 1 + Number(more) &&
        changes[0]?.kv.key === key &&
        changes.every(({ tombstone }) => tombstone),
    ),
  ),
  rule(`${WHO} wrote (\\S+)`, (facts, who, key) =>
    appliedBy(facts, who).some(({ changes }) => changes.some(({ kv }) => kv.key === key)),
  ),
  rule(`It was the first write to that key after ${WHO}’s lease expired`, followsExpiry),
  [/That is revision (\d+)/, ({ truth }, revision) => truth.history.at(-1)?.main === Number(revision)],
  [
    /Watch events were sent to (.+)/,
    (facts, names) =>
      isSameSet(
        listed(names).map(letterOf),
        [...facts.truth.told].flatMap(([who, revisions]) => (revisions.has(revisionIn(facts)) ? who : [])),
      ),
  ],
  rule(`${WHO}’s lease (expired|was revoked)`, (facts, who, how) =>
    endedLeases(facts, who).some(({ key }) => (facts.truth.askerOf(key) === undefined) === (how === "expired")),
  ),
  [/It had no keys/, ({ truth }) => latestApplied(truth).some(({ ended, changes }) => ended && changes.length === 0)],
  [
    /etcd deleted (.+) in revision (\d+)/,
    ({ truth }, keys, revision) =>
      isSameSet(
        listed(keys),
        truth.history.flatMap(({ main, tombstone, kv }) => (main === Number(revision) && tombstone ? kv.key : [])),
      ),
  ],
  rule(`${WHO}’s (?:earlier )?lease expires in (\\d+)\\ss`, (facts, who, seconds) =>
    timesLeft(facts, who).some(([, left]) => Math.abs(left / SECOND - Number(seconds)) <= 1),
  ),
  rule(`${WHO}’s lease has run out`, hasRunOut),
  [/The leader revokes it through the Raft log, which deletes any keys attached to it/, (facts) => hasRunOut(facts)],
  [
    /No key is attached to it, so nothing will be deleted/,
    (facts) => timesLeft(facts).some(([id]) => keysUnder(facts, id) === 0),
  ],
  [
    /Unless a keep-alive renews it, etcd will delete its (?:key|(\d+) keys in one revision)/,
    (facts, count) => timesLeft(facts).some(([id]) => keysUnder(facts, id) === Number(count || 1)),
  ],
  [
    /(n\d) answers: FAILURE/,
    ({ truth }, id) =>
      [...truth.calls.values()]
        .filter(({ label }) => label.startsWith("txn"))
        .slice(-1)
        .some((call) => call.member === id && call.isAnswered),
  ],
  [
    /value\("(\S+)"\) = "(\w*)" was false: (?:the key does not exist|the key’s value was "(\w*)")/,
    ({ truth }, key, wanted, actual) =>
      latestApplied(truth).some(({ revision, changes }) => {
        const before = keysAfter(truth.history.filter(({ main }) => main <= revision - Math.sign(changes.length)));
        const value = before.find((kv) => kv.key === key)?.value ?? "";
        return (
          value === actual && value !== wanted && [...truth.calls.values()].some(({ label }) => label.startsWith("txn"))
        );
      }),
  ],
  [/So the failure branch ran/, ({ line }) => line.includes(" was false")],
];
