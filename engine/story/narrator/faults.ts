/** Faults and repairs: the action, and then what it means for a client or for the cluster's quorum. */
import { type Micros, MS } from "../../base/units.ts";
import { type Account, nameIn } from "../../trace/account.ts";
import { namedList } from "../../trace/names.ts";
import type { NameForm } from "../../trace/topology.ts";
import type { Note } from "../../trace/view.ts";
import type { Fact } from "../facts.ts";
import type { Localized } from "../story.ts";
import { type Narrated, type Narration, type Narrations, quorumText } from "./narration.ts";
import { PRESENT, roughTime, sentence, siteLost } from "./phrases.ts";

interface Fault extends Pick<Narration, "related"> {
  /** The title if the user did it, and otherwise. */
  readonly titles: readonly [Localized, Localized];
  readonly text?: Localized;
  readonly claim?: Fact;
}

/** Whether a crash or a restart belongs to the loss or the return of a site, which is an event of its own. */
export function isPartOfSiteEvent({ what, at, process, figures }: Note, { events, topology }: Account): boolean {
  if (what === "crashed") return figures["site"] !== undefined;
  if (what !== "restarted" || process === null) return false;
  const site = topology?.sites.find(({ members, clients }) => members.includes(process) || clients.includes(process));
  return (
    site !== undefined &&
    events.some((one) => one.what === "site-restored" && one.at === at && one.figures["site"] === site.name)
  );
}

function fault(event: Narrated, { titles, text, claim, related }: Fault): Narration {
  const { byUser, quorum, account, process, nameOf } = event;
  // The site's event has the caption. It also has the quorum, which here counts only some of the site's members.
  if (isPartOfSiteEvent(event, account)) return { title: titles[1], text };
  const status = quorum ? quorumText(quorum, nameOf) : null;
  // A replay follows the servers and a lab's programs, so nothing can be claimed about other processes.
  const isFollowed =
    process === null || account.servers.includes(process) || !["register", "store"].includes(account.subject);
  const claims = [...(claim !== undefined && isFollowed ? [claim] : []), ...(status?.claims ?? [])];
  return {
    title: titles[byUser ? 0 : 1],
    text: status?.text ?? text,
    claims,
    rank: "fault",
    ...(related && { related }),
  };
}

const isServer = ({ who, account }: Narrated): boolean => account.servers.includes(who);

/** The subject of a sentence. It says so if the process was leading. */
function subject({ who, name, event, account }: Narrated): Localized {
  const wasLeader = account.spans.some(
    ({ process, kind, ended }) => process === who && kind === "leader" && ended === event,
  );
  return wasLeader ? [`The leader, ${name},`, `领导者 ${name}`] : [name, name];
}

const onOrOff = (setting: unknown): Localized => (setting === "true" ? ["on", "已开启"] : ["off", "已关闭"]);

const absoluteSeconds = (time: Micros): number => Math.round(Math.abs(time) / MS) / 1_000;
const rounded = (value: number): number => (value < 10 ? Number(value.toPrecision(2)) : Math.round(value));

const takes = ({ figures }: Narrated): Localized => roughTime(Number(figures["ms"]) * MS);
const endsOf = ({ figures: { from, to }, nameOf }: Narrated): string[] => [nameOf(from), nameOf(to)];

/** A title that lists every member must still fit a caption's heading. */
const SIDES_LENGTH_MAX = 64;

export const FAULTS = {
  crashed: (event) =>
    fault(event, {
      titles: [
        [`You crashed ${event.name}.`, `你让 ${event.name} 宕机了。`],
        event.figures["isExit"]
          ? [`${event.name} exits after a graceful stop.`, `${event.name} 平滑停止后退出。`]
          : [`${subject(event)[0]} crashes.`, `${subject(event)[1]} 宕机了。`],
      ],
      text: ["It loses everything that it had in memory.", "它内存里的一切都丢失了。"],
      claim: { is: "down", who: event.who },
      related: isServer(event) ? ["crash-the-leader"] : ["lease"],
    }),
  paused: (event) =>
    fault(event, {
      titles: [
        [`You paused ${event.name}.`, `你让 ${event.name} 停顿了。`],
        [`${subject(event)[0]} is paused.`, `${subject(event)[1]} 停顿了。`],
      ],
      text: ["It sends nothing and notices nothing.", "它发不出消息，也察觉不到任何事。"],
      claim: { is: "frozen", who: event.who },
      related: isServer(event) ? ["stale-read"] : ["pause-open-write"],
    }),
  restarted: (event) =>
    fault(event, {
      titles: [
        [`You restarted ${event.name}.`, `你重启了 ${event.name}。`],
        [`${event.name} restarts.`, `${event.name} 重启了。`],
      ],
      text: isServer(event)
        ? ["It has only what was on its disk.", "它只剩下磁盘上的内容。"]
        : ["It starts again at its first line.", "它从第一行重新开始执行。"],
      claim: { is: "runs", who: event.who },
    }),
  resumed: (event) =>
    fault(event, {
      titles: [
        [`You resumed ${event.name}.`, `你让 ${event.name} 恢复运行了。`],
        [`${event.name} resumes.`, `${event.name} 恢复运行。`],
      ],
      text: ["It continues where it stopped, as if no time had passed.", "它从停下的地方继续执行，仿佛时间没有流逝。"],
      claim: { is: "runs", who: event.who },
    }),
  "site-lost"(event) {
    const site = String(event.figures["site"]);
    return fault(event, {
      titles: [[`You cut the power to ${site}.`, `你让 ${site} 断电了。`], sentence(siteLost(site, PRESENT))],
      text: ["Its members and clients are down.", "它的成员和客户端都已宕机。"],
      related: ["minority", "crash-the-leader"],
    });
  },
  // The event precedes the restarts, so its quorum is already out of date.
  "site-restored": ({ byUser, figures: { site } }) => ({
    title: byUser ? [`You brought ${site} back.`, `你恢复了 ${site}。`] : [`${site} is back.`, `${site} 恢复了。`],
    text: ["Its members restart with only what was on their disks.", "它的成员重启，只剩下磁盘上的内容。"],
    rank: "fault",
  }),
  "cut-off": (event) =>
    fault(event, {
      titles: [
        [`You isolated ${event.name}.`, `你隔离了 ${event.name}。`],
        [`${event.name} is isolated.`, `${event.name} 被隔离了。`],
      ],
      text: ["Its links to the servers are cut.", "它与服务器之间的连接断了。"],
      claim: { is: "unreachable", who: event.who },
      related: isServer(event) ? ["minority", "pre-vote"] : ["lease"],
    }),
  "mended-off": (event) =>
    fault(event, {
      titles: [
        [`You reconnected ${event.name}.`, `你恢复了 ${event.name} 的连接。`],
        [`${event.name} is reconnected.`, `${event.name} 恢复了连接。`],
      ],
      text: ["It can reach the servers again.", "它又能连上服务器了。"],
      claim: { is: "not", fact: { is: "unreachable", who: event.who } },
    }),
  partitioned(event) {
    const sidesIn = (form: NameForm): string =>
      String(event.figures["groups"])
        .split(" | ")
        .map((side) => namedList(side, (id) => nameIn(event.account, id, form)))
        .join(" | ");
    const groups = sidesIn(sidesIn("short").length <= SIDES_LENGTH_MAX ? "short" : "disc");
    return fault(event, {
      titles: [
        [`You partitioned the cluster: ${groups}.`, `你制造了分区：${groups}。`],
        [`The cluster is partitioned: ${groups}.`, `集群出现分区：${groups}。`],
      ],
      related: ["minority", "stale-read"],
    });
  },
  healed: (event) =>
    fault(event, {
      titles: [
        ["You healed the partition.", "你恢复了网络。"],
        ["The partition heals.", "网络恢复了。"],
      ],
      text: ["No link is cut any more.", "所有连接都已恢复。"],
      claim: { is: "connected" },
      related: ["log-repair"],
    }),
  "disk-slow"(event) {
    const [en, zh] = takes(event);
    return {
      title: [`${event.name}’s disk slows down.`, `${event.name} 的磁盘变慢了。`],
      text: [`Each fsync takes up to ${en}.`, `每次 fsync 最多需要 ${zh}。`],
      rank: "fault",
    };
  },
  "disk-changed"(event) {
    const [en, zh] = takes(event);
    return {
      title: [`${event.name}’s disk is fast again.`, `${event.name} 的磁盘恢复正常。`],
      text: [`An fsync takes up to ${en}.`, `一次 fsync 最多需要 ${zh}。`],
      rank: "fault",
    };
  },
  "link-slow"(event) {
    const [[from, to], [en, zh]] = [endsOf(event), takes(event)];
    return {
      title: [`The link from ${from} to ${to} slows down.`, `从 ${from} 到 ${to} 的链路变慢了。`],
      text: [`A message takes up to ${en}.`, `一条消息最多需要 ${zh}。`],
      rank: "fault",
    };
  },
  "link-lossy"(event) {
    const [[from, to], { percent }] = [endsOf(event), event.figures];
    return {
      title: [`The link from ${from} to ${to} loses messages.`, `从 ${from} 到 ${to} 的链路开始丢失消息。`],
      text: [`It loses up to ${percent}% of them.`, `最多丢失 ${percent}%。`],
      rank: "fault",
    };
  },
  "request-delayed"(event) {
    const { name, account } = event;
    const span = account.spans.find(({ kind, began }) => kind === "delayed" && began === event.event);
    // A live run knows the length only once the delay has ended.
    const length = span?.to == null ? null : rounded(absoluteSeconds(span.to - span.from));
    return fault(event, {
      titles: [
        [`You delayed ${name}’s request.`, `你延迟了 ${name} 的请求。`],
        length === null
          ? [`${name}’s request is delayed.`, `${name} 的请求被延迟了。`]
          : [`${name}’s request is delayed by ${length} s.`, `${name} 的请求被延迟 ${length} 秒。`],
      ],
      text: ["It is still in the network, and can take effect later.", "它还在网络中，之后仍可能生效。"],
    });
  },
  "request-released": (event) =>
    fault(event, {
      titles: [
        [`You released ${event.name}’s request.`, `你放行了 ${event.name} 的请求。`],
        [`${event.name}’s delayed request travels on.`, `${event.name} 被延迟的请求继续传输。`],
      ],
      text: ["The receiver cannot tell how old it is.", "接收方看不出它是多久以前发出的。"],
    }),
  "reply-lost": (event) =>
    fault(event, {
      titles: [
        [`You dropped a reply to ${event.name}.`, `你丢弃了发给 ${event.name} 的响应。`],
        [`A reply to ${event.name} is lost.`, `发给 ${event.name} 的响应丢失了。`],
      ],
      text: ["The client cannot tell whether its request took effect.", "客户端无法知道请求是否已经生效。"],
    }),
  clock({ name, figures }) {
    const jump = Number(figures["jumpUs"] ?? 0);
    if (jump === 0) return { title: [`The clock of ${name} was changed.`, `${name} 的时钟已改变。`] };
    return {
      title: [
        `${name}’s clock jumps ${jump > 0 ? "forward" : "back"} by ${absoluteSeconds(jump)} s.`,
        `${name} 的时钟${jump > 0 ? "向前" : "向后"}跳变 ${absoluteSeconds(jump)} 秒。`,
      ],
      text: ["Only its wall clock jumps, not its monotonic clock.", "跳变的只是墙上时钟，单调时钟不受影响。"],
      rank: "fault",
    };
  },
  "settings-changed"({ byUser, figures: { broken, preVote, checkQuorum } }) {
    const [[vote, voteZh], [check, checkZh]] = [onOrOff(preVote), onOrOff(checkQuorum)];
    return {
      title: byUser
        ? ["You changed Raft’s settings.", "你修改了 Raft 的设置。"]
        : ["Raft’s settings change.", "Raft 的设置改变了。"],
      text: broken
        ? ["The servers now break a rule of Raft.", "从现在起，服务器会违反 Raft 的规则。"]
        : [`PreVote is ${vote}. CheckQuorum is ${check}.`, `PreVote ${voteZh}，CheckQuorum ${checkZh}。`],
    };
  },
} satisfies Narrations;
