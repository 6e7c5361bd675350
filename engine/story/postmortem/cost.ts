/** Words what an episode has cost: the largest cost for a title, and all of them for a caption. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { type Account, holdAt, leaderAt, nameIn } from "../../trace/account.ts";
import type { EndedWrite } from "../../trace/cost.ts";
import { covers } from "../../trace/spans.ts";
import { SLOW_WRITE, times } from "../narrator/incidents.ts";
import { updatesUndoneBy } from "../narrator/locks.ts";
import { goalName, sentences } from "../narrator/narration.ts";
import { listed, sentence } from "../narrator/phrases.ts";
import type { Localized } from "../story.ts";
import { type Episode, hitsServers, settlingTimeOf, ttlOf, writesSettleIn } from "./episode.ts";
import { closedAt, type Harm, totalOf, wasHeldUp } from "./harm.ts";
import { capitalized, duration } from "./phrases.ts";
import type { Subject } from "./subject.ts";

export interface Cost {
  /** A sentence without its capital and full stop. */
  readonly clause: Localized;
  /** The clause begins with a name, which gets no capital. */
  readonly isNamed?: true;
  /** What the fault did, for a cost that nothing but a fault can cause. */
  readonly effect?: Localized;
  readonly detail?: Localized | undefined;
}

type Costing = (episode: Episode, account: Account) => Cost | false;

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;

const violation: Costing = ({ harm }) =>
  harm.brokenAt !== undefined && { clause: ["a Raft invariant was violated", "Raft 的不变式被破坏"] };

const lostUpdate: Costing = ({ harm: { stale } }, account) => {
  const lost = stale.reduce((sum, { event }) => sum + updatesUndoneBy(event, account), 0);
  const [en, zh] = listed([...new Set(stale.map(({ client }) => nameIn(account, client, "title")))]);
  return (
    stale.length > 0 && {
      clause: [lost === 1 ? "an update was lost" : `${lost} updates were lost`, `${lost} 次更新丢失`],
      detail: [
        `${counted(stale.length, "write")} by ${en} undid newer work.`,
        `${zh} 的 ${stale.length} 次写入覆盖了更新的数据。`,
      ],
    }
  );
};

const twoHolders: Costing = ({ harm: { overlaps }, to }, account) => {
  const [[en, zh], [goal, goalZh]] = [duration(totalOf(closedAt(to, overlaps))), goalName(account)];
  const [least, leastZh] = overlaps.some((overlap) => overlap.to === null) ? ["at least ", "至少 "] : ["", ""];
  return (
    overlaps.length > 0 && {
      clause: [
        `two clients claimed ${goal} for ${least}${en}`,
        `两个客户端同时自认为持有${goalZh}，${leastZh}长达 ${zh}`,
      ],
    }
  );
};

const stall: Costing = ({ harm: { incident } }) => {
  const { stalls, stalledFor } = incident;
  const [time, timeZh] = duration(stalledFor);
  const isOpen = stalls.at(-1)?.to === null;
  const en = `for ${isOpen ? "at least " : ""}${time}${stalls.length > 1 ? " in all" : ""}`;
  const zh = `${stalls.length > 1 ? "累计" : ""}停滞${isOpen ? "至少" : ""} ${timeZh}`;
  return (
    stalls.length > 0 && {
      clause: [`writes stalled ${en}`, `写入${zh}`],
      effect: [`stalled all writes ${en}`, `使写入${zh}`],
    }
  );
};

const failedWrites: Costing = ({ harm: { failures, incident } }, account) => {
  const [count, { applied }] = [failures.length, incident];
  const worst = worstMembers(failures, account);
  const sent = failures.filter(({ member }) => worst.some((id) => id === member)).length;
  const [names, namesZh] = listed(worst.map((id) => nameIn(account, id, "title")));
  const some = (part: number): string => (count === 1 ? "It" : part === count ? "All" : `${part} of the ${count}`);
  return (
    count > 0 && {
      clause: [`${counted(count, "write")} failed`, `${count} 次写入失败`],
      effect: [`cost ${counted(count, "failed write")}`, `导致 ${count} 次写入失败`],
      detail: sentences(
        sent > 0 && [`${some(sent)} went to ${names}.`, `其中 ${sent} 次发给了 ${namesZh}。`],
        applied > 0 && [
          `${some(applied)} took effect, but got no answer in time.`,
          `其中 ${applied} 次已经生效，只是没有及时得到应答。`,
        ],
      ),
    }
  );
};

/** The members that have had clearly more than their share of the failures that no stall explains. */
export function worstMembers(failures: readonly EndedWrite[], { servers, cost }: Account): ProcessId[] {
  const own = failures.filter((write) => !wasHeldUp(write, cost.stalls));
  const countOf = (id: ProcessId): number => own.filter(({ member }) => member === id).length;
  return servers.filter((id) => countOf(id) > Math.max(4, (1.5 * own.length) / servers.length));
}

const lostLock: Costing = ({ harm: { losses } }, account) => {
  const [first] = losses;
  if (first === undefined) return false;
  const [en, zh] = listed([...new Set(losses.map(({ client }) => (client ? nameIn(account, client, "title") : "?")))]);
  const [what, whatZh] = first.isLease
    ? ["a lease", "租约"]
    : account.subject === "listing"
      ? ["an entry", "注册项"]
      : goalName(account);
  return { clause: [`${en} lost ${what}`, `${zh} 失去了${whatZh}`], isNamed: true };
};

const idleLock: Costing = ({ harm: { idle }, to }) => {
  const [en, zh] = duration(totalOf(closedAt(to, idle)));
  const [least, leastZh] = idle.at(-1)?.to === null ? ["at least ", "至少"] : ["", ""];
  return (
    idle.length > 0 && {
      clause: [`clients waited ${least}${en} for an unused lock`, `客户端为一把无人使用的锁等了${leastZh} ${zh}`],
    }
  );
};

const refusals: Costing = ({ harm: { refused } }) =>
  refused.length > 0 && {
    clause: [`fencing refused ${counted(refused.length, "write")}`, `fencing 拒绝了 ${refused.length} 次写入`],
  };

const newLeader: Costing = ({ harm: { incident }, faults, to }, account) => {
  const from = faults[0]?.at ?? to;
  const promoted = account.spans.filter((span) => span.kind === "primary" && from < span.from && span.from <= to);
  const count = incident.leaderChanges.length;
  if (count > 0)
    return {
      clause: [`a leader was elected ${times(count)}`, `选出领导者 ${count} 次`],
      effect: [`cost ${count === 1 ? "an election" : `${count} elections`}`, `引发了 ${count} 次选举`],
    };
  const before = leaderAt(account, from - 1)?.process;
  const successor = promoted.find(({ process }) => process !== before && !wasPrimary(account, process, from - 1));
  const name = nameIn(account, successor?.process ?? "", "title");
  return successor !== undefined && { clause: [`${name} became the primary`, `${name} 成为主节点`], isNamed: true };
};

const wasPrimary = ({ spans }: Account, id: ProcessId, at: Micros): boolean =>
  spans.some((span) => span.kind === "primary" && span.process === id && covers(span, at));

/** An outage whose length is not measured as a stall. */
const vacancy: Costing = ({ harm: { outages, incident }, to }, { isEnsemble }) => {
  if (outages.length === 0 || incident.stalls.length > 0) return false;
  const [en, zh] = duration(totalOf(closedAt(to, outages)));
  const isOpen = outages.at(-1)?.to === null;
  if (isEnsemble) return isOpen && { clause: ["no write could commit", "写入无法提交"] };
  return {
    clause: [`no primary ran for ${isOpen ? "at least " : ""}${en}`, `${isOpen ? "至少 " : ""}${zh}没有运行中的主节点`],
  };
};

/** A stall explains slow writes by itself. */
const slowWrites: Costing = ({ harm: { incident } }) => {
  const [en, zh] = duration(incident.slowestWrite);
  return (
    incident.stalls.length === 0 &&
    incident.slowestWrite > SLOW_WRITE && { clause: [`writes took as long as ${en}`, `写入耗时可达 ${zh}`] }
  );
};

/** Failures that go on for twice as long as the stalls are the larger cost. */
function failuresOutlast({ failures, incident }: Harm): boolean {
  const failedFor = (failures.at(-1)?.askedAt ?? 0) - (failures[0]?.askedAt ?? 0);
  return failedFor > 2 * incident.stalledFor;
}

/** The largest first. Empty if the episode has cost nothing. */
export function costsOf(episode: Episode, account: Account): Cost[] {
  const ofWrites = failuresOutlast(episode.harm) ? [failedWrites, stall] : [stall, failedWrites];
  // A lock that has no server at all is unused for that reason.
  const ofLock =
    episode.harm.outages.at(-1)?.to === null ? [vacancy, idleLock, lostLock] : [idleLock, lostLock, vacancy];
  const all = [violation, lostUpdate, twoHolders, ...ofWrites, ...ofLock, refusals, newLeader, slowWrites];
  return all.map((costing) => costing(episode, account)).filter((cost) => cost !== false);
}

/** What has stayed whole, but only if the run has put it at risk. */
export function sparedIn(episode: Episode, subject: Subject): Cost[] {
  const { harm, faults, to } = episode;
  const { account } = subject;
  const from = faults[0]?.at ?? to;
  // Writes that are still under way may yet fail, and a leader may yet fall.
  const isAtRisk = hitsServers(faults, account) && subject.to - (faults.at(-1)?.at ?? to) >= writesSettleIn(subject);
  const hasWrites = account.cost.writes.some(({ askedAt, at }) => from <= askedAt && at <= to);
  const wasContested = harm.overlaps.length > 0 && harm.overlaps.every((overlap) => overlap.to !== null);
  const leader = leaderAt(account, from - 1);
  const spared: (Cost | false)[] = [
    wasContested &&
      account.writes.length > 0 &&
      harm.stale.length === 0 && { clause: ["no update was lost", "没有更新丢失"] },
    keptLock(episode, subject),
    isAtRisk && hasWrites && harm.failures.length === 0 && { clause: ["no write failed", "没有写入失败"] },
    isAtRisk &&
      leader?.kind === "leader" &&
      covers(leader, to) && { clause: ["the leader stayed in office", "领导者一直在任"] },
  ];
  return spared.filter((one) => one !== false);
}

/** The holder has worked through the outages, and has then released the lock or outlasted a TTL. */
function keptLock({ harm, faults, to }: Episode, subject: Subject): Cost | false {
  const { account } = subject;
  const from = faults[0]?.at ?? to;
  const hold = account.subject === "lock" && !account.isHolderUnknown ? holdAt(account, from - 1) : undefined;
  if (hold?.client == null || harm.losses.length + harm.overlaps.length > 0) return false;
  const calm = Math.max(faults.at(-1)?.at ?? to, ...closedAt(to, harm.outages).map((outage) => outage.to - 1));
  const hasWorked = account.spans.some(
    (span) => span.kind === "holder" && span.process === hold.client && span.from < from && covers(span, calm),
  );
  const name = nameIn(account, hold.client, "title");
  const isProven = (hold.to ?? Infinity) <= to || calm + ttlOf(subject) <= to;
  return hasWorked && isProven && { clause: [`${name} kept the lock`, `${name} 没有失去锁`], isNamed: true };
}

/** Says so if the run ends before the last fault can have had its effect. */
export function earlyEnd({ faults }: Episode, subject: Subject): Localized | false {
  const after = subject.to - (faults.at(-1)?.at ?? 0);
  const [en, zh] = duration(after);
  return (
    after < settlingTimeOf(subject) && [
      `The run ends ${en} after the last fault, so a later cost would not show.`,
      `运行在最后一次故障后 ${zh}就结束了，更晚的代价不会显示。`,
    ]
  );
}

export const stated = ({ clause, isNamed }: Cost): Localized => sentence(isNamed ? clause : capitalized(clause));
