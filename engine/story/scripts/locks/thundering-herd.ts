/** The herd effect in ZooKeeper: fifty waiters watch either the whole queue or only their predecessor. */
import { MS, SECOND } from "../../../base/units.ts";
import { A, at, B, C, labOf, who } from "../../../labs/cases/parts.ts";
import { processIds } from "../../../bus/command.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { Plot, ScriptedStory } from "../../story.ts";
import { believes, holds, labPlot, NEVER_TWO, waits } from "./parts.ts";

const FIFTY = processIds("c", 50);

/** The interval between client starts, in seconds. */
const START_INTERVAL = 0.02;

/** Each client is held back after its create request until `releasedAt`, so that arrivals wake nobody. */
export function herdOf(
  variant: string,
  count: number,
  { releasedAt, endsAt } = { releasedAt: 1.2, endsAt: 5.8 },
): Plot {
  const ids = processIds("c", count);
  const clients = ids.map((_, i) => who(i * START_INTERVAL, { work: (i < 2 ? 500 : 20) * MS }));
  const lab = labOf("zookeeper", variant, clients, { ttl: 30 * SECOND, beatFirst: null, writes: [] });
  return labPlot(lab, endsAt, [
    ...ids.map((client, i) => at(i * START_INTERVAL + 0.043, { type: "hold-back", client, on: true })),
    ...ids.map((client) => at(releasedAt, { type: "hold-back", client, on: false })),
  ]);
}

const woken = (count: number): Fact => ({ is: "woken", count });
const THREE_MORE_HANDOVERS = woken(49 + 48 + 47 + 46);
const B_LEAVES: Fact = { is: "state", who: B, state: "releasing" };
const ALL_SERVED: Fact = { is: "served", order: FIFTY };

export const THUNDERING_HERD: ScriptedStory = {
  id: "thundering-herd",
  ...herdOf("herd", FIFTY.length),
  branches: {},
  reruns: { neighbour: herdOf("mended", FIFTY.length) },
  script: {
    category: "lock",
    title: ["All wake up.\nOne may go.", "叫醒一群，\n只放行一个"],
    titleClaims: [all({ is: "woken", count: 49 }, believes(B))],
    topic: ["Herd effect in ZooKeeper", "ZooKeeper 的惊群效应"],
    poster: 1.76,
    speed: 0.25,
    staging: { subject: "clients", order: ["No.", "序号"] },
    scenes: [
      {
        when: 0,
        title: ["Fifty clients take a number.", "五十个客户端各取一个号。"],
        text: [
          "Each creates a node under the lock’s name, and ZooKeeper numbers them. A node lasts only as long as its client’s session.",
          "各自在锁的路径下创建一个临时顺序节点，由 ZooKeeper 编号。会话结束，节点就消失。",
        ],
        claims: [
          all({ is: "in-line", count: 50 }, { is: "numbered", who: A, order: 0 }, { is: "numbered", who: B, order: 1 }),
        ],
        show: "lock",
      },
      {
        when: believes(A),
        title: ["The lowest number has the lock.", "号最小的持有锁。"],
        text: [
          "That is A. The other 49 do the obvious thing: they watch the whole list for changes.",
          "也就是 A。其余 49 个用了最直接的办法：监听整个列表，一有变化就通知自己。",
        ],
        claims: [
          all(holds(A), ...FIFTY.slice(1).map((one): Fact => ({ is: "watches", who: one, whom: "all" }))),
          always(holds(A)),
        ],
        show: "lock",
      },
      {
        when: not(believes(A)),
        title: ["A leaves, and all 49 wake up.", "A 一走，49 个全醒了。"],
        text: [
          "Each reads the whole list again. B finds that it is first. The other 48 go back to sleep.",
          "每个都把整个列表重读一遍。B 发现自己排第一，其余 48 个接着等。",
        ],
        claims: [all(woken(49), believes(B), ...FIFTY.slice(2).map((one) => waits(one)))],
        show: "lock",
        pace: [{ to: believes(B), seconds: 5 }],
      },
      {
        when: B_LEAVES,
        title: ["And again, at every handover.", "每次交接，都要再来一遍。"],
        text: [
          "48 wake up, then 47, then 46. The servers answer them all, and each time only one answer matters.",
          "先是 48 个，然后 47 个、46 个。服务器要一一答复，可每次只有一个答复有用。",
        ],
        claims: [woken(49 + 48), woken(49 + 48 + 47), THREE_MORE_HANDOVERS],
        show: "lock",
        pace: [
          { to: THREE_MORE_HANDOVERS, seconds: 5 },
          { from: THREE_MORE_HANDOVERS, to: ALL_SERVED, seconds: 5.5 },
        ],
      },
      {
        when: ALL_SERVED,
        title: ["1,225 wake-ups for 49 handovers.", "49 次交接，1,225 次唤醒。"],
        text: [
          "The lock was correct throughout, only wasteful. Twice the clients would make four times the wake-ups. That is the herd effect.",
          "锁始终没有出错，只是太浪费。客户端多一倍，唤醒就是四倍。这就是惊群效应。",
        ],
        claims: [always(woken(1_225)), NEVER_TWO],
        show: "lock",
      },
      {
        chapter: {
          label: ["Watch only the predecessor", "只监听前一个"],
          topic: ["ZooKeeper’s own recipe", "ZooKeeper 官方的做法"],
          heading: ["One leaves.\nOne wakes up.", "走一个，\n醒一个"],
          headingClaims: [all({ is: "woken", count: 1 }, believes(B))],
        },
        branch: "neighbour",
        when: believes(A),
        title: ["Each watches a single node.", "每个客户端只监听一个节点。"],
        text: [
          "B watches A’s, C watches B’s, and so on. When A leaves, only B wakes up.",
          "B 监听 A 的，C 监听 B 的，依此类推。A 离开时，只有 B 被唤醒。",
        ],
        claims: [
          { is: "watches", who: B, whom: A },
          { is: "watches", who: C, whom: B },
          all(believes(B), woken(1)),
          never(woken(2)),
        ],
        show: "lock",
      },
      {
        when: B_LEAVES,
        title: ["49 wake-ups in all.", "总共只有 49 次唤醒。"],
        text: [
          "The same fifty get the lock in the same order, and nobody is woken needlessly.",
          "还是这五十个，还是这个顺序，没有谁被白白叫醒。",
        ],
        claims: [all(ALL_SERVED, woken(49)), NEVER_TWO],
        show: "lock",
        pace: [{ to: ALL_SERVED, seconds: 9 }],
        until: 5.3,
      },
    ],
    cases: {
      "holder-dies-zookeeper": ["A session expires", "会话结束"],
      "waiter-dies-zookeeper-published": ["The predecessor crashes", "前一个宕机了"],
      "lost-reply-zookeeper-published": ["Waiting behind your own node", "排在自己的节点后面"],
    },
  },
};
