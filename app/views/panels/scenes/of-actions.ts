/** Faults and their ends: what was done, and how the cluster stands after it. */
import type { Fact, Localized } from "../../../../engine/replay.ts";
import type { Subject, Tellers, Telling } from "./telling.ts";

export const WITHOUT_IT: Localized = ["What if it had not happened?", "如果没发生这件事呢？"];

const isServer = ({ who }: Subject): boolean => who.startsWith("n");

export const OF_ACTIONS: Tellers = {
  crashed: (scene) =>
    deed(scene, [`You crashed ${scene.name}.`, `你让 ${scene.name} 宕机了。`], {
      title: [`${scene.name} crashes.`, `${scene.name} 宕机了。`],
      words: ["All that it had in memory is gone.", "它内存里的一切都丢失了。"],
      says: [{ is: "down", who: scene.who }],
      like: isServer(scene) ? ["crash-the-leader"] : ["lease"],
      whatIf: [`What if ${scene.name} lived?`, `如果 ${scene.name} 没宕机呢？`],
    }),
  paused: (scene) =>
    deed(scene, [`You paused ${scene.name}.`, `你让 ${scene.name} 停顿了。`], {
      title: [`${scene.name} is paused.`, `${scene.name} 停顿了。`],
      words: [
        "It does nothing and notices nothing. For the others, time goes on.",
        "它什么都不做，也毫无察觉。外面的时间照常流逝。",
      ],
      says: [{ is: "frozen", who: scene.who }],
      like: isServer(scene) ? ["stale-read"] : ["pause-open-write"],
      whatIf: [`What if ${scene.name} ran on?`, `如果 ${scene.name} 没停顿呢？`],
    }),
  restarted: (scene) =>
    deed(scene, [`You restarted ${scene.name}.`, `你重启了 ${scene.name}。`], {
      title: [`${scene.name} restarts.`, `${scene.name} 重启了。`],
      says: [{ is: "runs", who: scene.who }],
    }),
  resumed: (scene) =>
    deed(scene, [`You woke ${scene.name}.`, `你让 ${scene.name} 恢复了。`], {
      title: [`${scene.name} wakes up.`, `${scene.name} 恢复了。`],
      words: ["It goes on where it stopped.", "它从停下的地方继续执行。"],
      says: [{ is: "runs", who: scene.who }],
    }),
  "cut-off": (scene) =>
    deed(scene, [`You cut ${scene.name} off.`, `你隔离了 ${scene.name}。`], {
      title: [`${scene.name} is cut off.`, `${scene.name} 被隔离了。`],
      like: isServer(scene) ? ["minority", "pre-vote"] : ["lease"],
      whatIf: [`What if ${scene.name} stayed connected?`, `如果 ${scene.name} 没被隔离呢？`],
    }),
  "mended-off": (scene) =>
    deed(scene, [`You reconnected ${scene.name}.`, `你恢复了 ${scene.name} 的连接。`], {
      title: [`${scene.name} is reconnected.`, `${scene.name} 恢复了连接。`],
    }),
  partitioned(scene) {
    const { groups } = scene.figures;
    return deed(scene, [`You split them: ${groups}.`, `你制造了分区：${groups}。`], {
      title: scene.sentence(),
      like: ["minority", "stale-read"],
      whatIf: ["What if they stayed together?", "如果没有分区呢？"],
    });
  },
  healed: (scene) =>
    deed(scene, ["You reconnected them.", "你恢复了网络。"], {
      title: ["They are reconnected.", "网络恢复了。"],
      like: ["log-repair"],
    }),
  "settings-changed"({ own, figures: { broken, preVote, checkQuorum }, language: { find, list }, sentence }) {
    const off = list(
      String(broken)
        .split(" ")
        .flatMap((rule) => find(`broken.${rule}`) ?? []),
    );
    const switches = (on: string, not: string, and: string): string =>
      `PreVote ${preVote === "true" ? on : not}${and}CheckQuorum ${checkQuorum === "true" ? on : not}`;
    return {
      title: own ? ["You changed the rules.", "你修改了规则。"] : sentence(),
      words:
        off === ""
          ? [`${switches("is on", "is off", ". ")}.`, `${switches("已开启", "已关闭", "，")}。`]
          : [`From here on, the servers go wrong: ${off}.`, `从现在起，服务器会犯这些错：${off}。`],
      whatIf: WITHOUT_IT,
    };
  },
};

function deed(scene: Subject, yours: Localized, telling: Telling): Telling {
  const [words, ...facts] = standing(scene) ?? [telling.words];
  return { ...telling, ...(scene.own && { title: yours }), words, says: [...(telling.says ?? []), ...facts] };
}

function standing({ quorum }: Subject): readonly [Localized, ...Fact[]] | null {
  if (quorum === null) return null;
  const { leader, together, all, needs } = quorum;
  if (leader !== null)
    return [
      [
        `${leader} leads. With ${together} of ${all} it has a majority.`,
        `${leader} 是领导者。它这边有 ${all} 台中的 ${together} 台，构成多数派。`,
      ],
      { is: "leads", who: leader },
      { is: "not", fact: { is: "leaderless" } },
    ];
  if (together < needs)
    return [
      [
        `${together} of ${all} is no majority. Nothing can be decided until more are back.`,
        `${all} 台中只有 ${together} 台连通，不构成多数派，什么都决定不了。`,
      ],
      { is: "not", fact: { is: "majority" } },
    ];
  return [
    [
      `No leader has a majority. ${together} of ${all} reach each other: enough to elect one.`,
      `没有哪个领导者拥有多数派。${all} 台中有 ${together} 台连通，足以选出一个。`,
    ],
    { is: "leaderless" },
    { is: "majority" },
  ];
}
