/** Words the servers' faults, and what an incident has cost. */
import { type Micros, MS } from "../../base/units.ts";
import type { LinkEnds, ProcessId } from "../../bus/command.ts";
import type { ServerFault } from "../../trace/faults.ts";
import type { HolderFault, Incident, LockOutcome } from "../../trace/incident.ts";
import type { Namer } from "../../trace/names.ts";
import type { Localized } from "../story.ts";
import { be, listed, PAST, PRESENT, roughTime, sentence, siteLost, type Tense } from "./phrases.ts";

function memberFault({ is, who }: Extract<ServerFault, { who: unknown }>, tense: Tense, name: Namer): Localized {
  const [en, zh] = listed(who.map(name));
  const [are, isOne] = [be(tense, who.length), who.length === 1];
  const [now, then] = [tense("已", "曾"), tense("", "曾")];
  switch (is) {
    case "down":
      return [`${en} ${are} down`, `${zh} ${now}宕机`];
    case "paused":
      return [`${en} ${are} paused`, `${zh} ${now}停顿`];
    case "disk":
      return [
        `${en} ${tense(isOne ? "waits" : "wait", "waited")} for ${isOne ? "its disk" : "their disks"}`,
        `${zh} ${then}在等待磁盘`,
      ];
    case "apart":
      return [`${en} ${are} cut off`, `${zh} ${then}被隔离`];
    case "deaf":
      return [`${en} ${tense("hears", "heard")} no other member`, `${zh} ${then}收不到其他成员的消息`];
    case "unheard":
      return [`No other member ${tense("hears", "heard")} ${en}`, `其他成员${then}收不到 ${zh} 的消息`];
  }
}

function messagesAt(where: LinkEnds | ProcessId | null, name: Namer): Localized {
  if (where === null) return ["between members", "成员之间的消息"];
  if (typeof where === "string") return [`on ${name(where)}’s links`, `${name(where)} 链路上的消息`];
  const [from, to] = [name(where.from), name(where.to)];
  return [`from ${from} to ${to}`, `从 ${from} 到 ${to} 的消息`];
}

function faultClause(fault: ServerFault, tense: Tense, name: Namer): Localized {
  if (fault.is === "site") return siteLost(fault.site, tense);
  if ("who" in fault) return memberFault(fault, tense, name);
  const then = tense("", "曾");
  if (fault.is === "cuts") return [`${fault.count} links ${be(tense, 2)} cut`, `${fault.count} 条链路${then}被切断`];
  if ("link" in fault) {
    const [from, to] = [name(fault.link.from), name(fault.link.to)];
    return fault.is === "cut"
      ? [`The link between ${from} and ${to} ${be(tense, 1)} cut`, `${from} 与 ${to} 之间的链路${then}被切断`]
      : [`${to} ${tense("cannot", "could not")} hear ${from}`, `${to} ${then}收不到 ${from} 的消息`];
  }
  const [[en, zh], time, share] = [messagesAt(fault.where, name), roughTime(fault.amount), fault.amount / 10_000];
  return fault.is === "slow"
    ? [`Messages ${en} ${tense("take", "took")} up to ${time[0]}`, `${zh}${then}最多要走 ${time[1]}`]
    : [`Up to ${share}% of messages ${en} ${be(tense, 2)} lost`, `${zh}${then}最多丢失 ${share}%`];
}

export const faultSentence = (fault: ServerFault, tense: Tense, name: Namer): Localized =>
  sentence(faultClause(fault, tense, name));

export const times = (count: number): string => (count === 1 ? "once" : count === 2 ? "twice" : `${count} times`);

function stallWords({ stalls, stalledFor }: Incident): Localized | false {
  const [en, zh] = roughTime(stalledFor);
  const stalled = stalls.at(-1)?.to === null ? "have stalled" : "stalled";
  if (stalls.length <= 1) return stalls.length === 1 && [`Writes ${stalled} for ${en}`, `写入停滞 ${zh}`];
  return [`Writes ${stalled} ${times(stalls.length)}, for ${en} in all`, `写入停滞 ${stalls.length} 次，共 ${zh}`];
}

/** Several times as long as a write takes in a healthy cluster. */
export const SLOW_WRITE: Micros = 300 * MS;

/** A stall explains slow writes by itself. */
function delayWords({ stalls, slowestWrite }: Incident): Localized | false {
  const [en, zh] = roughTime(slowestWrite);
  return stalls.length === 0 && slowestWrite > SLOW_WRITE && [`Writes took as long as ${en}`, `写入耗时可达 ${zh}`];
}

function failureWords({ stalls, failed, applied, hasDelayedWrite }: Incident): Localized | false {
  if (failed === 0) return hasDelayedWrite && ["none has failed so far", "目前没有写入失败"];
  const subject = stalls.length > 0 ? `${failed}` : `${failed} ${failed === 1 ? "write" : "writes"}`;
  if (applied === 0) return [`${subject} failed`, `${failed} 次写入失败`];
  return applied === failed
    ? [`${subject} failed, but took effect`, `${failed} 次写入失败但已生效`]
    : [`${subject} failed, of which ${applied} took effect anyway`, `${failed} 次写入失败，其中 ${applied} 次已生效`];
}

/** A member that is elected again is no other leader. */
function leaderWords({ leaderChanges }: Incident): Localized | false {
  const count = leaderChanges.filter(({ process, before }) => process !== before).length;
  return count > 0 && [`the leader changed ${times(count)}`, `领导者更换 ${count} 次`];
}

/** The holder's own fault, without which the line would seem to blame the servers. */
const WHILE: Readonly<Record<HolderFault, Localized>> = {
  paused: [" while paused", "在停顿期间"],
  down: [" while down", "在宕机期间"],
  isolated: [" while cut off", "在被隔离期间"],
};

function lockWords({ is, fault }: LockOutcome, name: string, { stalls }: Incident): Localized {
  const [en, zh] = fault === undefined ? ["", ""] : WHILE[fault];
  if (is === "lost") return [`${name} lost the lock${en}`, `${name} ${zh}失去了锁`];
  const tense = stalls.at(-1)?.to === null ? PRESENT : PAST;
  const kept = `kept the lock through the ${stalls.length === 1 ? "stall" : "stalls"}`;
  return is === "kept"
    ? [`${name} ${tense("keeps the lock", kept)}`, `停滞期间 ${name} 一直持有锁`]
    : [`the lock ${tense("stays", "stayed")} with ${name} meanwhile`, `停滞期间锁一直记在 ${name} 名下`];
}

/** One line. Null if the incident has cost nothing so far. */
export function costLine(incident: Incident, nameOf: Namer): Localized | null {
  const { lock, isPartial } = incident;
  const parts = [
    stallWords(incident),
    delayWords(incident),
    failureWords(incident),
    leaderWords(incident),
    lock !== null && lockWords(lock, nameOf(lock.client), incident),
  ].filter((part) => part !== false);
  if (parts.length === 0) return null;
  if (isPartial) parts.push(["earlier ones are not counted", "更早的未计入"]);
  const inLanguage = (i: 0 | 1): string => parts.map((part) => part[i]).join(" · ");
  return [inLanguage(0).replace(/^the/, "The"), inLanguage(1)];
}
