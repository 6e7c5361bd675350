/** Words why an election began: in the present for its first step, and in the past for what is said afterwards. */
import type { ElectionCause, Obstacle, ObstacleKind } from "../../trace/election-cause.ts";
import type { Namer } from "../../trace/names.ts";
import type { Localized } from "../story.ts";
import { be, listed, PAST, roughTime, sentence, siteLost, type Tense } from "./phrases.ts";

interface Parts {
  readonly leader: string;
  readonly others: Localized;
  readonly count: number;
  readonly time: Localized;
  readonly tense: Tense;
}

type Wording = (parts: Parts) => Localized;

const OBSTACLES: Readonly<Record<ObstacleKind, Wording>> = {
  crash: ({ leader, tense }) => [`${leader} ${tense("crashes", "crashed")}`, `${leader} 宕机`],
  stop: ({ leader, tense }) => [`${leader} ${tense("shuts", "shut")} down`, `${leader} 停止运行`],
  pause: ({ leader, tense }) => [`${leader} ${be(tense, 1)} paused`, `${leader} 停顿`],
  disk: ({ leader, tense }) => [`${leader} ${tense("waits", "waited")} for its disk`, `${leader} 等待磁盘`],
  cut: ({ leader, others, count, tense }) =>
    count === 0
      ? [`${leader} ${be(tense, 1)} cut off`, `${leader} 被隔离`]
      : [`${others[0]} ${tense("cannot", "could not")} hear ${leader}`, `${others[1]} 收不到 ${leader} 的消息`],
  loss: ({ leader, tense }) => [`${leader}’s heartbeats ${be(tense, 2)} lost`, `${leader} 的心跳丢失`],
  latency: ({ leader, time, tense }) => [
    `${leader}’s heartbeats ${tense("take", "took")} ${time[0]}`,
    `${leader} 的心跳要走 ${time[1]}`,
  ],
  "lost-quorum": ({ leader, tense }) => [`${leader} ${tense("loses", "lost")} its quorum`, `${leader} 失去多数派`],
  "higher-term": ({ others, tense }) => [`${others[0]} ${tense("raises", "raised")} the term`, `${others[1]} 抬高任期`],
  return: ({ others, tense }) => [
    `${others[0]} ${tense("returns", "returned")} with a higher term`,
    `${others[1]} 带着更高的任期回来`,
  ],
  removed: ({ leader, tense }) => [`${leader} ${be(tense, 1)} removed`, `${leader} 被移除`],
};

const down: Wording = ({ others, count, tense }) => [`${others[0]} ${be(tense, count)} down`, `${others[1]} 已宕机`];

/** Why the voters did not answer a leader. */
const SILENCES: Readonly<Partial<Record<ObstacleKind, Wording>>> = {
  crash: down,
  stop: down,
  pause: ({ others, count, tense }) => [`${others[0]} ${be(tense, count)} paused`, `${others[1]} 停顿`],
  disk: ({ others, count, tense }) => [
    `${others[0]} ${count === 1 ? `${tense("waits", "waited")} for its disk` : `${tense("wait", "waited")} for their disks`}`,
    `${others[1]} 等待磁盘`,
  ],
  cut: ({ tense }) => [`links ${be(tense, 2)} cut`, "链路被切断"],
  loss: ({ tense }) => [`messages ${be(tense, 2)} lost`, "消息丢失"],
  latency: ({ time, tense }) => [`messages ${tense("take", "took")} ${time[0]}`, `消息要走 ${time[1]}`],
};

function obstacleWords(obstacle: Obstacle, leader: string, tense: Tense, name: Namer): Localized {
  const { kind, others, takes, because, site } = obstacle;
  const lost = site === undefined ? undefined : siteLost(site, tense);
  // In the present, it is one of five steps in a row, and the picture marks the leader.
  if (kind === "crash" && lost)
    return [lost[0] + tense("", ", and the leader with it"), `${site} 断电${tense("", "，领导者随之宕机")}`];
  const time = roughTime(because?.takes ?? takes ?? 0);
  const parts = { leader, others: listed(others.map(name)), count: others.length, time, tense };
  const [en, zh] = OBSTACLES[kind](parts);
  const reason = lost ?? (because && (kind === "lost-quorum" ? SILENCES : OBSTACLES)[because.kind]?.(parts));
  if (reason === undefined) return [en, zh];
  return kind === "lost-quorum"
    ? [`${en}: ${reason[0]}`, `${zh}：${reason[1]}`]
    : [`${reason[0]}, so ${en}`, `${reason[1]}，于是 ${zh}`];
}

/** A clause without a full stop. Null if no cause is certain, and if the candidate was simply told to campaign. */
export function causeWords(cause: ElectionCause, tense: Tense, name: Namer): Localized | null {
  const { is, obstacles } = cause;
  if (cause.leader === null) return null;
  const [leader, candidate] = [name(cause.leader), cause.candidate && name(cause.candidate)];
  if (is === "handover")
    return [`${leader} ${tense("hands", "handed")} over to ${candidate}`, `${leader} 把领导权移交给 ${candidate}`];
  const [first, second] = obstacles.map((obstacle) => obstacleWords(obstacle, leader, tense, name));
  return first && second ? [`${first[0]}, then ${second[0]}`, `${first[1]}，随后 ${second[1]}`] : (first ?? null);
}

export function causeSentence(cause: ElectionCause | undefined, name: Namer): Localized | null {
  const words = cause && causeWords(cause, PAST, name);
  return words ? sentence(words) : null;
}
