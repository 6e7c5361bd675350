/** Words the cluster's status. */
import { namedList, type Namer } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { ClusterStatus, Headline } from "./cluster-status.ts";

const MESSAGES = defineMessages({
  en: {
    leads: (leader: string, term: number) => `${leader} leads term ${term}`,
    campaign: (candidate: string) => `No leader. ${candidate} asks for votes`,
    campaigns: (count: number) => `${count} candidates ask for votes`,
    waiting: "No leader. Election timers are running",
    starting: "Starting",
    up: (up: number, members: number) => `${up} of ${members} up`,
    committed: (index: number) => `committed up to ${index}`,
    nothingCommitted: "nothing committed yet",
    rivals: (leader: string, rival: string) => `Partition: ${leader} leads, and ${rival} still thinks it does`,
    partitioned: (leader: string) => `Partition: ${leader} leads one side, the other has no leader`,
    preCampaign: (candidate: string, term: number) => `${candidate} asks for pre-votes for term ${term}`,
    leaderPaused: (leader: string) => `The leader, ${leader}, is paused`,
    alone: (leader: string, term: number) => `${leader} leads term ${term}, but has lost quorum`,
    majorityDown: (running: number, members: number, needed: number) =>
      `No quorum: ${running} of ${members} running, ${needed} needed`,
    majorityApart: (needed: number, members: number) => `No quorum: no ${needed} of ${members} can reach each other`,
    split: (groups: string) => `partition ${groups}`,
    joint: (outgoing: string, voters: string) => `joint configuration: ${outgoing} → ${voters}`,
    learners: (count: number) => (count === 1 ? "1 learner" : `${count} learners`),
    majorityJoint: (outgoing: string, voters: string) =>
      `No quorum: an election needs a majority of ${outgoing} and a majority of ${voters}`,
    primary: (primary: string) => `${primary} is the primary`,
    primaries: (count: number) => `${count} servers act as the primary`,
    independent: (count: number) => `${count} independent servers`,
    noPrimary: "No primary is up",
    replicas: (count: number) => (count === 1 ? "1 replica" : `${count} replicas`),
  },
  zh: {
    leads: (leader, term) => `${leader} 是任期 ${term} 的领导者`,
    campaign: (candidate) => `没有领导者，${candidate} 正在拉票`,
    campaigns: (count) => `${count} 个候选者正在请求投票`,
    waiting: "没有领导者，计时器在倒数",
    starting: "正在启动",
    up: (up, members) => `${members} 个成员中 ${up} 个存活`,
    committed: (index) => `已提交到索引 ${index}`,
    nothingCommitted: "尚无已提交的条目",
    rivals: (leader, rival) => `分区：${leader} 是领导者，${rival} 还以为自己是`,
    partitioned: (leader) => `分区：${leader} 领导一边，另一边没有领导者`,
    preCampaign: (candidate, term) => `${candidate} 询问自己能否赢得任期 ${term}`,
    leaderPaused: (leader) => `领导者 ${leader} 已停顿`,
    alone: (leader, term) => `${leader} 是任期 ${term} 的领导者，但联系不到多数派`,
    majorityDown: (running, members, needed) =>
      `选不出领导者：${members} 个成员中只有 ${running} 个既未宕机也未停顿，至少需要 ${needed} 个`,
    majorityApart: (needed, members) => `选不出领导者：${members} 个成员中没有 ${needed} 个能互相连通`,
    split: (groups) => `分区 ${groups}`,
    joint: (outgoing, voters) => `联合配置：${outgoing} → ${voters}`,
    learners: (count) => `${count} 个学习者`,
    majorityJoint: (outgoing, voters) => `选不出领导者：${outgoing} 与 ${voters} 都需要各自的多数派`,
    primary: (primary) => `${primary} 是主节点`,
    primaries: (count) => `${count} 台服务器都在充当主节点`,
    independent: (count) => `${count} 台服务器，各自独立`,
    noPrimary: "没有主节点在运行",
    replicas: (count) => `${count} 个副本`,
  },
});

/** Null unless a leader is active and the cluster is partitioned into two sides. */
export function partitionText(
  { lang }: Language,
  { status, groups, rival }: Headline,
  name: Namer = String,
): string | null {
  const messages = MESSAGES[lang];
  if (status.is !== "leads" || groups.length !== 2) return null;
  const leader = name(status.leader);
  return rival === null ? messages.partitioned(leader) : messages.rivals(leader, name(rival));
}

export function describeStatus({ lang }: Language, status: ClusterStatus, name: Namer = String): string {
  const messages = MESSAGES[lang];
  switch (status.is) {
    case "leads":
    case "alone":
    case "leaderPaused":
      return messages[status.is](name(status.leader), status.term);
    case "campaign":
      return messages.campaign(name(status.candidate));
    case "pre-campaign":
      return messages.preCampaign(name(status.candidate), status.term);
    case "campaigns":
      return messages.campaigns(status.count);
    case "majority-down":
      return messages.majorityDown(status.running, status.members, status.needed);
    case "majority-apart":
      return messages.majorityApart(status.needed, status.members);
    case "majority-joint":
      return messages.majorityJoint(namedList(status.outgoing, name), namedList(status.voters, name));
    case "independent":
      return messages.independent(status.count);
    case "primaries": {
      const [first, second] = status.primaries;
      if (first === undefined) return messages.noPrimary;
      return second === undefined ? messages.primary(first) : messages.primaries(status.primaries.length);
    }
    default:
      return messages[status.is];
  }
}

export function headlineDetails({ lang }: Language, head: Headline, name: Namer = String): string {
  const messages = MESSAGES[lang];
  const parts = [messages.up(head.up, head.members)];
  if (head.status.is === "primaries") {
    if (head.status.replicas > 0) parts.push(messages.replicas(head.status.replicas));
  } else if (head.status.is !== "independent")
    parts.push(head.commit > 0 ? messages.committed(head.commit) : messages.nothingCommitted);
  if (head.joint !== null)
    parts.unshift(messages.joint(namedList(head.joint.outgoing, name), namedList(head.joint.voters, name)));
  if (head.learners > 0) parts.push(messages.learners(head.learners));
  if (head.groups.length > 0) parts.push(messages.split(head.groups.map((group) => group.length).join(" | ")));
  return parts.join(" · ");
}
