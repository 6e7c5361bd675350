/** Chooses and words the moments of an episode: its fault, its consequences and its recovery. */
import type { Micros } from "../../base/units.ts";
import { type Account, holdAt, leaderAt, nameIn } from "../../trace/account.ts";
import type { EndedWrite } from "../../trace/cost.ts";
import { causeAt } from "../../trace/election-cause.ts";
import type { Namer } from "../../trace/names.ts";
import { covers } from "../../trace/spans.ts";
import type { RunScene } from "../../trace/view.ts";
import { causeSentence } from "../narrator/causes.ts";
import { faultSentence } from "../narrator/incidents.ts";
import { HANDOVER, stopsByItself } from "../narrator/locks.ts";
import { narrate } from "../narrator/narrate.ts";
import { goalName, type Narration, sentences } from "../narrator/narration.ts";
import { PAST, PRESENT } from "../narrator/phrases.ts";
import type { Localized } from "../story.ts";
import { type Episode, quietTimeOf } from "./episode.ts";
import { type Fault, type Happening, standingAt } from "./faults.ts";
import { wasHeldUp } from "./harm.ts";
import { capitalized, duration } from "./phrases.ts";
import { electionTimeoutOf, type Subject } from "./subject.ts";

const namerOf =
  (account: Account): Namer =>
  (id) =>
    nameIn(account, id, "title");

export function faultMoment({ fault, faults, from }: Episode, subject: Subject): Happening {
  const { account } = subject;
  const together = faults.filter(({ at }) => at === fault.at);
  const alike = together.filter(({ kind }) => kind === fault.kind).flatMap(({ process }) => process ?? []);
  const state = fault.kind === "crash" ? "down" : fault.kind === "pause" ? "paused" : null;
  const joint =
    state !== null && alike.length > 1 && faultSentence({ is: state, who: alike }, PRESENT, namerOf(account));
  const others = together.filter((one) => one !== fault && !(joint && one.kind === fault.kind));
  // The last of several faults at one instant knows what is left of the quorum.
  const { text } = together.findLast((one) => one.text) ?? fault;
  const isOfOne = joint !== false && !(subject.servers.hasRaft && alike.some((id) => account.servers.includes(id)));
  const rest = [
    siteShare(fault, account),
    !isOfOne && text,
    silenceOf(fault, account),
    ...(from < fault.at ? standingFaults(account, from) : []),
    ...otherFaults(fault, faults),
  ];
  return { at: fault.at, title: joint || fault.title, text: sentences(...others.map(({ title }) => title), ...rest) };
}

function siteShare({ kind, at }: Fault, { spans, servers }: Account): Localized | false {
  const lost = spans.filter((span) => span.site !== undefined && span.from === at && servers.includes(span.process));
  const [part, all] = [lost.length, servers.length];
  const have = new Set(lost.map(({ site }) => site)).size > 1 ? "Together they have" : "It has";
  return kind === "site" && [`${have} ${part} of the ${all} members.`, `${all} 个成员中有 ${part} 个在那里。`];
}

function silenceOf({ kind, process }: Fault, { cost }: Account): Localized | false {
  const isCause = cost.causes.some(
    ({ leader, obstacles }) => leader === process && obstacles.some((one) => one.kind === "disk"),
  );
  return kind === "disk" && isCause && ["While it waits, it sends no heartbeats.", "等待期间，它发不出心跳。"];
}

/** The faults from before the episode that have not been repaired. */
function standingFaults(account: Account, at: Micros): Localized[] {
  return standingAt(account, at).map((one) => {
    const [en, zh] = faultSentence(one, PAST, namerOf(account));
    return [en.replace(/\.$/, " already."), `此前，${zh}`];
  });
}

function otherFaults(fault: Fault, faults: readonly Fault[]): (Localized | false)[] {
  const [earlier, later] = [faults.filter(({ at }) => at < fault.at), faults.filter(({ at }) => at > fault.at)];
  const [first = fault, last = fault] = [earlier[0], later.at(-1)];
  const [[ago, agoZh], [span, spanZh]] = [duration(fault.at - first.at), duration(last.at - fault.at)];
  return [
    earlier.length === 1 && capitalized([`${first.noun[0]} came ${ago} earlier.`, `${agoZh}之前，${first.noun[1]}。`]),
    earlier.length > 1 && [
      `${earlier.length} faults came in the ${ago} before.`,
      `之前的 ${agoZh}里还有 ${earlier.length} 次故障。`,
    ],
    later.length === 1 && capitalized([`${last.noun[0]} follows ${span} later.`, `${spanZh}之后，${last.noun[1]}。`]),
    later.length > 1 && [
      `${later.length} more faults follow within ${span}.`,
      `之后的 ${spanZh}里还有 ${later.length} 次故障。`,
    ],
  ];
}

/** The narrator's words, with the cause of an election, and with what became of a lock. */
function told(event: RunScene, account: Account): Happening | undefined {
  const { at, what } = event;
  const narration = narrate(event, account);
  if (narration === null) return undefined;
  if (ELECTION.test(what)) return { at, ...electionWords(event, narration, account) };
  const isUnanswered = what === "lock-let-go" && leaderAt(account, at) === undefined && !account.isEnsemble;
  const promotion = account.spans.find(({ kind, from }) => kind === "primary" && from === at);
  const isForgotten = event.figures["ending"] === "forgotten" && promotion !== undefined;
  const [primary, owner] = [promotion?.process, event.process].map((id) => nameIn(account, id ?? "", "title"));
  const heir = LOSS.test(what) ? holdAt(account, at)?.client : null;
  const [name, [goal, goalZh]] = [nameIn(account, heir ?? "", "title"), goalName(account)];
  const text = sentences(
    isUnanswered && ["Without a leader, nobody answers its renewals.", "没有领导者，它的续约无人应答。"],
    isForgotten && [`${primary} has taken over without ${owner}’s key.`, `${primary} 接任时没有 ${owner} 的键。`],
    narration.text,
    heir != null &&
      heir !== event.process && [`The servers give ${goal} to ${name}.`, `服务器把${goalZh}交给了 ${name}。`],
  );
  return { at, title: narration.title, text };
}

function electionWords({ at, what, process }: RunScene, narration: Narration, account: Account): Omit<Happening, "at"> {
  const cause = process === null ? undefined : causeAt(account.cost.causes, at, process);
  const why = causeSentence(cause, namerOf(account));
  const name = nameIn(account, process ?? "", "title");
  // A deposed leader that wins again has missed nobody's heartbeats.
  if (cause?.is !== "silence" || cause.leader === process || account.isEnsemble)
    return { title: narration.title, text: why ?? narration.text };
  if (what === "became-leader")
    return {
      title: narration.title,
      text: sentences(why, [
        `${name} heard no heartbeat, and a majority voted for it.`,
        `${name} 收不到心跳，随后得到了多数票。`,
      ]),
    };
  return {
    title: [`${name}’s election timer runs out.`, `${name} 的选举定时器到期。`],
    text: sentences(why, [
      `${name} has heard no heartbeat, so it asks for votes.`,
      `${name} 没有收到心跳，于是请求投票。`,
    ]),
  };
}

const ELECTION = /^(became-leader|(pre-)?election-started)$/;
const LOSS = /^(lock-(expired|gone)|lease-(expired|revoked)|outside-(expired|revoked|deleted|overwritten|forgotten))$/;

/**
 * A lost lock, or else a lost quorum or a new leader, or else the first failed write.
 * @param recoveredAt an election at about that time is told as the recovery
 */
export function consequenceOf(episode: Episode, subject: Subject, recoveredAt: Micros): Happening | undefined {
  const { fault, harm, to } = episode;
  const { account } = subject;
  const events = account.events.filter(({ at }) => fault.at <= at && at <= to);
  const loss = harm.losses.find((one) => one.to >= fault.at);
  const isOut = (at: Micros): boolean => harm.outages.some((outage) => covers(outage, at));
  const isApart = (at: Micros): boolean => recoveredAt - at > electionTimeoutOf(subject) || at > recoveredAt;
  const tests: ((event: RunScene) => boolean)[] = [
    (event) =>
      event.what === "lock-let-go" &&
      event.process === loss?.client &&
      event.at < loss.to &&
      stopsByItself(event, account),
    ({ what, at }) => LOSS.test(what) && at === loss?.to,
    ({ what, at }) => what === "asks-in-vain" && isOut(at),
    ({ what, at }) => (what === "became-leader" || what === "became-primary") && isApart(at),
    ({ what, at }) => what.endsWith("election-started") && isOut(at),
  ];
  const event = tests.map((test) => events.find(test)).find(Boolean);
  const failure = harm.failures.find(({ at }) => at > fault.at);
  if (event !== undefined) return told(event, account);
  if (failure === undefined || failure.at >= recoveredAt) return undefined;
  return { at: failure.at, title: ["The first write fails.", "第一次写入失败。"], text: fateOf(failure, account) };
}

function fateOf({ member, askedAt, at, error }: EndedWrite, account: Account): Localized {
  const [name, [en, zh]] = [nameIn(account, member ?? "", "title"), duration(at - askedAt)];
  const [went, wentZh] =
    member === null ? ["reached no member", "没有连上任何成员"] : [`went to ${name}`, `发给了 ${name}`];
  return [
    `It ${went}, and ended after ${en}${error ? ` with “${error}”` : ""}.`,
    `它${wentZh}，${zh}后结束${error ? `，错误是“${error}”` : ""}。`,
  ];
}

const VIOLATION = /^(lock-overlap|update-lost|counter-(stale|refused)|resource-refuses)$/;

/** The worst thing that a lock has allowed. Two holders need no caption right after the loss that says so. */
export function violationOf(
  { harm }: Episode,
  account: Account,
  consequence: Happening | undefined,
): Happening | undefined {
  const { stale, overlaps, refused, brokenAt } = harm;
  if (brokenAt !== undefined)
    return { at: brokenAt, title: ["A Raft invariant is violated.", "Raft 的一条不变式被破坏了。"] };
  const isTold = (at: Micros): boolean =>
    harm.losses.some(({ to }) => to === consequence?.at && to <= at && at - to < HANDOVER);
  const at = stale[0]?.at ?? refused[0]?.at ?? overlaps.slice(0, 1).find(({ from }) => !isTold(from))?.from;
  const event = account.events.find((one) => one.at === at && VIOLATION.test(one.what));
  return event && told(event, account);
}

/** The moment after which no write fails, or else that at which the lock is sound again. It says so if that never comes. */
export function recoveryOf(episode: Episode, subject: Subject): Happening | undefined {
  const { harm, repairs, fault } = episode;
  const [outage, failure] = [harm.outages.at(-1), harm.failures.at(-1)];
  const lasting: Localized = subject.servers.hasRaft
    ? ["Writes do not resume.", "写入没有恢复。"]
    : ["No primary takes over.", "没有主节点接任。"];
  if (outage?.to === null) return unrecovered(episode, subject.account, lasting);
  if (failure !== undefined && failure.at > (outage?.to ?? -Infinity)) return lastFailure(failure, episode, subject);
  if (outage !== undefined) return resumption(outage.to, episode, subject);
  return lockRecovery(episode, subject) ?? repairs.find(({ at }) => at > fault.at);
}

function unrecovered({ to }: Episode, account: Account, title: Localized): Happening {
  const faults = standingAt(account, to).map((fault) => faultSentence(fault, PRESENT, namerOf(account)));
  return {
    at: to,
    title,
    text: sentences(["The run ends here, without a recovery.", "运行到此结束，还没有恢复。"], ...faults),
  };
}

/** These are told together with the recovery at that time. */
const repairsNear = ({ repairs, fault }: Episode, subject: Subject, at: Micros): Happening[] =>
  repairs.filter((repair) => repair.at > fault.at && Math.abs(repair.at - at) <= quietTimeOf(subject));

function resumption(at: Micros, episode: Episode, subject: Subject): Happening {
  const { account } = subject;
  const name = nameIn(account, leaderAt(account, at)?.process ?? "", "title");
  const isPrimary = leaderAt(account, at)?.kind === "primary";
  const [role, roleZh] = isPrimary ? ["is the primary", "是主节点"] : ["leads", "是领导者"];
  const repair = repairsNear(episode, subject, at).findLast((one) => one.at <= at);
  const [later, laterZh] = duration(at - (repair?.at ?? 0));
  if (repair !== undefined)
    return {
      ...repair,
      text: [`${later} later, ${name} ${role}, and writes resume.`, `${laterZh}之后，${name} ${roleZh}，写入恢复。`],
    };
  return { at, title: [`${name} ${role}, and writes resume.`, `${name} ${roleZh}，写入恢复。`] };
}

function lastFailure(failure: EndedWrite, episode: Episode, subject: Subject): Happening {
  const { account } = subject;
  const { failures, outages } = episode.harm;
  if (failures.length > 1 && subject.to - failure.at < quietTimeOf(subject))
    return unrecovered(episode, account, ["Writes are still failing.", "写入仍在失败。"]);
  const name = nameIn(account, failure.member ?? "", "title");
  const wasStalled = wasHeldUp(failure, outages);
  const repair = repairsNear(episode, subject, failure.at).at(-1);
  if (repair !== undefined && failures.length > 1) {
    const [gap, gapZh] = duration(Math.abs(failure.at - repair.at));
    const [side, sideZh] = failure.at > repair.at ? ["later", "之后"] : ["earlier", "之前"];
    const last: Localized = [
      `The last failed write ${side === "later" ? "ends" : "ended"} ${gap} ${side}.`,
      `最后一次写入失败在 ${gapZh}${sideZh}。`,
    ];
    const despite: Localized = [
      `It went to ${name}, while the cluster could commit.`,
      `它发给了 ${name}，当时集群是可以提交的。`,
    ];
    return { ...repair, text: sentences(last, !wasStalled && despite) };
  }
  return {
    at: failure.at,
    title: failures.length > 1 ? ["Writes stop failing.", "写入不再失败。"] : ["A write fails.", "一次写入失败。"],
    text: sentences(
      failures.length > 1 && ["This is the last failure.", "这是最后一次失败。"],
      fateOf(failure, account),
      wasStalled && ["The stall had held it up.", "它被停滞耽误了。"],
    ),
  };
}

function lockRecovery(episode: Episode, subject: Subject): Happening | undefined {
  const { account } = subject;
  const { beliefs, losses, idle, stale, refused } = episode.harm;
  const [belief] = beliefs.toSorted((a, b) => (b.to ?? episode.to + 1) - (a.to ?? episode.to + 1));
  const [goal, goalZh] = goalName(account);
  if (belief !== undefined) {
    const name = nameIn(account, belief.process, "title");
    if (belief.to === null)
      return unrecovered(episode, account, [
        `${name} still thinks that it has ${goal}.`,
        `${name} 还以为${goalZh}在自己手里。`,
      ]);
    const { to: at } = belief;
    const repair = repairsNear(episode, subject, at).findLast((one) => one.at <= at);
    if (repair === undefined)
      return { at, title: [`${name} no longer claims ${goal}.`, `${name} 不再认为${goalZh}在自己手里。`] };
    // The client's write has the next caption.
    if ([...stale, ...refused].some((write) => write.at >= repair.at)) return repair;
    const [later, laterZh] = duration(at - repair.at);
    return {
      ...repair,
      text: [
        `Within ${later}, ${name} no longer claims ${goal}.`,
        `${laterZh}之内，${name} 就不再认为${goalZh}在自己手里。`,
      ],
    };
  }
  if (idle.at(-1)?.to === null) return unrecovered(episode, account, ["The lock is still unused.", "锁仍然无人使用。"]);
  const lostAt = idle.at(-1)?.from ?? losses.at(-1)?.to ?? Infinity;
  const event = account.events.find(({ what, at }) => what === "lock-taken" && lostAt <= at && at <= episode.to);
  return event && told(event, account);
}
