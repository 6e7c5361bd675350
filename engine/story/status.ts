/** Generates a scene that describes the current state, for times that no scripted scene covers. */
import type { Micros } from "../base/units.ts";
import { clientName } from "../labs/names.ts";
import { always, never } from "./claims.ts";
import {
  activeLeader,
  all,
  confAt,
  expiredAt,
  hasFile,
  holderAt,
  holdsAt,
  hostsAt,
  majorityOf,
  primariesAt,
  primaryAt,
  programsAt,
  reachableFrom,
  type ServerSnapshot,
} from "./facts.ts";
import { CARDS_MAX } from "./lab-replay.ts";
import type { Replay } from "./replay.ts";
import type { Localized, StoryScene } from "./story-data.ts";

/** A scene that is generated from the run. */
export interface Aside extends Pick<StoryScene, "title" | "text" | "claims" | "show" | "pace"> {
  readonly at: Micros;
}

type Text = Pick<Aside, "title" | "text" | "claims">;

/** The lock's status if the stage shows the lock and leadership is stable, and the servers' status otherwise. */
export function statusAt(replay: Replay, at: Micros, show: StoryScene["show"]): Aside {
  const [before, now] = [at - 1, at].map((one) => activeLeader(replay, one)?.id ?? primaryAt(replay, one));
  const isSteady = before === now && isServing(replay, at);
  return show === "lock" && isSteady && hasSingleLock(replay) ? lockStatus(replay, at) : serverStatus(replay, at);
}

export function isServing(replay: Replay, at: Micros): boolean {
  const isIndependent = hostsAt(replay, at).some(({ role, liveness }) => role === "alone" && liveness === "running");
  return isIndependent || (activeLeader(replay, at) ?? primaryAt(replay, at)) !== null;
}

/** A crowded lab hands its lock over too often to narrate. */
export const hasSingleLock = (replay: Replay): boolean => hasFile(replay) && replay.programs.length <= CARDS_MAX;

export const goalLabel = ({ lab }: Replay): Localized =>
  lab?.goal === "lead" ? ["the job", "任务"] : ["the lock", "锁"];

/** @param announceChange whether a leader or primary that is new at this instant is described as taking over */
export function serverStatus(replay: Replay, at: Micros, announceChange = true): Aside {
  return hostsAt(replay, at).length > 0
    ? { at, show: "lock", ...hostStatus(replay, at, announceChange) }
    : { at, show: "servers", ...raftStatus(replay, at, announceChange) };
}

function raftStatus(replay: Replay, at: Micros, announceChange: boolean): Text {
  const leader = activeLeader(replay, at);
  const [needs, total] = [majorityOf(replay, at), confAt(replay, at).voters.length];
  if (leader !== null) {
    const { id, term } = leader;
    if (announceChange && holdsAt({ is: "asks", who: id }, replay, at - 1)) return electionText(leader, replay, at);
    const count = reachableFrom(leader, replay, at).length;
    return {
      title: [`Term ${term} has a leader.`, `任期 ${term} 有领导者。`],
      text: [
        `${id} leads. With ${count} of ${total} it has a quorum.`,
        `${id} 是领导者。${total} 台中有 ${count} 台在一起，构成多数。`,
      ],
      claims: [always({ is: "leads", who: id, term }), always({ is: "reaches", who: id, count }), never(LEADERLESS)],
    };
  }
  if (!holdsAt({ is: "majority" }, replay, at))
    return {
      title: ["There is no quorum.", "凑不齐多数派。"],
      text: [
        `Quorum is lost: fewer than ${needs} of the ${total} servers reach each other. They can neither elect a leader nor commit a new write.`,
        `多数派已不存在：${total} 台服务器中，互相连通的不足 ${needs} 台。既选不出领导者，也无法提交新的写入。`,
      ],
      claims: [never({ is: "majority" })],
    };
  return {
    title: ["The cluster needs a leader.", "集群需要一个领导者。"],
    text: [
      "There is no working leader, but a quorum of servers is connected, so they can hold an election.",
      "目前没有能正常工作的领导者，但多数派服务器彼此连通，可以举行选举。",
    ],
    claims: [always(LEADERLESS), always({ is: "majority" })],
  };
}

const LEADERLESS = { is: "leaderless" } as const;

function electionText({ id, term }: ServerSnapshot, replay: Replay, at: Micros): Text {
  const title: Localized = [`${id} takes over.`, `${id} 接任领导者。`];
  const claims = [always({ is: "leads", who: id, term } as const), never(LEADERLESS)];
  const holder = programsAt(replay, at).find(({ place, believes }) => place === 0 && believes);
  if (replay.lab?.goal !== "lock" || holder === undefined || holder.lease === null)
    return {
      title,
      text: [`A majority voted for it. It leads term ${term}.`, `多数服务器投了它的票。它是任期 ${term} 的领导者。`],
      claims,
    };
  const name = clientName(holder.id);
  return {
    title,
    text: [
      `It has the same log, so ${name} keeps the lock. It cannot know how much of ${name}’s lease was left, and restarts the full TTL.`,
      `它有同一份日志，所以锁仍在 ${name} 手里。它不知道 ${name} 的租约还剩多久，于是重新计时。`,
    ],
    claims: [...claims, always({ is: "holds", who: holder.id })],
  };
}

function hostStatus(replay: Replay, at: Micros, announceChange: boolean): Text {
  const hosts = hostsAt(replay, at);
  if (hosts.every(({ role }) => role === "alone")) {
    const up = hosts.filter(({ liveness }) => liveness === "running").length;
    return {
      title: ["Server status.", "服务器的现状。"],
      text: [`Servers up: ${up} of ${hosts.length}.`, `${hosts.length} 台服务器中有 ${up} 台在运行。`],
      claims: hosts.map(({ id, liveness }) =>
        (liveness === "running" ? always : never)({ is: "runs", who: id } as const),
      ),
    };
  }
  const id = primaryAt(replay, at);
  if (id === null)
    return {
      title: ["There is no primary.", "没有主节点。"],
      text: ["No primary is running, so nobody can take the lock.", "没有主节点在运行，谁也无法加锁。"],
      claims: [never({ is: "primary" })],
    };
  const { length: count } = primariesAt(replay, at);
  if (count > 1)
    return {
      title: ["There is more than one primary.", "主节点不止一个。"],
      text: [
        `${count} servers accept writes: an old primary does not know yet that it was replaced.`,
        `${count} 台服务器都在接受写入：旧的主节点还不知道自己已被取代。`,
      ],
      claims: [always({ is: "primaries", count })],
    };
  const isPrimary = always(all({ is: "primary", who: id }, { is: "primaries", count }));
  if (!announceChange || primaryAt(replay, at - 1) === id)
    return {
      title: [`${id} accepts writes.`, `${id} 接受写入。`],
      text: [`${id} is the primary.`, `${id} 是主节点。`],
      claims: [isPrimary],
    };
  const holder = holderAt(replay, at);
  return {
    title: [`${id} takes over.`, `${id} 接任主节点。`],
    text:
      holder === null
        ? ["As far as it knows, the lock is free.", "在它看来，锁无人持有。"]
        : [`It knows that the lock is ${clientName(holder)}’s.`, `它知道锁在 ${clientName(holder)} 手里。`],
    claims: [isPrimary, always(holder === null ? { is: "free" } : { is: "holds", who: holder })],
  };
}

export function lockStatus(replay: Replay, at: Micros): Aside {
  const [subject, subjectZh] = goalLabel(replay);
  const [before, holder] = [holderAt(replay, at - 1), holderAt(replay, at)];
  const others = programsAt(replay, at).filter(({ id }) => id !== holder);
  const stale = others.find(({ believes }) => believes)?.id;
  const expired = before !== null && expiredAt(replay, before, at) === at ? before : null;
  const name = clientName(holder ?? "");
  const title: Localized =
    holder === null
      ? [`Nobody has ${subject}.`, `${subjectZh}不在任何客户端手里。`]
      : holder === before
        ? [`${name} has ${subject}.`, `${subjectZh}在 ${name} 手里。`]
        : [`${name} gets ${subject}.`, `${name} 拿到了${subjectZh}。`];
  const cause: Localized =
    expired === null
      ? ["", ""]
      : [`${clientName(expired)}’s lease has expired. `, `${clientName(expired)} 的租约已过期。`];
  const belief: Localized =
    stale !== undefined
      ? [
          `${clientName(stale)} still thinks that it has ${subject}.`,
          `${clientName(stale)} 还以为${subjectZh}在自己手里。`,
        ]
      : holder === null
        ? ["No client claims it.", "也没有客户端自认为持有它。"]
        : ["No other client claims it.", "没有别的客户端自认为持有它。"];
  return {
    at,
    title,
    text: [cause[0] + belief[0], cause[1] + belief[1]],
    claims: [
      always(holder === null ? { is: "free" } : { is: "holds", who: holder }),
      ...(expired === null ? [] : [{ is: "expired", who: expired } as const]),
      ...(stale === undefined
        ? others.map(({ id }) => never({ is: "believes", who: id } as const))
        : [always({ is: "believes", who: stale } as const)]),
    ],
    show: "lock",
  };
}
