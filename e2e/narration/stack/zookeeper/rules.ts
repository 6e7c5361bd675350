/** The sentences and steps of ZooKeeper's picture. */
import { CLUSTER_RULES } from "../cluster-rules.ts";
import { LOCK_RULES } from "../lock-rules.ts";
import { type Facts, isTrue, type Rule } from "../rule.ts";
import { ZooKeeperTruth } from "./truth.ts";

type Known = Facts<ZooKeeperTruth>;

const isFirst = ({ queue }: Known, who: string): boolean => queue[0]?.owner === who;
const isLeaderless = ({ truth }: Known): boolean => truth.leader === undefined;
const leads = ({ truth: { leader } }: Known, id: string): boolean => leader?.id === id && leader.term > 1;
const hasStopped = ({ truth }: Known, who: string): boolean =>
  truth.stoppedOffline.has(who) && !truth.believers.has(who);
const hasRunOut = ({ truth }: Known, who: string): boolean => truth.ranOut.has(who);
const hasOwned = ({ truth }: Known, who: string, isGone: boolean): boolean =>
  [...truth.znodes.values()].some(({ owner, isDeleted }) => owner === who && isDeleted === isGone);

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
  [/(\w)’s session has expired/, hasRunOut],
  [/Its znode is deleted once a majority has that in the log/, ({ truth }) => truth.ranOut.size > 0],
  [/(\w)’s old znode blocks the lock/, like("$’s orphaned key blocks the lock")],
  [
    /(\w) has crashed, but its znode blocks the lock/,
    (facts, who) => isFirst(facts, who) && facts.truth.crashed.has(who),
  ],
  [/It stays until its session ends/, ({ queue }) => queue.length > 0],
  [
    /An earlier holder’s session ended, and it did not notice/,
    (facts) => [...facts.truth.believers].some((who) => hasRunOut(facts, who)),
  ],

  // The steps of its own that are done.
  [/a majority elects (n\d)/, leads],
  [
    /clients reconnect/,
    ({ truth }) =>
      [...truth.states.keys()].every(
        (who) => truth.connectedAt.has(who) || truth.paused.has(who) || truth.crashed.has(who),
      ),
  ],
  [/the leader expires (\w)’s session/, hasRunOut],
  [/(\w)’s znode gets the next number/, (facts, who) => hasOwned(facts, who, false)],
  [/(\w)’s znode is deleted/, (facts, who) => hasOwned(facts, who, true)],
  [/(\w)’s watch fires/, ({ truth }, who) => truth.firedAt.has(who)],
  [/(\d+) watches fire/, ({ truth }, count) => truth.watched.size >= Number(count) && truth.firedAt.size > 0],
  ...CLUSTER_RULES,
  ...LOCK_RULES,
];
