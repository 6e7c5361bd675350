/** The sentences and steps of Redis's picture. */
import { MS, SECOND } from "../../../../engine/index.ts";
import { WARM_UP } from "../../../../engine/labs/config.ts";
import { WALL_AT_START } from "../../../../engine/sim/clock.ts";
import { LOCK_RULES } from "../lock-rules.ts";
import { type Facts, isTrue, listed, type Rule } from "../rule.ts";
import { RedisTruth } from "./truth.ts";

type Known = Facts<RedisTruth>;

/** How each name in the picture looks on the wire. */
const WIRE: Readonly<Record<string, RegExp>> = {
  "SET NX": /^SET .* NX |'NX'/,
  renew: /^SET .* IFEQ |'pexpire'/,
  DEL: /^DEL |'del'/,
};

export const isCommand = (name: string, words: string): boolean =>
  WIRE[name]?.test(words) ?? words.startsWith(`${name} `);

/** A paused server runs a command long after it was sent. */
function hasJustSent({ truth: { sent, executed, at } }: Known, who: string, ...names: string[]): boolean {
  const matches = (one: (typeof sent)[number]): boolean =>
    one.who === who && names.some((name) => isCommand(name, one.words));
  return (
    sent.findLast(matches) !== undefined &&
    (sent.findLast((one) => one.who === who) === sent.findLast(matches) ||
      [sent, executed].some((all) => (all.findLast(matches)?.at ?? 0) > at - SECOND))
  );
}

const leads = ({ truth }: Known, id: string): boolean => truth.server(id)?.isPrimary === true;
const replicas = ({ truth }: Known): string[] => truth.servers.flatMap(({ id, isPrimary }) => (isPrimary ? [] : id));
const reachedReplicas = (facts: Known): string[] =>
  replicas(facts).filter((id) => facts.truth.runs(id) && facts.truth.isLinked("s1", id));
const canFailOver = (facts: Known): boolean => facts.truth.runs("s1") && reachedReplicas(facts).length > 0;
const wasPromoted = ({ truth }: Known, id: string): boolean =>
  truth.turns.findLast(({ server }) => server === id)?.what === "primary replicaof";
const hasExpired = ({ truth }: Known, who: string): boolean =>
  truth.deletions.some(({ owner, why, at }) => owner === who && why === "expired" && at > truth.at - SECOND);

/** The owners of the keys when this server was promoted, or else at each change of role since it last started. */
function atTakeover(
  facts: Known,
  id: string,
  test: (own: string | undefined, others: (string | undefined)[]) => boolean,
): boolean {
  const { turns } = facts.truth;
  const since = turns.slice(turns.findLastIndex(({ server }) => server === id));
  const others = [...new Set(turns.map(({ server }) => server))].filter((other) => other !== id);
  return since.some(({ owners }) =>
    test(
      owners[id],
      others.map((other) => owners[other]),
    ),
  );
}

const lacked = (facts: Known, id: string, who: string): boolean =>
  atTakeover(facts, id, (own, others) => own !== who && others.includes(who));
const keptOld = (facts: Known, id: string, who: string): boolean =>
  atTakeover(facts, id, (own, others) => own === who && others.some((other) => (other ?? who) === who));
const primaries = ({ truth }: Known): string[] => truth.servers.flatMap(({ id, isPrimary }) => (isPrimary ? id : []));
const ownerAtCrash = ({ truth }: Known, id: string): string | undefined =>
  truth.turns.findLast(({ server, what }) => server === id && what === "crashed")?.owners[id];

export const REDIS_RULES: readonly Rule<RedisTruth>[] = [
  [/The primary, (n\d), is down/, (facts, id) => facts.truth.crashed.has(id) && primaries(facts).length === 0],
  [/The primary, (n\d), is paused/, (facts, id) => facts.truth.paused.has(id) && leads(facts, id)],
  [
    /(n\d) is a replica again, so there is no primary/,
    (facts, id) => replicas(facts).includes(id) && primaries(facts).length === 0,
  ],
  [/The sentinel cannot reach (n\d)/, ({ truth }, id) => !truth.isLinked("s1", id)],
  [
    /The only server is (down|paused)/,
    ({ truth }, how) =>
      (how === "down" ? truth.crashed : truth.paused).has("n1") && truth.turns.every(({ server }) => server === "n1"),
  ],
  [/There is no replica to take over/, (facts) => replicas(facts).length === 0],
  [/(\w) keeps working/, ({ truth }, who) => truth.believers.has(who) && truth.runs(who)],
  [/The sentinel is not running, so nobody would promote a replica/, ({ truth }) => !truth.runs("s1")],
  [
    /The sentinel reaches no replica that it could promote/,
    (facts) =>
      reachedReplicas(facts).length <= Number(primaries(facts).length === 0) &&
      reachedReplicas(facts).every((id) =>
        facts.truth.turns.some(({ server, what }) => server === id && what.startsWith("primary")),
      ),
  ],
  [
    /The sentinel takes another server for the primary/,
    ({ truth }) =>
      truth.turns.some(({ server, what }) => what.startsWith("primary") && server !== truth.sentinelsChoice),
  ],
  [/A replica takes over once the sentinel notices/, canFailOver],
  [/(n\d.*) each act as the primary/, (facts, ids) => listed(ids).every((id) => leads(facts, id))],
  [
    /(n\d) does not know that (n\d) has replaced it, and still takes writes/,
    (facts, old, id) => leads(facts, old) && facts.truth.runs(old) && wasPromoted(facts, id),
  ],
  [
    /The old primary said OK to (\w) before (n\d) had the key/,
    (facts, who, id) => facts.truth.believers.has(who) && wasPromoted(facts, id) && lacked(facts, id, who),
  ],
  // Two clients can write the same timestamp, and a server cannot tell such keys apart.
  [
    /The servers treated both clients as the holder/,
    ({ truth }) =>
      truth.servers.some(
        ({ key }) =>
          key !== undefined &&
          [...truth.believers.keys()].filter((who) =>
            truth.executed.some((one) => one.who === who && one.words.includes(key.value)),
          ).length > 1,
      ),
  ],
  [/So (n\d) said OK to (\w)/, ({ truth }, id, who) => truth.believers.has(who) && truth.ownerOn(id) === who],
  [
    /(n\d) is the new primary/,
    (facts, id) =>
      leads(facts, id) && facts.truth.turns.some(({ server, what }) => server !== id && what.startsWith("primary")),
  ],
  [
    /(n\d) has restarted/,
    (facts, id) =>
      leads(facts, id) && facts.truth.turns.some(({ server, what }) => server === id && what === "crashed"),
  ],
  [
    /The copy had arrived in time|Nothing made sure of that/,
    (facts) =>
      primaries(facts).some((id) => atTakeover(facts, id, (own, others) => own !== undefined && others.includes(own))),
  ],
  [/The old primary had (\w)’s key, but (n\d) took over without it/, (facts, who, id) => lacked(facts, id, who)],
  [/(n\d) took over with (\w)’s old key, which the old primary no longer had/, keptOld],
  [
    /The lock was free, so there was no key to lose/,
    (facts) => primaries(facts).some((id) => atTakeover(facts, id, (own) => own === undefined)),
  ],
  [
    /(n\d) (?:kept|lost) (\w)’s key (?:only in memory, and lost it in the|in its own) crash/,
    (facts, id, who) => ownerAtCrash(facts, id) === who && atTakeover(facts, id, (own) => own !== who),
  ],
  [/(n\d) has read (\w)’s key back from its disk/, (facts, id, who) => atTakeover(facts, id, (own) => own === who)],
  [
    /(\w) holds the lock, but only (n\d) knows/,
    ({ truth }, who, id) =>
      truth.believers.has(who) &&
      truth.ownerOn(id) === who &&
      truth.servers.every((one) => one.id === id || one.key?.value !== truth.keyOn(id)?.value),
  ],
  [/Redis answers before a replica has the key/, (facts) => replicas(facts).length > 0],
  [/(\w) asks for the lock/, (facts, who) => hasJustSent(facts, who, "SET NX", "SETNX")],
  [/(\w) asks first, and gets the key/, (facts, who) => primaries(facts).some((id) => facts.truth.ownerOn(id) === who)],
  [/By (\w)’s clock, the key’s time has passed/, (facts, who) => hasJustSent(facts, who, "GETSET")],
  [/(\w) unlocks/, (facts, who) => hasJustSent(facts, who, "DEL", "DELEX")],
  [/No waiter is told/, ({ truth }) => truth.sent.every(({ words }) => !/subscribe/i.test(words))],
  [
    /(\w) deletes (\w)’s key/,
    (facts, who, owner) => hasJustSent(facts, who, "DEL") && facts.truth.deletions.at(-1)?.owner === owner,
  ],
  [/(\w)’s key (?:has expired|expires)/, hasExpired],
  [
    /The servers had lost the lock/,
    ({ truth }) => truth.turns.filter(({ what }) => what.startsWith("primary")).length > 1,
  ],
  [/(\w) let go of the lock: its own deadline had passed/, ({ truth }, who) => truth.wasLate.has(who)],
  [
    /(\w) let go of the lock: (?:its key had expired|the server no longer had its key)/,
    ({ truth }, who) => truth.gaveUpAt.has(who) && !truth.wasLate.has(who),
  ],

  [
    /One of them got its key from a primary that had already been replaced/,
    ({ truth }) => [...truth.believers].some((who) => truth.replacedGrants.has(who)),
  ],

  // Beside the key.
  [
    /Its deadline is ([\d.]+) s/,
    ({ truth }, seconds) =>
      [...truth.reported.values()].some(
        (key) => Math.abs(Number(key?.value) * MS - WALL_AT_START - WARM_UP - Number(seconds) * SECOND) <= SECOND / 20,
      ),
  ],
  [
    /(\w.*) asks? until the key is free/,
    ({ truth }, all) =>
      listed(all).every((who) => truth.runs(who) && ["acquiring", "waiting"].includes(truth.states.get(who) ?? "")),
  ],
  [
    /A waiter has to ask again/,
    ({ truth }) => [...truth.paused].some((who) => ["acquiring", "waiting"].includes(truth.states.get(who) ?? "")),
  ],
  [/Nobody is waiting for the key/, (facts) => isTrue("No client waits for it", facts, LOCK_RULES)],
  [
    /\w’s clock says ([\d.]+) s/,
    ({ truth }, seconds) => Math.abs(truth.at - WARM_UP - Number(seconds) * SECOND) <= SECOND / 20 + 1,
  ],

  // The steps that are done, or have stopped.
  [/(\w) sends (.+)/, hasJustSent],
  [
    /(\w)’s command gets no further|no answer arrives/,
    ({ truth }) => !truth.isHealthy || truth.at < truth.repairedAt + SECOND,
  ],
  [
    /(n\d) sets the key/,
    ({ truth }, id) =>
      truth.keyOn(id) !== undefined ||
      truth.deletions.some(({ server, at }) => server === id && at > truth.at - SECOND),
  ],
  [
    /(n\d) deletes the key/,
    ({ truth }, id) => truth.deletions.some(({ server, why }) => server === id && why === "deleted"),
  ],
  [
    /(n\d) stops answering/,
    (facts, id) =>
      !facts.truth.runs(id) || !facts.truth.isLinked("s1", id) || !leads(facts, id) || primaries(facts).length > 1,
  ],
  [/it promotes (n\d)/, wasPromoted],
  [/(n\d) has (\w)’s key/, (facts, id, who) => atTakeover(facts, id, (own) => own === who)],
  [/(n\d) never got (\w)’s key/, lacked],
  [/(n\d) still has (\w)’s old key/, keptOld],
  [
    /(n\d) has no key either/,
    (facts, id) => atTakeover(facts, id, (own, others) => own === undefined && others.includes(undefined)),
  ],
  [/a copy goes to the replica/, (facts) => replicas(facts).length === 1],
  [/copies go to the replicas/, (facts) => replicas(facts).length > 1],
  ...LOCK_RULES,
];
