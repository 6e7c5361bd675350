/** The sentences of ZooKeeper's picture. */
import { SECOND } from "../../../../../engine/index.ts";
import { CLUSTER_RULES, isJustElected } from "../cluster-rules.ts";
import { hasLapsed, LOCK_RULES } from "../lock-rules.ts";
import { type Facts, isTrue, type Rule } from "../rule.ts";
import type { ZooKeeperTruth } from "./truth.ts";

type Known = Facts<ZooKeeperTruth>;

const isFirst = ({ queue }: Known, who: string): boolean => queue[0]?.owner === who;
const isLeaderless = ({ truth }: Known): boolean => truth.leader === undefined;
const leads = (facts: Known, id: string): boolean => facts.truth.leader?.id === id && isJustElected(facts);
const hasStopped = ({ truth }: Known, who: string): boolean =>
  truth.stoppedOffline.has(who) && !truth.believers.has(who);

/** The sessions whose expiry a leader has proposed, and which is not applied yet or was only a moment ago. */
function expiring({ truth }: Known): string[] {
  const isOpen = (index: number): boolean => truth.isRecent(truth.effects.get(index)?.at ?? truth.at, SECOND);
  const entries = truth.entries.filter(({ label, index }) => label.startsWith("expire ") && isOpen(index));
  return entries.map(({ label }) => label.slice("expire ".length));
}

/** It is true whenever this sentence of etcd's picture would be. */
const like =
  (sentence: string): Rule<ZooKeeperTruth>[1] =>
  (facts, who = "") =>
    isTrue(sentence.replace("$", who), facts, [...CLUSTER_RULES, ...LOCK_RULES]);

export const ZOOKEEPER_RULES: readonly Rule<ZooKeeperTruth>[] = [
  [/(\w) is disconnected, and stops/, (facts, who) => hasStopped(facts, who) && !facts.truth.connectedAt.has(who)],
  [/Its znode stays/, (facts) => isFirst(facts, /(\w) is disconnected/.exec(facts.line)?.[1] ?? "")],
  [/(\w) cannot know that its session will survive, so it lets go/, hasStopped],
  [/(\w) let go of the lock: it had lost its connection/, hasStopped],
  [/(\w) (?:let go of the lock|gave up): its session had expired/, ({ truth }, who) => truth.heardOfExpiry.has(who)],
  [
    /The ensemble has no working leader|A server that misses its leader drops its clients|Their znodes stay/,
    isLeaderless,
  ],
  [/The ensemble has no quorum/, like("The cluster has no quorum")],
  [/(n\d) is the new leader/, leads],
  [/It has every committed znode, and restarts the sessions’ timers/, like("The new leader has every committed key")],
  [/(\w)’s znode is still first/, isFirst],
  [
    /(\w)’s (old )?session has expired/,
    (facts, who, old) =>
      expiring(facts).some(
        (id) => facts.truth.sessionOwners.get(id) === who && facts.truth.isOldSession(id) === (old !== ""),
      ),
  ],
  [
    /(\w)’s session has expired, so it is no longer queued/,
    (facts, who) => hasLapsed(facts, who) && facts.truth.hasExpired(who),
  ],
  [/Its znode is deleted once a majority has that in the log/, (facts) => expiring(facts).length > 0],
  [/(\w)’s old znode blocks the lock/, like("$’s orphaned key blocks the lock")],
  [
    /(\w) has crashed, but its znode blocks the lock/,
    (facts, who) => isFirst(facts, who) && facts.truth.crashed.has(who),
  ],
  [/It stays until its session ends/, ({ queue }) => queue.length > 0],
  [
    /An earlier holder’s session ended, and it did not notice/,
    ({ truth }) => [...truth.believers].some((who) => truth.hasExpired(who)),
  ],
  [/(\w) has crashed, but its znode is still queued/, like("$ has crashed, but its key is still queued")],
  ...CLUSTER_RULES,
  ...LOCK_RULES,
];
