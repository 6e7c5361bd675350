/** Stale reads: a leader must confirm its leadership with a quorum before it answers a read (§8). */
import { breakRule, C2, cluster, N1, N2, N3, partition, read, write } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { confirmed, isolated, leads } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

const ACTIONS = [write(300, "old", N1), partition(400, [N1], [N2, N3]), write(800, "new", N2), read(900, N1)];

export const STALE_READ: ScriptedStory = {
  id: "stale-read",
  spec: cluster(10, { clients: 2, checkQuorum: false }),
  startsAt: 0,
  steps: stepsOf([breakRule(0, "read-without-quorum", { checkQuorum: false }), ...ACTIONS]),
  endsAt: 1.3,
  branches: { kept: stepsOf([...ACTIONS, read(1_100, N2, C2)]) },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["An old leader,\nan old value.", "旧的领导者，\n旧的值。"],
    titleClaims: [all({ is: "call", does: "read", value: "old", outcome: "done" }, confirmed("new"))],
    topic: ["Stale reads and ReadIndex", "过期读与 ReadIndex"],
    poster: 0.950486,
    speed: 0.03,
    scenes: [
      {
        when: 0.32,
        title: ["The value is “old”.", "当前的值是“old”。"],
        text: [
          "n1 leads, and all three servers apply the write. One rule is off here: the leader answers reads from its own memory.",
          "n1 是领导者，三台服务器都应用了这次写入。这里关掉了一条规则：领导者直接用自己内存里的值回答读请求。",
        ],
        claims: [
          all(
            { is: "leads", who: N1 },
            { is: "applied", who: N1, entry: "old" },
            { is: "applied", who: N2, entry: "old" },
            { is: "applied", who: N3, entry: "old" },
          ),
          always(leads(N1)),
        ],
        show: "stack",
      },
      {
        when: { is: "reaches", who: N1, count: 1 },
        title: ["n1 is isolated, and replaced.", "n1 被隔离，也被取代了。"],
        text: [
          "The other two elect n2. Nobody can tell n1, so it still thinks it leads.",
          "另外两台选出了 n2。没人能通知 n1，它还以为自己是领导者。",
        ],
        claims: [leads(N2), always(leads(N1)), always(isolated(N1))],
        show: "stack",
        still: 0.665,
      },
      {
        when: 0.81,
        title: ["The client writes “new”.", "客户端写入“new”。"],
        text: [
          "n2 and n3 store it, and the client gets an OK. From here on, no read should give “old”.",
          "n2 和 n3 存下了它，客户端收到成功的回复。从这一刻起，任何读都不该再返回“old”。",
        ],
        claims: [
          all({ is: "copies", entry: "new", count: 2 }, { is: "call", does: "write", value: "new", outcome: "done" }),
          never({ is: "applied", who: N1, entry: "new" }),
        ],
        show: "stack",
      },
      {
        when: { is: "call", does: "read", outcome: "pending" },
        title: ["It asks n1, and reads “old”.", "它去问 n1，读到了“old”。"],
        text: [
          "The client can still reach n1. The answer comes at once, from a leader, and it is wrong: a stale read.",
          "客户端仍然连得上 n1。回答来得很快，出自一个领导者，却是错的。",
        ],
        claims: [
          all(
            { is: "leads", who: N1 },
            { is: "call", does: "read", outcome: "done", value: "old" },
            { is: "call", does: "write", value: "new", outcome: "done" },
          ),
          always(leads(N1)),
        ],
        show: "stack",
        until: 1.02,
      },
      {
        chapter: {
          label: ["Replay with the rule on", "打开规则，再来一次"],
          topic: ["ReadIndex: etcd’s default read", "ReadIndex：etcd 默认的读法"],
          heading: ["A read needs\na quorum too.", "读，也需要多数派。"],
          headingClaims: [],
        },
        branch: "kept",
        when: { is: "call", does: "read", outcome: "pending" },
        title: ["n1 checks: “Do I still lead?”", "n1 先确认：“我还是领导者吗？”"],
        text: [
          "Before it answers, a quorum must acknowledge a heartbeat. No follower does, so the client gets no answer. That is better than a wrong one.",
          "回答之前，必须有多数派确认一次心跳。没人确认，客户端就得不到回答。这总比答错好。",
        ],
        claims: [always(leads(N1)), always(isolated(N1)), never({ is: "call", does: "read", outcome: "done" })],
        show: "stack",
        still: 0.94,
        names: ["heartbeats"],
      },
      {
        when: 1.1,
        title: ["n2 checks too, and may answer.", "n2 同样先确认，然后回答。"],
        text: [
          "Another client asks n2. n3 confirms it, and the answer is “new”. The price is one round trip; nothing goes into the log.",
          "另一个客户端去问 n2。n3 确认之后，回答是“new”。代价只是一次往返，不用写日志。",
        ],
        claims: [
          all(
            { is: "call", does: "read", outcome: "done", value: "new" },
            { is: "call", does: "read", outcome: "pending" },
          ),
          always(leads(N2)),
          never({ is: "call", does: "read", outcome: "done", value: "old" }),
        ],
        show: "stack",
        until: 1.24,
      },
    ],
    cases: {
      "early-read": ["A new leader that reads too early", "新领导者读得太早"],
      "paused-leader": ["Lease-based reads on a paused leader", "租约读遇上停顿的领导者"],
    },
  },
};
