/** etcd watches: on a prefix, from a past revision, and on a lagging server. */
import { heal, N1, N2, N3, partition } from "../../../scenario/stories/story.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story-data.ts";
import { isolated, QUORUM } from "../facts.ts";
import { ETCD, etcdctl } from "./parts.ts";

export const WATCH: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([
    etcdctl(100, "put app/mode day"),
    etcdctl(300, "put app/size 8"),
    etcdctl(500, "put other 1"),
    partition(700, [N1, N2], [N3]),
    etcdctl(710, "put app/mode night --endpoints=n1:2379"),
    etcdctl(900, "del app/size --endpoints=n1:2379"),
    etcdctl(1_100, "watch app/ --prefix --rev=3 --endpoints=n3:2379"),
    heal(1_500),
  ]),
  endsAt: 1.9,
  hasStack: true,
  id: "watch",
  script: {
    category: "etcd",
    title: ["Late events,\nbut none missed.", "事件会迟到，\n但不会漏掉。"],
    titleClaims: [{ is: "watched", revisions: [3, 5, 6] }],
    topic: ["Watches and key prefixes", "前缀、监听与配置订阅"],
    poster: 1.4,
    speed: 0.04,
    staging: { detail: "revision-table" },
    scenes: [
      {
        when: { is: "typed", text: "put" },
        title: ["Settings live under one prefix.", "配置放在同一个前缀下。"],
        text: [
          "etcd has no folders. Keys are sorted, so all that begin with app/ are adjacent. The key “other” is not among them.",
          "etcd 没有目录。键是有序的，所以 app/ 开头的键都排在一起。“other”不在其中。",
        ],
        claims: [
          all(
            { is: "key", key: "app/mode", value: "day", revision: 2 },
            { is: "key", key: "app/size", value: "8", revision: 3 },
            { is: "key", key: "other", value: "1", revision: 4 },
          ),
        ],
        show: "stack",
        dimsRaft: true,
        still: 0.69,
      },
      {
        when: { is: "reaches", who: N3, count: 1 },
        title: ["n3 misses two changes.", "n3 错过了两次修改。"],
        text: [
          "It is isolated. n1 and n2 are a quorum, and continue: revision 5 changes the mode, revision 6 deletes the size.",
          "它被隔离了。n1 和 n2 是多数派，照常工作：revision 5 修改了 mode，revision 6 删除了 size。",
        ],
        claims: [
          all(
            { is: "reaches", who: N3, count: 1 },
            { is: "key", key: "app/mode", value: "night", revision: 5 },
            { is: "key", key: "app/size", value: null, revision: 6 },
          ),
          always(isolated(N3)),
          always(QUORUM),
        ],
        show: "stack",
      },
      {
        when: { is: "typed", text: "watch" },
        title: ["A watch can begin in the past.", "监听可以从过去开始。"],
        text: [
          "A watch subscribes to changes. This client last saw revision 2, so it asks n3 for app/ from 3 on. It gets 3, but not 4: that is another key.",
          "监听就是订阅修改。这个客户端上次看到的是 revision 2，于是向 n3 监听 app/ 下从 3 开始的所有修改。它收到了 3，没有 4：那是别的键。",
        ],
        claims: [
          all({ is: "watched", revisions: [3] }, { is: "printed", lines: ["PUT", "app/size", "8"] }),
          never({ is: "watched", revisions: [3, 4] }),
        ],
        show: "stack",
        storeOf: N3,
      },
      {
        when: 1.35,
        title: ["Silence is not “nothing changed”.", "没有通知，不等于没有变化。"],
        text: [
          "n3 cannot report changes that it does not have. Its log is two entries short, so its mode is still “day”.",
          "n3 自己都没有的东西，自然无法通知。它的日志少了两条，所以它的 mode 还是“day”。",
        ],
        claims: [always({ is: "watched", revisions: [3] }), always({ is: "key", key: "app/mode", value: "night" })],
        show: "stack",
        storeOf: N3,
      },
      {
        when: { is: "connected" },
        title: ["n3 is back, and catches up.", "n3 回来了，追上了进度。"],
        text: [
          "The leader sends it the missing entries. The watch carries on by itself.",
          "领导者把缺的条目发给它。监听会自行继续。",
        ],
        claims: [
          { is: "sent", kind: "append", to: N3 },
          { is: "watched", revisions: [3, 5, 6] },
          always({ is: "typed", text: "watch" }),
        ],
        show: "stack",
        focus: "logs",
        storeOf: N3,
      },
      {
        when: { is: "printed", lines: ["DELETE"] },
        title: ["Every change, once, in order.", "不漏，不重，不乱序。"],
        text: [
          "Revisions 5 and 6 arrive. That is how clients follow their configuration. Only if that history was compacted must they read it all again.",
          "revision 5 和 6 都到了。客户端就是这样订阅配置的。只有当历史已被压缩时，才需要重新读一遍。",
        ],
        claims: [always({ is: "watched", revisions: [3, 5, 6] }), { is: "printed", lines: ["night", "DELETE"] }],
        show: "stack",
        storeOf: N3,
        until: 1.85,
      },
    ],
  },
};
