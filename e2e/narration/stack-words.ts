/** Reads the whole stack's English as a user would, and decides whether it is true. Unknown words count as false. */
import type { TxnRequest } from "../../engine/systems/etcd/core/api/messages.ts";
import type { TrueMember, Truth } from "./stack-truth.ts";

/** Whether a name such as "A’s key", "2 keys" or "backup" describes these keys. */
export function namesKeys(name: string, keys: readonly string[], truth: Truth, lock = ""): boolean {
  if (/^\d+ keys$/.test(name)) return Number.parseInt(name) === keys.length;
  if (name === "a key") return keys.length > 0;
  const [key = ""] = keys;
  if (keys.length !== 1) return false;
  const owner = /^(.+)’s key$/.exec(name)?.[1];
  if (owner === undefined) return key.endsWith(name.replace(/\*$/, ""));
  // Only a key that a client made for itself is that client's.
  if (!key.startsWith(`${lock}/`) || lock === "") return false;
  const put = truth.members.flatMap(({ history }) => history).find(({ kv }) => kv.key === key);
  return put === undefined || truth.leaseOwners.get(put.kv.lease) === owner;
}

const writtenBy = (txn: TxnRequest | null): string[] =>
  [...(txn?.success ?? []), ...(txn?.failure ?? [])].flatMap(
    (op) => (op.requestPut ?? op.requestDeleteRange)?.key ?? [],
  );

export function isTrueCell(text: string, entry: TrueMember["log"][number], truth: Truth, lock?: string): boolean {
  const { request, asker, changes } = truth.meaningOf(entry);
  const { put, deleteRange, txn, leaseGrant, leaseRevoke } = request;
  const lease = leaseGrant ?? leaseRevoke;
  // A member's own bookkeeping keeps its label.
  if ((lease ?? put ?? deleteRange ?? txn) === null) return text === "";
  if (lease !== null) {
    const owner = leaseGrant === null ? truth.leaseOwners.get(lease.id) : asker;
    const verbs = [leaseGrant === null ? "revoke" : "grant", ...(changes?.length === 0 ? ["no change:"] : [])];
    return verbs.some((verb) => [`${verb} a lease`, `${verb} ${owner}’s lease`].includes(text));
  }
  const names = (name: string, keys: readonly string[]): boolean => namesKeys(name, keys, truth, lock);
  const asked = [(put ?? deleteRange)?.key ?? writtenBy(txn)].flat();
  const mentions = (name: string): boolean => asked.some((key) => names(name, [key]));
  const changed = (isDeleted: boolean): string[] =>
    changes?.flatMap(({ tombstone, kv }) => (tombstone === isDeleted ? kv.key : [])) ??
    [(isDeleted ? deleteRange : put)?.key ?? []].flat();
  return matches(text, [
    [/^txn: put (.+), delete (.+)$/, (a, b) => names(a, changed(false)) && names(b, changed(true))],
    [
      /^(?:(\w+) puts|put) (.+)$/,
      (who, name) => (who || asker) === asker && names(name, changed(false)) && changed(true).length === 0,
    ],
    [
      /^(?:(\w+) deletes|delete) (.+)$/,
      (who, name) => (who || asker) === asker && names(name, changed(true)) && changed(false).length === 0,
    ],
    [/^(\w+) tries (.+)$/, (who, name) => who === asker && changes === undefined && mentions(name)],
    [/^(\w+) fails on (.+)$/, (who, name) => who === asker && changes?.length === 0 && mentions(name)],
    [/^txn on (.+)$/, (name) => txn !== null && changes === undefined && mentions(name)],
    [/^no change: (.+)$/, (name) => changes?.length === 0 && mentions(name)],
  ]);
}

type Rule = readonly [RegExp, (...parts: string[]) => boolean];

function matches(text: string, rules: readonly Rule[]): boolean {
  for (const [pattern, isTrue] of rules) {
    const found = pattern.exec(text);
    if (found !== null) return isTrue(...found.slice(1).map((part: string | undefined) => part ?? ""));
  }
  return false;
}

function isTrueSetback(who: string, cause: string, truth: Truth): boolean {
  return matches(cause, [
    [/^no renewal was answered before its own deadline$/, () => truth.wasLate.has(who)],
    [/^its lease had expired$/, () => truth.hasExpired(who)],
    [/^its key was no longer its own$|^its last request failed$/, () => !truth.wasLate.has(who)],
    [
      /^(?:its request to )?(n\d) (?:failed with .+|did not answer its request)$/,
      (id) => truth.askedBeforeGivingUp.get(who) === id,
    ],
  ]);
}

/** These explain how etcd works, and claim nothing about the run. */
const GENERAL =
  /^(No write can commit|Nothing commits without|The leader looks for|The new leader|No client waits|The servers have)/;

/** @param queue the owners of the lock's keys in the newest store, or null if no living member has that store */
export function isTrueSentence(text: string, truth: Truth, queue: readonly (string | undefined)[] | null): boolean {
  const wantsLock = (who: string): boolean => ["acquiring", "waiting"].includes(truth.states.get(who) ?? "");
  const { members, leader } = truth;
  const holds = (who: string): boolean => queue === null || queue[0] === who;
  const campaigns = ({ role }: TrueMember): boolean => role.endsWith("candidate");
  const listed = (list: string): string[] => list.split(/,? and |, /);
  const revocation = (): number =>
    leader?.log.findLast((entry) => entry.data.length > 0 && truth.meaningOf(entry).request.leaseRevoke)?.index ?? 0;
  const isStalled = (who: string, id: string, cause: string): boolean =>
    matches(cause, [
      [/^which has no quorum$/, () => !truth.reachesQuorum(id)],
      [/^which is paused$/, () => truth.member(id)?.isPaused === true],
      [/^which reaches no leader$/, () => leader === undefined || !truth.isLinked(id, leader.id)],
      [/^which it cannot reach$/, () => !truth.isLinked(`c${"ABCDE".indexOf(who) + 1 || 1}`, id)],
      [/^which waits for a slow disk$/, () => truth.slowDisks.size > 0],
      [/^which forwarded it to a leader that is gone$/, () => leader !== undefined && leader.term > 1],
      [/^which is down$/, () => truth.member(id) === undefined],
      // This says little, so it must not stand in for a fault that is there to be named.
      [
        /^which has not answered yet$/,
        () =>
          truth.member(id)?.isPaused === false &&
          truth.isLinked(`c${"ABCDE".indexOf(who) + 1 || 1}`, id) &&
          leader !== undefined &&
          truth.isLinked(id, leader.id),
      ],
      [/^but is not in the leader’s log$/, () => leader !== undefined],
    ]);
  return matches(text, [
    [GENERAL, () => true],
    [/^The cluster has no leader$/, () => leader === undefined],
    [/^The cluster has no quorum$/, () => members.every(({ id, isPaused }) => isPaused || !truth.reachesQuorum(id))],
    [
      /^(n\d) has lost its quorum$/,
      (id) => truth.member(id)?.role === "leader" && !truth.reachesQuorum(id, truth.member(id)?.term),
    ],
    [
      /^The leader, (n\d), is paused$/,
      (id) => members.some((one) => one.id === id && one.role === "leader" && one.isPaused),
    ],
    [/^(n\d.*) (?:is|are) paused$/, (ids) => listed(ids).every((id) => truth.member(id)?.isPaused)],
    [/^(n\d) starts an election$/, (id) => members.some((one) => one.id === id && campaigns(one) && !one.isPaused)],
    [
      /^A split vote: no candidate has (\d) votes$/,
      (needed) =>
        members.filter(campaigns).length > 1 &&
        members.every(
          ({ id, term }) => members.filter((one) => one.term === term && one.vote === id).length < Number(needed),
        ),
    ],
    [
      /^Two leaders, and only (n\d) can commit$/,
      (id) => leader?.id === id && members.filter(({ role }) => role === "leader").length > 1,
    ],
    [
      /^(n\d) still thinks that it leads, but it reaches no majority$/,
      (id) => truth.member(id)?.role === "leader" && !truth.reachesQuorum(id),
    ],
    [/^(\w) (?:gave up|let go of the lock): (.+)$/, (who, cause) => isTrueSetback(who, cause, truth)],
    [/^(\w)’s lease has expired, so it is no longer queued$/, (who) => !queue?.includes(who) && truth.hasExpired(who)],
    [/^(\w) has crashed, but its key is still queued$/, (who) => queue?.includes(who, 1) ?? true],
    [/^(\w) tries to take the lock, and fails$/, (who) => truth.failedTransactions.has(who)],
    [/^If \w+\(".+"\) [=!<>]+ \S+$/, () => truth.failedTransactions.size > 0],
    [/^For (\w) (?:it|that) was \S+, so Else ran$/, (who) => truth.failedTransactions.has(who)],
    [/^Fencing refused (\w)’s write$/, (who) => truth.refusal?.who === who],
    [
      /^Its token, (\d+), is older than (\d+), which has already been seen$/,
      (token, greatest) => truth.refusal?.token === token && truth.refusal.greatest === greatest,
    ],
    [/^Several members start elections$/, () => members.filter(campaigns).length > 1],
    [/^(n\d) is elected for term (\d+)$/, (id, term) => leader?.id === id && leader.term === Number(term)],
    [
      /^The majority, (.+), carries on$/,
      (ids) =>
        leader !== undefined &&
        listed(ids).includes(leader.id) &&
        listed(ids).length > 1 &&
        listed(ids).every((id) => truth.member(id)?.isPaused === false && truth.isLinked(leader.id, id)),
    ],
    [/^Writes wait for a slow disk$/, () => truth.slowDisks.size > 0],
    [/^An fsync takes up to .* on (.+)$/, (ids) => listed(ids).every((id) => truth.slowDisks.has(id))],
    [
      /^(\w+)’s \w+ went to (n\d), (.+)$/,
      (who, id, cause) => truth.called.get(who === "etcdctl" ? "A" : who) === id && isStalled(who, id, cause),
    ],
    [/^(\w+)’s watch is on (n\d), (.+)$/, isStalled],
    [
      /^(\w)(?: still holds the lock|’s key still blocks the lock| holds the lock.*| is about to unlock| has crashed, but.*)$/,
      holds,
    ],
    [/^(\w) unlocks, and (\w) is next$/, (who, next) => queue?.find((owner) => owner !== who) === next],
    [/^An orphaned key of (\w) holds the lock$/, holds],
    [/^(\w) thinks it holds the lock, but does not$/, (who) => queue?.[0] !== who],
    [/^(?:The lock is free|All clients have exited)$/, () => !queue?.length],
    [/^(.+) (?:is|are) queued$/, (all) => listed(all).every((who) => queue?.includes(who, 1) ?? true)],
    [/^(\w) must wait for Raft$/, wantsLock],
    [/^(\d+) clients are waiting$/, (count) => [...truth.states.keys()].filter(wantsLock).length >= Number(count)],
    [/^etcdctl is waiting$/, () => truth.called.has("A")],
    [/^(\w.*) (?:is|are) waiting$/, (all) => listed(all).every(wantsLock)],
    [
      /^(\w)’s lease has expired$/,
      (who) =>
        leader?.keys.some(
          ({ lease }) => truth.leaseOwners.get(lease) === who && (leader.expiries.get(lease) ?? 0) <= truth.at,
        ) === true,
    ],
    [
      /^The leader proposed its revocation as entry (\d+)$/,
      (index) => leader !== undefined && leader.commit < Number(index) && Number(index) <= revocation(),
    ],
    [
      /^(\w)’s key stays until the leader hears that a majority has it$/,
      (who) => holds(who) && (leader?.commit ?? 0) < revocation(),
    ],
    [
      /^\w’s key stays until a majority has stored that$/,
      () => 2 * members.filter(({ durable }) => durable >= revocation()).length <= members.length,
    ],
  ]);
}
