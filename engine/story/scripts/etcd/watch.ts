/** etcd watches: on a prefix, from a past revision, and on a lagging server. */
import { atMs, heal, N1, N2, N3, partition } from "../../../run/cases/case.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { stepsOf } from "../../cases.ts";
import { always } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { isolated, QUORUM } from "../facts.ts";
import { ETCD, etcdctl } from "./parts.ts";

/** The first terminal writes, and this one watches. */
const WATCHER = "t2" as ProcessId;

const watched = (...revisions: number[]): Fact => ({ is: "watched", revisions });
const EVERY_CHANGE: Fact = watched(3, 4, 5, 6);
const ERROR: Fact = { is: "output", stream: "stderr" };

export const WATCH: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([
    etcdctl(100, "watch app/ --prefix --endpoints=n1:2379", WATCHER),
    etcdctl(200, "put other 1"),
    etcdctl(350, "put app/mode day"),
    atMs(500, { type: "console", client: WATCHER, input: { do: "interrupt" } }),
    etcdctl(550, "put app/size 8"),
    partition(700, [N1, N2], [N3]),
    etcdctl(710, "put app/mode night --endpoints=n1:2379"),
    etcdctl(900, "del app/size --endpoints=n1:2379"),
    etcdctl(1_100, "watch app/ --prefix --rev=4 --endpoints=n3:2379", WATCHER),
    heal(1_500),
  ]),
  endsAt: 1.9,
  hasStack: true,
  id: "watch",
  script: {
    category: "etcd",
    title: ["Late events,\nbut none missed.", "事件会迟到，\n但不会漏掉。"],
    titleClaims: [EVERY_CHANGE],
    topic: ["Watches and key prefixes", "前缀、监听与配置订阅"],
    poster: 1.4,
    speed: 0.04,
    staging: { subject: "store", detail: "revision-table" },
    scenes: [
      {
        when: { is: "typed", text: "watch" },
        title: ["A put wakes a watcher.", "一次写入，唤醒监听者。"],
        text: [
          "A watch subscribes to changes. Terminal t2 watches the keys that begin with app/. It hears of app/mode, but not of “other”.",
          "监听就是订阅修改。终端 t2 监听以 app/ 开头的键。它收到了 app/mode，但没有“other”。",
        ],
        claims: [
          all(
            { is: "key", key: "other", value: "1", revision: 2 },
            { is: "key", key: "app/mode", value: "day", revision: 3 },
            { is: "printed", lines: ["PUT", "app/mode", "day"] },
            watched(3),
          ),
        ],
        show: "stack",
        dimsRaft: true,
        still: 0.49,
      },
      {
        when: { is: "reaches", who: N3, count: 1 },
        title: ["n3 misses two changes.", "n3 错过了两次修改。"],
        text: [
          "t2 has stopped watching. After revision 4, n3 is isolated. The others continue: 5 changes the mode, and 6 deletes the size.",
          "t2 已停止监听。revision 4 之后，n3 被隔离。另外两台照常工作：5 修改了 mode，6 删除了 size。",
        ],
        claims: [
          { is: "key", key: "app/size", value: "8", revision: 4 },
          all(
            { is: "reaches", who: N3, count: 1 },
            { is: "key", key: "app/mode", value: "night", revision: 5 },
            { is: "key", key: "app/size", value: null, revision: 6 },
          ),
          always(watched(3)),
          always(isolated(N3)),
          always(QUORUM),
        ],
        show: "stack",
      },
      {
        when: { is: "typed", text: "watch" },
        title: ["A watch can begin in the past.", "监听可以从过去开始。"],
        text: [
          "t2 last saw revision 3, so it watches from 4 on, this time at n3. It gets 4, which it had missed.",
          "t2 上次看到的是 revision 3，于是从 4 开始监听，这次连的是 n3。它补收到了错过的 4。",
        ],
        claims: [all(watched(3, 4), { is: "printed", lines: ["PUT", "app/size", "8"] })],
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
        claims: [always(watched(3, 4)), always({ is: "key", key: "app/mode", value: "night" })],
        show: "stack",
        storeOf: N3,
        ask: {
          // After a few seconds without a leader, etcdctl's watch does fail, so the question is about this moment.
          question: [
            "n3 lacks revisions 5 and 6. What does t2 get from it right now?",
            "n3 缺少 revision 5 和 6。此刻 t2 会从它那里收到什么？",
          ],
          choices: [
            { label: ["Both changes", "这两次修改"], fact: EVERY_CHANGE },
            { label: ["An error", "一个错误"], fact: ERROR },
            {
              label: ["Nothing", "什么也没有"],
              fact: all(watched(3, 4), not(ERROR)),
              why: [
                "A member reports only what it has, and n3 does not know what it has missed.",
                "成员只能通知自己已有的修改，而 n3 并不知道自己错过了什么。",
              ],
            },
          ],
        },
      },
      {
        when: { is: "connected" },
        title: ["n3 is back, and catches up.", "n3 回来了，追上了进度。"],
        text: [
          "The leader sends it the missing entries. The watch carries on by itself.",
          "领导者把缺的条目发给它。监听会自行继续。",
        ],
        claims: [{ is: "sent", kind: "append", to: N3 }, EVERY_CHANGE, always({ is: "typed", text: "watch" })],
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
        claims: [always(EVERY_CHANGE), { is: "printed", lines: ["night", "DELETE"] }],
        show: "stack",
        storeOf: N3,
        until: 1.85,
      },
    ],
  },
};
