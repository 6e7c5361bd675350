/** Elections, failovers, log repair and changes of membership. */
import { holdAt, spansAt } from "../../trace/account.ts";
import { causeAt } from "../../trace/election-cause.ts";
import { namedChange, namedList } from "../../trace/names.ts";
import type { Localized } from "../story.ts";
import { causeWords } from "./causes.ts";
import { PAST } from "./phrases.ts";
import { type Narrated, type Narration, type Narrations, sentences } from "./narration.ts";

const CAMPAIGN_CAUSES: Readonly<Record<string, Localized>> = {
  "pre-votes-won": ["A majority granted its pre-vote.", "多数派同意了它的预投票。"],
  "campaign-asked": ["It was told to start an election.", "它被要求发起选举。"],
  "leadership-transfer": ["The leader is transferring leadership to it.", "领导者正把领导权移交给它。"],
};

function campaign({ who, at, account, quorum, nameOf, figures }: Narrated, title: Localized): Narration {
  const { rule, waited } = figures;
  const [after, afterZh] =
    waited === undefined ? ["", ""] : [` after ${waited} ms without a heartbeat`, `${waited} ms 没有收到心跳，`];
  const { needs, all = 1 } = quorum ?? {};
  const cause = rule === "election-timeout" ? causeAt(account.cost.causes, at, who) : undefined;
  const why = cause && causeWords(cause, PAST, nameOf);
  const text = sentences(
    rule === "election-timeout"
      ? [`Its election timer fired${after}.`, `${afterZh}它的选举计时器到期了。`]
      : CAMPAIGN_CAUSES[String(rule)],
    all > 1 && [
      `It needs ${needs} votes of ${all}, including its own.`,
      `${all} 票中它需要 ${needs} 票，其中一票是它自己的。`,
    ],
    why && [`The cause: ${why[0]}.`, `起因：${why[1]}。`],
  );
  return { title, text, claims: [{ is: "asks", who }], related: ["first-election", "split-vote", "vote-refused"] };
}

function stepsDown({ name, who }: Narrated, text: Localized): Narration {
  const title = [`${name} steps down.`, `${name} 退为跟随者。`] as const;
  return { title, text, claims: [{ is: "not", fact: { is: "leads", who } }], related: ["minority", "pre-vote"] };
}

export const RAFT = {
  "election-started": (event) => campaign(event, [`${event.name} asks for votes.`, `${event.name} 开始拉票。`]),
  "pre-election-started": (event) => ({
    ...campaign(event, [`${event.name} asks for pre-votes.`, `${event.name} 发起预投票。`]),
    related: ["pre-vote", "first-election"],
  }),
  "asks-again": ({ name, who }) => ({
    title: [`${name} starts another election.`, `${name} 再次发起选举。`],
    text: ["Its last election won no majority.", "上一次它没有得到多数票。"],
    claims: [{ is: "asks", who }],
    related: ["split-vote", "vote-refused"],
  }),
  "asks-in-vain": ({ name, who, quorum }) => ({
    title: [`${name} cannot reach a quorum.`, `${name} 联系不上多数派。`],
    text: [
      `It needs ${quorum?.needs} votes, and can get only ${quorum?.together}. It will keep trying.`,
      `它需要 ${quorum?.needs} 票，却最多只能得到 ${quorum?.together} 票。它会一直重试。`,
    ],
    claims: [{ is: "asks", who }],
    related: ["minority", "pre-vote"],
  }),
  "vote-refused": ({ name, who, nameOf, figures: { rule, for: candidate } }) =>
    rule !== "log-up-to-date"
      ? null
      : {
          title: [`${name} refuses to vote for ${nameOf(candidate)}.`, `${name} 拒绝给 ${nameOf(candidate)} 投票。`],
          text: [
            `${nameOf(candidate)}’s log is less up to date than its own (§5.4.1).`,
            `${nameOf(candidate)} 的日志不如它的新（§5.4.1）。`,
          ],
          claims: [{ is: "refuses-vote", who, rule }],
          related: ["vote-refused"],
        },
  "vote-ignored": ({ name, who, nameOf, figures: { leader, for: candidate } }) => ({
    title: [`${name} ignores ${nameOf(candidate)}’s vote request.`, `${name} 忽略了 ${nameOf(candidate)} 的投票请求。`],
    text:
      leader === who
        ? [`${name} is itself the leader.`, `${name} 自己就是领导者。`]
        : [
            `It heard from the leader, ${nameOf(leader)}, less than an election timeout ago.`,
            `不到一个选举超时之前，它还收到过领导者 ${nameOf(leader)} 的消息。`,
          ],
  }),
  "became-leader"({ name, who, at, account, nameOf, figures: { term } }) {
    const { client = null, leases = [] } = (account.subject === "lock" && holdAt(account, at)) || {};
    const holder = client !== null && leases.some(({ span }) => span !== null) ? nameOf(client) : null;
    // Votes that were already sent can elect a member that no longer reaches a quorum.
    const hasQuorum = spansAt(account, at, "leader").length > 0;
    return {
      title: [`${name} leads term ${term}.`, `${name} 成为任期 ${term} 的领导者。`],
      text:
        holder === null
          ? ["A majority voted for it.", "它得到了多数票。"]
          : [
              `It has the same log, so ${holder} keeps the lock. It cannot know how much of ${holder}’s lease was left, and restarts the full TTL.`,
              `它有同一份日志，所以锁仍在 ${holder} 手里。它不知道 ${holder} 的租约还剩多久，于是重新计时。`,
            ],
      claims: [
        { is: "leads", who, term: Number(term) },
        // A leader that is cut off from its quorum keeps the role, but no longer leads the cluster.
        ...(hasQuorum ? [{ is: "not", fact: { is: "leaderless" } } as const] : []),
        ...(holder && client ? [{ is: "holds", who: client } as const] : []),
      ],
      rank: "change",
      related: [term === 1 ? "first-election" : "crash-the-leader"],
    };
  },
  "became-primary"({ name, who, at, account, nameOf, figures: { replacedBy } }) {
    if (replacedBy !== undefined)
      return {
        title: [`${name} starts as a primary again.`, `${name} 又以主节点的身份启动。`],
        text: [`It does not know that ${replacedBy} has replaced it.`, `它不知道自己已被 ${replacedBy} 取代。`],
        claims: [{ is: "primary", who }],
        rank: "change",
        related: ["redis-lock"],
      };
    const holder = holdAt(account, at)?.client ?? null;
    return {
      title: [`${name} becomes the primary.`, `${name} 成为主节点。`],
      text:
        holder === null
          ? ["As far as it knows, the lock is free.", "在它看来，锁无人持有。"]
          : [`It knows that the lock is ${nameOf(holder)}’s.`, `它知道锁在 ${nameOf(holder)} 手里。`],
      claims: [{ is: "primary", who }, holder === null ? { is: "free" } : { is: "holds", who: holder }],
      rank: "change",
      related: ["redis-lock"],
    };
  },
  "became-replica": ({ name, who }) => ({
    title: [`${name} becomes a replica.`, `${name} 成为副本。`],
    text: ["It no longer takes writes.", "它不再接受写入。"],
    claims: [{ is: "not", fact: { is: "primary", who } }],
    rank: "change",
    related: ["redis-lock"],
  }),
  "stepped-down": (event) =>
    event.figures["rule"] !== "quorum-inactive"
      ? null
      : stepsDown(event, [
          "It has not heard from a quorum for an election timeout.",
          "整整一个选举超时，它都没有收到多数派的回应。",
        ]),
  // Every member adopts a higher term, but only a leader that does so is a notable event, and so has a quorum field.
  "higher-term"(event) {
    const { nameOf, figures } = event;
    const { from, term } = figures;
    if (event.quorum === undefined) return null;
    return stepsDown(event, [
      `It sees term ${term} from ${nameOf(from)}, which is higher than its own.`,
      `它从 ${nameOf(from)} 得知任期 ${term}，比自己的任期新。`,
    ]);
  },
  "transfer-started": ({ name, nameOf, figures: { to } }) => ({
    title: [`${name} begins to hand over to ${nameOf(to)}.`, `${name} 开始把领导权移交给 ${nameOf(to)}。`],
    text: [
      "It takes no writes meanwhile. Its successor need not wait for a timer.",
      "在此期间它不接受写入。继任者不必等计时器到期。",
    ],
  }),
  "snapshot-installed": ({ name, figures: { index } }) => ({
    title: [`${name} installs a snapshot up to index ${index}.`, `${name} 安装到索引 ${index} 为止的快照。`],
    text: [
      "The leader had compacted the entries that it lacked, and sent its whole state instead.",
      "它缺少的条目已被领导者压缩，所以领导者改为发送完整的状态。",
    ],
  }),
  truncated: ({ name, figures: { count, index } }) => ({
    title: [`${name} drops ${count === 1 ? "an entry" : `${count} entries`}.`, `${name} 丢弃了 ${count} 个条目。`],
    text: [
      `From index ${index} on, its log conflicts with the leader’s, which replaces it.`,
      `从索引 ${index} 起，它的日志与领导者的不同，以领导者的为准。`,
    ],
    rank: "routine",
    related: ["log-repair", "figure-8"],
  }),
  "conf-switched"(event) {
    const { name, nameOf, figures } = event;
    const change = namedChange(String(figures["change"] ?? ""), nameOf);
    const [voters, learners] = [namedList(figures["voters"], nameOf), namedList(figures["learners"], nameOf)];
    return {
      title: [
        `${name} applies the membership change${change ? ` “${change}”` : ""}.`,
        `${name} 应用了成员变更${change ? `“${change}”` : ""}。`,
      ],
      text: sentences(
        [`The voters are ${voters}.`, `有投票权的成员是 ${voters}。`],
        Boolean(figures["learners"]) && [
          `${learners} ${String(figures["learners"]).includes(" ") ? "are now learners" : "is now a learner"}.`,
          `${learners} 现在是学习者。`,
        ],
      ),
      rank: "change",
    };
  },
} satisfies Narrations;
