/** The contract of Redis's picture. */
import { MS } from "../../../../../engine/index.ts";
import { WALL_AT_START } from "../../../../../engine/bus/clock.ts";
import { type Claim, type Moment, newsOnce, sentences } from "../agreement.ts";
import { believers, expiryStamps, setbacks } from "../cards.ts";
import type { Contract } from "../contract.ts";
import { labFault } from "../faults.ts";
import type { Queued } from "../rule.ts";
import { type Shown, shownIn } from "../shown.ts";
import { isCommand, REDIS_RULES } from "./rules.ts";
import { stepClaims } from "./steps.ts";
import { RedisTruth } from "./truth.ts";

type Known = Moment<RedisTruth>;

const timeOf = (wall: number): number => wall * MS - WALL_AT_START;

function queueOf(truth: RedisTruth, { store: { member = "" }, view }: Shown): Queued[] {
  const key = truth.keyOn(member);
  const endsAt = view.lab?.lab === "redis-timestamp" ? Number(key?.value) : (key?.expireAt ?? Infinity);
  const isLive = key !== undefined && timeOf(endsAt) > truth.at;
  return isLive ? [{ key: "lock", owner: truth.ownerOn(member), holderIdentity: key.value }] : [];
}

function store({
  shown: {
    store: { member = "" },
    keys,
    title,
    detail,
    chain,
    model,
  },
  truth,
}: Known): Claim[] {
  const isPrimarys = member === truth.deciding || truth.selfStyledLeaders.length === 0;
  const isFailover = /^(?:The primary|The sentinel cannot|n\d is (?:the new|a replica))/.test(title);
  const [about = ""] = model.lanes.about;
  return [
    [`${member}’s store is the deciding primary’s`, isPrimarys],
    [`the store has the key of “${keys[0]?.letter}”`, keys[0]?.letter === truth.ownerOn(member)],
    [`“${title}” tells the event of its steps`, chain === null || isFailover === (chain.kind === "failover")],
    [`“${title}” is explained by its own takeover`, !title.includes("the new primary") || !detail.includes("sentinel")],
    [
      `${member}’s key: ${keys[0]?.holds ? "holder" : "no holder"}, ${keys[0]?.draining ? "timed" : "not timed"}`,
      !truth.crashed.has(member) || (!keys[0]?.holds && !keys[0]?.draining),
    ],
    [about, about.includes("WAIT") === truth.waitsFor > 0],
  ];
}

function servers({ shown: { members }, truth }: Known): Claim[] {
  return members.flatMap(({ id, role, count, term, note }): Claim[] => {
    const isPrimary = truth.server(id)?.isPrimary;
    const own = id === "s1" ? "sentinel" : members.length === 1 ? "server" : isPrimary ? "primary" : "replica";
    const state = truth.crashed.has(id) ? "crashed" : truth.paused.has(id) ? "paused" : own;
    const ofRole: Claim = [`${id} is ${role}`, term === null && role === state];
    if (id === "s1") return [ofRole];
    const [what = ""] = count?.what ?? [];
    const key = truth.keyOn(id);
    const isNamed = count?.figure[0] === (truth.ownerOn(id) ?? "no key");
    const isExpired = what.includes("expired");
    const isDescribed = !key || truth.crashed.has(id) || isExpired === truth.hasExpiredKey(id);
    const hasItsAge = !key || isExpired || /old/.test(what) === truth.isOld(key.value);
    const isReplaced = isPrimary === true && truth.promoted !== undefined && truth.promoted !== id;
    return [
      ofRole,
      [`${id}: ${count?.figure[0]} ${what}`, isNamed && isDescribed && hasItsAge],
      [`${id} is ${note ? "" : "not "}tagged as replaced`, note !== null || !truth.isReplaced(id)],
      ...(note ? [[`${id}’s note: ${note.wordings[0]}`, isReplaced] as const] : []),
    ];
  });
}

function cells({ shown: { logs, view }, truth }: Known): Claim[] {
  const writes = [...(view.redis?.histories.values() ?? [])].flatMap((history) => history.writes);
  return logs.flatMap(({ cells: faces }) =>
    faces.flatMap(({ id, verb: [verb = ""], name, isSolid }): Claim[] => {
      // The view only identifies the write, by its server and its time.
      const { server, at } = writes.find((write) => write.id === id) ?? {};
      const made = truth.changes.filter((change) => change.server === server && change.at === at);
      const change =
        verb === "expired"
          ? made.find(({ owner, why }) => owner === name && why === "expired")
          : truth.commands.findLast(
              (one) => made.includes(one.change!) && one.who === name && isCommand(verb, one.words),
            )?.change;
      const isElsewhere = logs.filter((log) => log.cells.some((cell) => cell.id === id)).length > 1;
      return [
        [`the cell ${verb} ${name}`, change !== undefined],
        [
          `${verb} ${name} is ${isSolid ? "solid" : "dashed"}`,
          isSolid ? view.memberIds.length > 1 && (isElsewhere || hasCopy(truth, change)) : !isElsewhere,
        ],
      ];
    }),
  );
}

/** A replica that catches up with a snapshot gets a later change in place of this one. */
function hasCopy(truth: RedisTruth, change: RedisTruth["changes"][number] | undefined): boolean {
  const later = truth.changes.filter(({ server, at }) => server === change?.server && at >= change.at);
  return later.some((one) => truth.isCopied(one));
}

/** The servers that act as primaries, and have the key that this client believes in. */
function holdersOf(truth: RedisTruth, who: string): string[] {
  return truth.servers.flatMap(({ id, isPrimary, key }) =>
    isPrimary && key?.value === truth.identities.get(who) ? id : [],
  );
}

/** A client that is wrong, although a primary has its key, must be told which one, unless the key ran out. */
function replacedStamps({ shown: { cards, store: shown }, truth }: Known): Claim[] {
  return cards.flatMap(({ name, stamp, isJudged }): Claim[] => {
    if (!isJudged || stamp === null || stamp.isTrue) return [];
    const [words = ""] = stamp.wordings;
    const value = truth.identities.get(name);
    const copy = truth.changes.findLast((change) => change.value === value && change.server === shown.member);
    const hasRunOut = timeOf(copy?.expireAt ?? Infinity) <= truth.at;
    const replaced = hasRunOut ? undefined : holdersOf(truth, name).find((id) => id !== shown.member);
    return [[`${name}’s stamp: ${words}`, /on (n\d), a replaced primary/.exec(words)?.[1] === replaced]];
  });
}

const ttlStamps = expiryStamps<RedisTruth>((truth, who) => {
  const value = truth.identities.get(who) ?? "";
  const last = truth.changes.findLast(
    (change) => change.value === value && truth.server(change.server)?.isPrimary !== false,
  );
  return timeOf(Math.min(last?.expireAt ?? Infinity, /^\d{13}$/.test(value) ? Number(value) : Infinity));
});

export const REDIS: Contract<RedisTruth> = {
  Truth: RedisTruth,
  shownIn,
  queueOf,
  steps: stepClaims,
  checks: [
    sentences(REDIS_RULES, true),
    newsOnce,
    believers,
    setbacks(REDIS_RULES),
    ttlStamps,
    replacedStamps,
    store,
    servers,
    cells,
  ],
  faultFor: labFault,
};
