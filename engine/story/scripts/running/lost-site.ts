/** The loss of a site: two sites cannot survive it, and three do not hide it from clients. */
import { MS } from "../../../base/units.ts";
import { N2, N3, N4, N5 } from "../../../run/cases/case.ts";
import { always } from "../../claims.ts";
import { all, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { down, LEADERLESS, leads, QUORUM } from "../facts.ts";
import { cost, cureChapter, FIGURE, figureScene, MEMBERS, STAGING, sites, STALLED, withCure } from "./parts.ts";

const commands = [
  [1, { type: "lose-site", site: 1 }],
  [21, { type: "restore-site", site: 1 }],
] as const;

const RUNS = withCure(
  { config: sites(2, 3), faultAt: 4_250 * MS, commands, endsAt: 31 },
  { config: sites(2, 2, 1), faultAt: 4_300 * MS, commands, endsAt: 31 },
  ["Cure: Spread the members as 2+2+1", "对策：把成员按 2+2+1 分布"],
);

const STILL_FAIL = all(cost({ failed: 81 }), cost({ sentTo: [N3, N4], failed: 81, deadline: 5 }));

export const LOST_SITE: ScriptedStory = {
  ...RUNS,
  id: "lost-site",
  script: {
    category: "running",
    title: ["A whole site\ngoes dark.", "整个站点\n断电了。"],
    titleClaims: [all(down(N3), down(N4), down(N5))],
    topic: ["A lost site", "站点失联"],
    poster: 3,
    speed: 1,
    staging: STAGING,
    scenes: [
      {
        when: 0.5,
        title: ["zone-b loses its power.", "zone-b 断电了。"],
        text: [
          "The cluster has 5 members in two sites, and the larger one is lost. No connection is reset, so the others notice only silence.",
          "集群的 5 个成员分布在两个站点，较大的那个失联了。没有连接被重置，其他成员只察觉到沉默。",
        ],
        claims: [all(down(N3), down(N4), down(N5), { is: "voters", count: 5, up: 2 })],
        ...MEMBERS,
        still: 1.5,
      },
      {
        when: { is: "asks" },
        title: ["The other site cannot elect a leader.", "另一个站点选不出领导者。"],
        text: [
          "It has 2 members, and a majority is 3. With two sites, there is always one whose loss stops the cluster.",
          "它有 2 个成员，而多数派是 3 个。无论怎样把成员分到两个站点，总有一个站点的失联会让集群停摆。",
        ],
        claims: [always(all(LEADERLESS, STALLED, not(QUORUM), { is: "voters", count: 5, up: 2, needs: 3 }))],
        ...MEMBERS,
        still: 10,
      },
      {
        when: 21,
        title: ["Only the site’s return ends the outage.", "站点恢复，中断才结束。"],
        text: [
          "n2 is elected at once. Writes have stalled for 20.1 s, and 182 have failed.",
          "n2 马上当选。写入停滞了 20.1 秒，182 次失败。",
        ],
        claims: [all(leads(N2), cost({ stalledFor: 20.1, failed: 182 }))],
        ...FIGURE,
        still: 25,
        until: 25,
      },
      {
        ...cureChapter(["Add a third site", "增加第三个站点"], ["No site has a majority", "没有哪个站点占多数"]),
        when: 0.5,
        title: ["With a third site, a majority remains.", "有了第三个站点，多数派还在。"],
        text: [
          "The same site is lost, but 3 of 5 members are up. The leader, n5, is now in the third site, so not even an election is needed.",
          "同一个站点失联，但 5 个成员中还有 3 个在运行。领导者 n5 现在位于第三个站点，所以连选举都不需要。",
        ],
        claims: [{ is: "voters", count: 5, up: 3 }, always(all(leads(N5), not(STALLED)))],
        ...MEMBERS,
        still: 2,
      },
      {
        when: 2.5,
        ask: {
          question: ["The cluster never stalls. What does the client notice?", "集群从未停滞。客户端会察觉到什么？"],
          choices: [
            { label: ["Nothing", "什么也察觉不到"], fact: cost({ failed: 0 }) },
            {
              label: ["One write fails for each lost member", "每个失联的成员导致一次写入失败"],
              fact: cost({ failed: 2 }),
            },
            {
              label: ["Writes fail until the site is back", "写入不断失败，直到站点恢复"],
              fact: STILL_FAIL,
              why: [
                "A silent member looks like a slow one, so its connection stays in use.",
                "沉默的成员看起来只是慢，所以它的连接还在被使用。",
              ],
            },
          ],
        },
        title: ["The client keeps calling the lost members.", "客户端还在调用失联的成员。"],
        text: [
          "Those calls wait for up to 5 s, and 81 fail. The client must detect the silence itself, with keepalive pings.",
          "这些调用最多要等 5 秒，共有 81 次失败。客户端必须自己用 keepalive 探测来发现沉默。",
        ],
        claims: [STILL_FAIL, always(all(leads(N5), not(STALLED)))],
        ...FIGURE,
        until: 22,
      },
      figureScene(
        RUNS,
        {
          title: ["A stall of 20.1 s, or none.", "停滞 20.1 秒，或者不停滞。"],
          text: [
            "A third site keeps the cluster working. It does not hide the loss from clients: 81 writes fail instead of 182.",
            "第三个站点让集群继续工作，但客户端仍会受影响：失败的写入从 182 次降到 81 次。",
          ],
        },
        cost({ stalledFor: 20.1, failed: 182 }),
        cost({ isCompared: true, stalledFor: 0, failed: 81 }),
      ),
    ],
  },
};
