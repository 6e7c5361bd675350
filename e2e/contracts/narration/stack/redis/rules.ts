/** The sentences of Redis's picture. */
import { MS, SECOND } from "../../../../../engine/index.ts";
import { WARM_UP } from "../../../../../engine/labs/config.ts";
import { WALL_AT_START } from "../../../../../engine/bus/clock.ts";
import { LOCK_RULES } from "../lock-rules.ts";
import { type Facts, isTrue, listed, type Rule } from "../rule.ts";
import { isAsking } from "../truth.ts";
import type { RedisTruth, TrueCommand } from "./truth.ts";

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
function hasJustSent({ truth }: Known, who: string, ...names: string[]): boolean {
  const own = truth.commands.filter((one) => one.who === who);
  return own.some(
    (one) =>
      names.some((name) => isCommand(name, one.words)) &&
      (one === own.at(-1) || truth.isRecent(one.ranAt ?? one.at, SECOND)),
  );
}

/** The number in a WAIT's answer, once its client has that. */
export const confirmedBy = (wait: TrueCommand | undefined): unknown =>
  wait?.reply?.message?.deliveredAt === undefined ? undefined : wait.reply.value;

function isInWait({ truth }: Known, who: string): boolean {
  const own = truth.commands.findLast((one) => one.who === who);
  const hasOk = own?.change?.value !== undefined && own.reply?.message?.deliveredAt !== undefined;
  return truth.waitsFor > 0 && isAsking(truth.states.get(who)) && (hasOk || (!!own && own === truth.waitOf(who)));
}

const isConfirmed = ({ truth }: Known, who: string): boolean =>
  Number(confirmedBy(truth.waitOf(who))) >= truth.waitsFor;
const waitsForNobody = ({ truth }: Known): boolean => truth.waitsFor === 0;

const leads = ({ truth }: Known, id: string): boolean => truth.server(id)?.isPrimary === true;
const replicas = ({ truth }: Known): string[] => truth.servers.flatMap(({ id, isPrimary }) => (isPrimary ? [] : id));
const reachedReplicas = (facts: Known): string[] =>
  replicas(facts).filter((id) => facts.truth.runs(id) && facts.truth.isLinked("s1", id));
const canFailOver = (facts: Known): boolean => facts.truth.runs("s1") && reachedReplicas(facts).length > 0;
export const wasPromoted = ({ truth }: Known, id: string): boolean =>
  truth.turns.findLast(({ server }) => server === id)?.what === "primary replicaof";
const isLastPromoted = (facts: Known, id: string): boolean =>
  wasPromoted(facts, id) && facts.truth.turns.findLast(({ what }) => what === "primary replicaof")?.server === id;
/** Whether the key that a change has deleted was from one of its client's earlier attempts. */
export function wasOld(truth: RedisTruth, change: RedisTruth["changes"][number]): boolean {
  const earlier = truth.changes.slice(0, truth.changes.indexOf(change));
  return truth.isOld(earlier.findLast(({ server }) => server === change.server)?.value);
}

const hasExpired = ({ truth }: Known, who: string, old: string): boolean =>
  truth.changes.some(
    (one) =>
      one.owner === who &&
      one.why === "expired" &&
      truth.isRecent(one.at, SECOND) &&
      wasOld(truth, one) === (old !== ""),
  );

/** The servers' keys when this one was promoted, or else at each change of role since it last started. */
function takeoversOf({ truth: { turns } }: Known, id: string): RedisTruth["turns"] {
  return turns.slice(turns.findLastIndex(({ server }) => server === id));
}

/**
 * @param key such as "A’s key" or "A’s old key". The first must be of that client's present attempt, and so must the takeover.
 */
export function atTakeover(
  facts: Known,
  id: string,
  key: string,
  test: (own: string | undefined, others: (string | undefined)[], who: string | undefined) => boolean,
): boolean {
  const { truth } = facts;
  const [, who, old] = /^(\w)’s( old)? key$/.exec(key) ?? [];
  const others = [...new Set(truth.turns.map(({ server }) => server))].filter((other) => other !== id);
  return takeoversOf(facts, id).some(({ owners, values }) => {
    const own = Object.keys(owners).filter((server) => owners[server] === who);
    const isNamedRight = who === undefined || old !== undefined || own.some((server) => !truth.isOld(values[server]));
    return (
      isNamedRight &&
      test(
        owners[id],
        others.map((other) => owners[other]),
        who,
      )
    );
  });
}

/** A takeover is news until the new primary gives the lock to a client. */
function isNews(facts: Known, id: string): boolean {
  const at = takeoversOf(facts, id).at(-1)?.at ?? 0;
  return facts.truth.commands.every(
    ({ server, change, words, reply }) =>
      server !== id || (change?.at ?? 0) <= at || !/ NX |'NX'|^SETNX/.test(words) || !reply?.message?.deliveredAt,
  );
}

export const has = (facts: Known, id: string, key: string): boolean =>
  atTakeover(facts, id, key, (own, _, who) => own === who);
export const lacked = (facts: Known, id: string, key: string): boolean =>
  atTakeover(facts, id, key, (own, others, who) => own !== who && others.includes(who));
export const keptOld = (facts: Known, id: string, key: string): boolean =>
  key.includes("old") &&
  atTakeover(facts, id, key, (own, others, who) => own === who && others.some((other) => (other ?? who) === who));
const keptBy = (facts: Known, who: string): boolean =>
  primaries(facts).some((id) =>
    atTakeover(facts, id, `${who}’s key`, (own, others) => own === who && others.includes(who)),
  );
const primaries = ({ truth }: Known): string[] => truth.servers.flatMap(({ id, isPrimary }) => (isPrimary ? id : []));

export function forgot(facts: Known, id: string, key: string): boolean {
  const crash = facts.truth.turns.findLast(
    ({ server, what, values }) => server === id && what === "crashed" && values[id] !== undefined,
  );
  const isNamedRight = key === `${crash?.owners[id]}’s ${facts.truth.isOld(crash?.values[id]) ? "old " : ""}key`;
  return isNamedRight && atTakeover(facts, id, "", (own) => own !== crash?.owners[id]);
}

const polls = (truth: RedisTruth, who: string): boolean => truth.runs(who) && isAsking(truth.states.get(who));

/** The server of a client's last command, if that still acts as a primary although another has been promoted since. */
function askedReplaced(truth: RedisTruth, who: string): string | undefined {
  const id = truth.commands.findLast((one) => one.who === who)?.server ?? "";
  return truth.isReplaced(id) && truth.runs(id) ? id : undefined;
}

/** Why a client has given up before it began to work. */
const SETBACKS: readonly Rule<RedisTruth>[] = [
  [
    /(\w) gave up: its time limit ran out/,
    ({ truth }, who) => truth.hasRunOutOfTime(who) && confirmedBy(truth.waitOf(who)) === undefined,
  ],
  [/(\w) gave up: no replica confirmed its key/, ({ truth }, who) => confirmedBy(truth.waitOf(who)) === 0],
  [
    /(\w) gave up: only (\d) of (\d) replicas confirmed its key/,
    ({ truth }, who, count, wanted) =>
      confirmedBy(truth.waitOf(who)) === Number(count) && truth.waitsFor === Number(wanted),
  ],
  [
    /(\w) gave up: its WAIT got no result/,
    ({ truth }, who) => {
      const wait = truth.waitOf(who);
      const heardAt = wait?.reply?.message?.deliveredAt ?? Infinity;
      return truth.waitsFor > 0 && (typeof confirmedBy(wait) !== "number" || heardAt >= (truth.gaveUpAt.get(who) ?? 0));
    },
  ],
];

export const REDIS_RULES: readonly Rule<RedisTruth>[] = [
  [
    /The primary, (n\d), is down/,
    (facts, id) => facts.truth.crashed.has(id) && primaries(facts).every((one) => facts.truth.isReplaced(one)),
  ],
  [/The primary, (n\d), is paused/, (facts, id) => facts.truth.paused.has(id) && leads(facts, id)],
  [
    /(n\d) is a replica again, so there is no primary/,
    (facts, id) => replicas(facts).includes(id) && primaries(facts).length === 0,
  ],
  [/(n\d) is a replica again/, (facts, id) => replicas(facts).includes(id) && facts.truth.deciding === id],
  [/The sentinel cannot reach (n\d)/, ({ truth }, id) => !truth.isLinked("s1", id)],
  [
    /The only server is (down|paused)/,
    ({ truth }, how) =>
      (how === "down" ? truth.crashed : truth.paused).has("n1") && truth.turns.every(({ server }) => server === "n1"),
  ],
  [
    /No client can take the lock/,
    (facts) => {
      const { truth, queue } = facts;
      const running = primaries(facts).filter((id) => truth.runs(id));
      const clients = [...truth.states.keys()].filter((who) => !truth.crashed.has(who));
      return queue.length === 0 && !running.some((id) => clients.some((who) => truth.isLinked(who, id)));
    },
  ],
  [
    /No client reaches a server that can grant it/,
    (facts) => isTrue("No client can take the lock", facts, REDIS_RULES),
  ],
  [/No primary is running/, (facts) => !primaries(facts).some((id) => facts.truth.runs(id))],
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
    (facts, who, id) =>
      waitsForNobody(facts) &&
      facts.truth.believers.has(who) &&
      wasPromoted(facts, id) &&
      lacked(facts, id, `${who}’s key`),
  ],
  // Two clients can write the same timestamp, and a server cannot tell such keys apart.
  [
    /The servers treated both clients as the holder/,
    ({ truth }) =>
      truth.servers.some(
        ({ key }) =>
          key !== undefined &&
          [...truth.believers.keys()].filter((who) =>
            truth.commands.some(
              (one) => one.who === who && truth.isOfAttempt(who, one.at) && one.words.includes(key.value),
            ),
          ).length > 1,
      ),
  ],
  [/So (n\d) said OK to (\w)/, ({ truth }, id, who) => truth.believers.has(who) && truth.ownerOn(id) === who],
  [
    /(n\d) is the new primary/,
    (facts, id) =>
      leads(facts, id) &&
      isNews(facts, id) &&
      isLastPromoted(facts, id) &&
      facts.truth.turns.some(({ server, what }) => server !== id && what.startsWith("primary")),
  ],
  [
    /(n\d) is left as the primary, without a failover/,
    (facts, id) => leads(facts, id) && !isLastPromoted(facts, id) && !facts.truth.isReplaced(id),
  ],
  [/(n\d) has been replaced, but still acts as a primary/, ({ truth }, id) => truth.isReplaced(id)],
  [/(n\d) was left with (\w’s (?:old )?key)/, has],
  [/The other primary had (.+), but (n\d) did not/, (facts, key, id) => lacked(facts, id, key)],
  [
    /(n\d) has restarted/,
    (facts, id) =>
      leads(facts, id) &&
      isNews(facts, id) &&
      facts.truth.turns.some(({ server, what }) => server === id && what === "crashed"),
  ],
  [
    /The copy had arrived in time|Nothing made sure of that/,
    (facts) => waitsForNobody(facts) && [...facts.truth.askedAt.keys()].some((who) => keptBy(facts, who)),
  ],
  [
    /WAIT had made sure that a replica had (\w)’s key/,
    (facts, who) => keptBy(facts, who) && confirmedBy(facts.truth.waitOf(who)) === facts.truth.replicasInAll,
  ],
  [/(n\d) has (\w)’s key/, (facts, id, who) => leads(facts, id) && keptBy(facts, who)],
  [
    /WAIT had made sure only that some replica had it/,
    (facts) => isConfirmed(facts, /(\w)’s key/.exec(facts.line)?.[1] ?? ""),
  ],
  [
    /(n\d) has (\w)’s key, but WAIT had not confirmed that/,
    (facts, id, who) => !waitsForNobody(facts) && leads(facts, id) && keptBy(facts, who) && !isConfirmed(facts, who),
  ],
  [/The old primary had (.+), but (n\d) took over without it/, (facts, key, id) => lacked(facts, id, key)],
  [
    /WAIT had not confirmed it, so (\w) had not begun/,
    (facts, who) => !waitsForNobody(facts) && !isConfirmed(facts, who) && !facts.truth.believers.has(who),
  ],
  [
    /WAIT had confirmed (\w)’s key on another replica, but (n\d) took over without it/,
    (facts, who, id) => isConfirmed(facts, who) && lacked(facts, id, `${who}’s key`),
  ],
  [/(n\d) took over with (\w’s old key), which the old primary no longer had/, keptOld],
  [/(n\d) took over with (\w’s (?:old )?key)/, has],
  [
    /The lock was free, so there was no key to lose/,
    (facts) =>
      primaries(facts).some((id) => isNews(facts, id) && atTakeover(facts, id, "", (own) => own === undefined)),
  ],
  [/(n\d) kept (.+) only in memory, and lost it in the crash/, forgot],
  [/(n\d) has read (.+) back from its disk/, has],
  [
    /(\w) has the key, and waits for (?:a replica|(\d) replicas) to confirm it/,
    (facts, who, count) =>
      isInWait(facts, who) && facts.queue[0]?.owner === who && facts.truth.waitsFor === Number(count || 1),
  ],
  [/WAIT had confirmed a copy, but no replica has it now/, (facts) => isConfirmed(facts, facts.queue[0]?.owner ?? "")],
  [
    /(\w) holds the lock and does not know it/,
    (facts, who) => !isInWait(facts, who) && isTrue(`${who} holds the lock and does not know it`, facts, LOCK_RULES),
  ],
  ...SETBACKS.map(
    ([pattern, test]): Rule<RedisTruth> => [
      pattern,
      (facts, who, ...parts) => facts.truth.gaveUpAt.has(who) && test(facts, who, ...parts),
    ],
  ),
  [
    /(\w) holds the lock, but only (n\d) knows/,
    ({ truth }, who, id) =>
      truth.believers.has(who) &&
      truth.ownerOn(id) === who &&
      truth.servers.every((one) => one.id === id || one.key?.value !== truth.keyOn(id)?.value),
  ],
  [
    /Redis answers before a replica has the key/,
    (facts) =>
      waitsForNobody(facts) &&
      replicas(facts).length > 0 &&
      !replicas(facts).some((id) => forgot(facts, id, `${facts.queue[0]?.owner}’s key`)),
  ],
  [/(\w) asks for the lock/, (facts, who) => hasJustSent(facts, who, "SET NX", "SETNX")],
  [/(\w) asks first, and gets the key/, (facts, who) => primaries(facts).some((id) => facts.truth.ownerOn(id) === who)],
  [/By (\w)’s clock, the key’s time has passed/, (facts, who) => hasJustSent(facts, who, "GETSET")],
  [/(\w) unlocks/, (facts, who) => hasJustSent(facts, who, "DEL", "DELEX")],
  [/No waiter is told/, ({ truth }) => truth.commands.every(({ words }) => !/subscribe/i.test(words))],
  [
    /(\w) deletes (\w)’s (?:old )?key/,
    (facts, who, owner) =>
      hasJustSent(facts, who, "DEL") && facts.truth.changes.findLast(({ why }) => why)?.owner === owner,
  ],
  [/(\w)’s (old )?key has expired/, hasExpired],
  [
    /The servers had lost the lock/,
    ({ truth }) =>
      truth.turns.some(
        ({ what, at }) => what.startsWith("primary") && [...truth.believers].some((who) => truth.isOfAttempt(who, at)),
      ),
  ],
  [/(\w) let go of the lock: its own deadline had passed/, ({ truth }, who) => truth.wasLate.has(who)],
  [
    /(\w) let go of the lock: (?:its key had expired|the server no longer had its key)/,
    ({ truth }, who) => truth.gaveUpAt.has(who) && !truth.wasLate.has(who),
  ],

  [
    /One of them got its key from a primary that had already been replaced/,
    ({ truth }) => [...truth.believers].some((who) => truth.isOfAttempt(who, truth.replacedGrants.get(who))),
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
    ({ truth }, all) => listed(all).every((who) => polls(truth, who) && askedReplaced(truth, who) === undefined),
  ],
  [
    /(\w.*) still asks? (n\d), the replaced primary/,
    ({ truth }, all, id) => listed(all).every((who) => polls(truth, who) && askedReplaced(truth, who) === id),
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
  ...LOCK_RULES,
];
