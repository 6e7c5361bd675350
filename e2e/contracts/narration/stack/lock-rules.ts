/** The sentences about a lock and its clients. */
import { SECOND } from "../../../../engine/index.ts";
import { type Facts, isSameSet, listed, type Rule } from "./rule.ts";
import { isAsking, keysAfter } from "./truth.ts";

const NAMES = "([A-Z](?:(?:,| and) [A-Z])*)";

const holds = ({ queue }: Facts, who: string): boolean => queue[0]?.owner === who;
const believes = ({ truth }: Facts, who: string): boolean => truth.believers.has(who);
const isQueued = ({ queue }: Facts, who: string): boolean => queue.slice(1).some(({ owner }) => owner === who);
const isWrong = (facts: Facts): boolean => [...facts.truth.believers].some((who) => !holds(facts, who));

/** A failure of the lock stays in the headline for this long. */
const DAMAGE_SHOWN = 6 * SECOND;

/** Whether the client still waits, although the queue has lost its key or znode. Only such a name has a slash. */
export function hasLapsed({ truth, queue }: Pick<Facts, "truth" | "queue">, who: string): boolean {
  const identity = truth.identities.get(who);
  return (
    truth.states.get(who) === "waiting" &&
    !!identity?.includes("/") &&
    truth.hasHad(identity) &&
    queue.every(({ key }) => key !== identity)
  );
}

const wantsLock = (facts: Facts, who: string): boolean =>
  isAsking(facts.truth.states.get(who)) && !hasLapsed(facts, who);

/** A holder that has yet to hear of its turn no longer waits, unless the first key is one that it has left behind. */
function waitersOf(facts: Facts): string[] {
  const { truth } = facts;
  return [...truth.states.keys()].filter(
    (who) => wantsLock(facts, who) && (!holds(facts, who) || isOrphanFirst(facts)),
  );
}

function isOrphanFirst({ truth, queue: [first] }: Facts): boolean {
  const { key, holderIdentity, owner = "" } = first ?? {};
  if (key === undefined || truth.believers.has(owner)) return false;
  const hasLeft = ["done", "gave-up", "failed"].includes(truth.states.get(owner) ?? "");
  const identity = truth.identities.get(owner);
  // A client learns the name of its znode only from the answer to its request. One whose name it has dropped is old.
  if (holderIdentity === key && identity == null) return hasLeft || truth.leaseOwners.has(key);
  if (holderIdentity !== undefined) return hasLeft || identity !== holderIdentity;
  const lease = keysAfter(truth.history).find((kv) => kv.key === key)?.lease;
  const lastLease = [...truth.leaseOwners].findLast(([id, who]) => who === owner && /^\d+$/.test(id))?.[0];
  // A lock with one key tells its holders apart by their leases.
  const hasOtherKey = identity == null || (identity.includes("/") && identity !== key);
  return hasLeft || hasOtherKey || lease !== lastLease;
}

function revocationIndex({ truth }: Facts): number {
  return (
    truth.leader?.log.findLast((entry) => entry.data.length > 0 && truth.meaningOf(entry).request.leaseRevoke)?.index ??
    0
  );
}

function hasRunOut({ truth }: Facts, who: string): boolean {
  const { keys = [], expiries } = truth.leader ?? {};
  return keys.some(({ lease }) => truth.leaseOwners.get(lease) === who && (expiries?.get(lease) ?? 0) <= truth.at);
}

function overwrote({ truth }: Facts, who: string, other: string): boolean {
  const { writes } = truth;
  return writes.some(
    (write, i) =>
      truth.isRecent(write.at, DAMAGE_SHOWN) &&
      write.who === who &&
      writes[i - 1]?.who === other &&
      write.value <= (writes[i - 1]?.value ?? 0),
  );
}

const FIELDS = { create_revision: "createRevision", mod_revision: "modRevision", version: "version" } as const;

/** The comparison is the first half of the line, and its result the second. */
function compared({ truth, line }: Facts): { readonly who: string; readonly actual: string }[] {
  const [, field = "", key = "", wanted = ""] = /If (\w+)\("([^"]+)"\) = (\d+)\./.exec(line) ?? [];
  const name = Object.entries(FIELDS).find(([text]) => text === field)?.[1];
  return [...truth.states.keys()].flatMap((who) =>
    truth.failedTransactionsOf(who).flatMap(({ txn, revision }) => {
      if (name === undefined || !txn.compare.some((one) => one.key === key && String(one[name] ?? 0) === wanted))
        return [];
      const then = keysAfter(truth.history.filter(({ main }) => main <= revision));
      const actual = String(then.find((kv) => kv.key === key)?.[name] ?? 0);
      return actual === wanted ? [] : { who, actual };
    }),
  );
}

export const LOCK_RULES: readonly Rule[] = [
  [/(\w) (?:still )?holds the lock/, (facts, who) => holds(facts, who) && believes(facts, who) && !isWrong(facts)],
  [/(\w) holds the lock, and is paused/, (facts, who) => holds(facts, who) && facts.truth.paused.has(who)],
  [/(\w) holds the lock and does not know it/, (facts, who) => holds(facts, who) && !believes(facts, who)],
  [/(\w)’s key still blocks the lock/, (facts, who) => holds(facts, who) && !believes(facts, who)],
  [
    /(\w) is unlocking/,
    (facts, who) => holds(facts, who) && ["releasing", "gave-up"].includes(facts.truth.states.get(who) ?? ""),
  ],
  [
    /(\w) has crashed, but (?:still holds the lock on the servers|the lock is assigned to it)/,
    (facts, who) => holds(facts, who) && facts.truth.crashed.has(who),
  ],
  [
    /(\w) has crashed, but its key is still queued/,
    (facts, who) => isQueued(facts, who) && facts.truth.crashed.has(who),
  ],
  [/An orphaned key of (\w) holds the lock/, (facts, who) => holds(facts, who) && isOrphanFirst(facts)],
  [/(\w)’s orphaned key blocks the lock/, (facts, who) => holds(facts, who) && isOrphanFirst(facts)],
  [
    /(\w) unlocks, and (\w) is next/,
    (facts, who, next) => !believes(facts, who) && facts.queue.find(({ owner }) => owner !== who)?.owner === next,
  ],
  [/The lock is free/, ({ queue }) => queue.length === 0],
  [/The clients’ work is over/, (facts) => facts.queue.length === 0 && waitersOf(facts).length === 0],
  [/No client waits for it/, (facts) => waitersOf(facts).length === 0],
  [new RegExp(`${NAMES} (?:is|are) queued`), (facts, all) => listed(all).every((who) => isQueued(facts, who))],
  [new RegExp(`${NAMES} (?:is|are) waiting`), (facts, all) => listed(all).every((who) => wantsLock(facts, who))],
  [/(\d+) clients are (?:waiting|queued)/, (facts, count) => waitersOf(facts).length === Number(count)],
  [/(\w) must wait for Raft/, (facts, who) => wantsLock(facts, who) && hasRunOut(facts, facts.queue[0]?.owner ?? "")],
  [
    /(\w)’s (old )?lease has expired/,
    (facts, who, old) => {
      const lease = facts.truth.leader?.keys.find(({ key }) => key === facts.queue[0]?.key)?.lease ?? "";
      return hasRunOut(facts, who) && facts.truth.isOldLease(who, lease) === (old !== "");
    },
  ],
  [
    /(\w)’s lease has expired, so it is no longer queued/,
    (facts, who) => hasLapsed(facts, who) && facts.truth.hasExpired(who),
  ],
  [/(\w)’s (?:lease|session) has ended, so it is no longer queued/, hasLapsed],
  [
    /(\w)’s (?:key|znode) was deleted, so it is no longer queued/,
    (facts, who) => hasLapsed(facts, who) && !facts.truth.hasExpired(who),
  ],
  [
    /The leader looks for expired leases every 0\.5 s, and then revokes them through the log/,
    (facts) => hasRunOut(facts, facts.queue[0]?.owner ?? ""),
  ],
  [
    /The leader proposed its revocation as entry (\d+)/,
    (facts, index) =>
      (facts.truth.leader?.commit ?? Infinity) < Number(index) && Number(index) <= revocationIndex(facts),
  ],
  [
    /(\w)’s key stays until the leader hears that a majority has it/,
    (facts, who) => holds(facts, who) && (facts.truth.leader?.commit ?? 0) < revocationIndex(facts),
  ],
  [/(\w) tries to take the lock, and fails/, ({ truth }, who) => truth.failedTransactionsOf(who).length > 0],
  [/If \w+\("[^"]+"\) = \d+/, (facts) => compared(facts).length > 0],
  [
    /For (\w) (?:it was (\d+)|that was false), so Else ran/,
    (facts, who, value) => compared(facts).some((one) => one.who === who && (value === "" || one.actual === value)),
  ],
  // Several clients claim the lock.
  [
    /(\w) thinks it holds the lock, but does not/,
    (facts, who) => isSameSet(facts.truth.believers, [who]) && isWrong(facts),
  ],
  [/The servers have granted it to another client/, (facts) => facts.queue.length > 0 && isWrong(facts)],
  [/The servers have no holder/, (facts) => facts.queue.length === 0 && isWrong(facts)],
  [
    new RegExp(`${NAMES} (both|all) think they hold the lock`),
    ({ truth }, all, word) =>
      isSameSet(truth.believers, listed(all)) && (word === "both") === (truth.believers.size === 2),
  ],
  [
    /An earlier holder’s lease expired, and it did not notice/,
    ({ truth }) => [...truth.believers].some((who) => truth.hasExpired(who)),
  ],
  [
    /(?:An earlier holder’s key was deleted, and it did not notice|The lock had expired|Another client had overwritten the value)/,
    isWrong,
  ],
  [/(?:A waiter mistook [\w’ ]+ for its turn|A waiter misread its position in the queue)/, isWrong],
  [/At least one client was not in the queue at all/, isWrong],
  [
    /(Two|\d+) clients claimed the lock at once/,
    ({ truth }, words) => {
      const count = words === "Two" ? 2 : Number(words);
      // Those that stop believing one by one stay in the count until the last two have.
      return (
        (truth.believers.size === count || truth.crowds.has(count)) &&
        (truth.believers.size > 1 || truth.isRecent(truth.crowds.get(2), DAMAGE_SHOWN))
      );
    },
  ],
  [/(\w) overwrote (\w)’s update/, overwrote],
  [
    /(\w) read (\d+), and later wrote (\d+) over the (\d+) that (\w) had written meanwhile/,
    (facts, who, read, wrote, over, other) =>
      overwrote(facts, who, other) &&
      Number(wrote) === Number(read) + 1 &&
      facts.truth.writes.some((one) => one.who === who && one.value === Number(wrote)) &&
      facts.truth.writes.some((one) => one.who === other && one.value === Number(over)),
  ],
  [
    /Fencing refused (\w)’s write/,
    ({ truth }, who) => truth.refusal?.who === who && truth.isRecent(truth.refusal.at, DAMAGE_SHOWN),
  ],
  [
    /Its token, (\d+), is older than (\d+), which has already been seen/,
    ({ truth: { refusal } }, token, greatest) => refusal?.token === token && refusal.greatest === greatest,
  ],
];
