/** A member that sends but does not receive. The lesson `pre-vote` explains the rule that deposes the leader. */
import { MS } from "../../../base/units.ts";
import { N1, N2, N3 } from "../../../run/cases/case.ts";
import { always } from "../../claims.ts";
import { all, any, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { CONNECTED, LEADERLESS } from "../facts.ts";
import { cost, cureChapter, FIGURE, figureScene, MEMBERS, STAGING, STALLED, withCure } from "./parts.ts";

const links = [N1, N2].map((from) => ({ from, to: N3 }));
const commands = [
  [1, { type: "cut", links }],
  [21, { type: "mend", links }],
] as const;

const RUNS = withCure(
  { config: { preVote: false }, faultAt: 4_500 * MS, commands, endsAt: 31 },
  { commands, endsAt: 31 },
  ["Cure: Turn PreVote on", "对策：开启 PreVote"],
);

const FIRST_LEADER: Fact = { is: "leads", who: N2, term: 1 };

export const DEAF_MEMBER: ScriptedStory = {
  ...RUNS,
  id: "deaf-member",
  script: {
    category: "running",
    title: ["A member is heard,\nbut hears nobody.", "一个成员发得出，\n却收不到。"],
    titleClaims: [not(CONNECTED)],
    topic: ["A one-way network fault", "单向的网络故障"],
    poster: 4,
    speed: 1,
    staging: STAGING,
    scenes: [
      {
        when: 0.5,
        title: ["No member’s message reaches n3.", "其他成员的消息都到不了 n3。"],
        text: [
          "Its own messages still arrive, as behind a wrong firewall rule. PreVote is off. The fault is idealized, because TCP would soon stop both ways.",
          "它自己发出的消息仍能送达，就像防火墙规则写错了。PreVote 是关闭的。这个故障是理想化的，因为 TCP 很快就会双向中断。",
        ],
        claims: [all(not(CONNECTED), FIRST_LEADER), always(FIRST_LEADER)],
        ...MEMBERS,
        still: 1.5,
      },
      {
        when: { is: "asks", who: N3 },
        title: ["n3 asks for votes.", "n3 请求投票。"],
        text: [
          "It hears no heartbeats, so it starts an election for term 2. Its request is on its way to the others.",
          "它收不到心跳，于是为任期 2 发起选举。它的请求正发往其他成员。",
        ],
        claims: [{ is: "asks", who: N3, term: 2 }, always(not(CONNECTED))],
        ...MEMBERS,
      },
      {
        when: 2.7,
        ask: {
          question: [
            "The others hear n3’s higher term. When does the leader fall?",
            "其他成员收到了 n3 更高的任期。领导者什么时候下台？",
          ],
          choices: [
            { label: ["At once", "马上"], fact: all(not(CONNECTED), not(FIRST_LEADER)) },
            {
              label: ["When the network is repaired", "网络修好的时候"],
              fact: all(CONNECTED, LEADERLESS),
              why: [
                "Members ignore a request for votes while they have a leader, but not the answer to a heartbeat.",
                "有领导者时，成员会忽略投票请求，但不会忽略心跳的应答。",
              ],
            },
            { label: ["Never", "不会下台"], fact: all(CONNECTED, FIRST_LEADER) },
          ],
        },
        title: ["The repair deposes the leader.", "修复让领导者下了台。"],
        text: [
          "A working leader ignores requests for votes. But n3 can hear a heartbeat again, and answers it with term 14. So n2 steps down.",
          "正常工作的领导者会忽略投票请求。但 n3 又能收到心跳了，并用任期 14 应答。于是 n2 退位。",
        ],
        claims: [all(CONNECTED, { is: "follows", who: N2, term: 14 }), always(any(CONNECTED, FIRST_LEADER))],
        ...MEMBERS,
      },
      {
        when: 22,
        title: ["The stall comes after the fault.", "停滞发生在故障之后。"],
        text: [
          "n3’s log is too old to win, so n2 is elected again. The needless election has stalled writes for 1.8 s.",
          "n3 的日志太旧，赢不了，于是 n2 再次当选。这次多余的选举让写入停滞了 1.8 秒。",
        ],
        claims: [all({ is: "leads", who: N2 }, cost({ stalledFor: 1.8, elections: 1 })), always(CONNECTED)],
        ...FIGURE,
        still: 27,
        until: 27,
      },
      {
        ...cureChapter(["Turn PreVote on", "开启 PreVote"], ["etcd’s default since 3.5", "etcd 从 3.5 起默认开启"]),
        when: 3,
        title: ["With PreVote, the repair is quiet.", "有了 PreVote，修复悄无声息。"],
        text: [
          "n3 has stayed in term 1, and simply follows n2 again. But while it was deaf, 50 writes that went to it have failed.",
          "n3 一直停留在任期 1，修复后直接跟随 n2。但在它收不到消息期间，发给它的 50 次写入失败了。",
        ],
        claims: [
          all(CONNECTED, { is: "follows", who: N3, term: 1 }, cost({ sentTo: [N3], failed: 50 })),
          always(all(FIRST_LEADER, not(STALLED))),
        ],
        ...FIGURE,
        until: 23,
      },
      figureScene(
        RUNS,
        {
          title: ["PreVote saves the leader, but few writes.", "PreVote 保住了领导者，却救不了多少写入。"],
          text: [
            "It prevents the stall of 1.8 s. The deaf member’s clients suffer either way: 50 writes fail instead of 62.",
            "它避免了 1.8 秒的停滞。但收不到消息的成员，其客户端照样受影响：失败的写入从 62 次降到 50 次。",
          ],
        },
        cost({ stalledFor: 1.8, failed: 62 }),
        cost({ isCompared: true, stalledFor: 0, elections: 0, failed: 50 }),
      ),
    ],
    cases: { "pre-vote": ["How PreVote works", "PreVote 的原理"] },
  },
};
