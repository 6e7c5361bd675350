/** What a client asks for, and what becomes of it: the register's writes and reads, and the requests of etcd's console. */
import type { Localized } from "../../../../engine/replay.ts";
import type { Subject, Tellers } from "./telling.ts";

const MAY_HAPPEN: Localized = [
  "No answer is not a no: it may still be carried out.",
  "没有答复不等于失败：它仍有可能被执行。",
];
const WHAT_LED: Localized = ["What led to it?", "这是怎么来的？"];
const LIKE: Readonly<Record<string, readonly string[]>> = {
  put: ["one-put", "revisions"],
  del: ["revisions", "watch"],
  get: ["revisions", "stale-read"],
  compact: ["revisions"],
  grant: ["lease-and-leader"],
  revoke: ["lease-and-leader"],
};

const like = ({ label }: Subject["figures"]): readonly string[] =>
  LIKE[String(label).split(" ")[0] ?? ""] ?? ["one-put"];

export const OF_CALLS: Tellers = {
  "write-asked": ({ own, name, figures: { value } }) => ({
    title: own
      ? [`You write “${value}”.`, `你写入“${value}”。`]
      : [`${name} writes “${value}”.`, `${name} 写入“${value}”。`],
    words: ["The client waits until it is committed.", "客户端要等到它提交为止。"],
    like: ["one-put", "minority"],
  }),
  "write-done": ({ name, figures: { value } }) => ({
    title: [`“${value}” counts.`, `“${value}”已生效。`],
    words: [`The leader has committed it, and ${name} is told so.`, `领导者已提交，${name} 收到了确认。`],
    says: [{ is: "not", fact: { is: "copies", count: 0, entry: String(value) } }],
    like: ["one-put"],
    why: WHAT_LED,
  }),
  "write-unknown": ({ figures: { value } }) => ({
    title: [`No answer for “${value}”.`, `“${value}”没有得到答复。`],
    words: MAY_HAPPEN,
    like: ["minority", "figure-8"],
  }),
  "read-asked": ({ own, sentence }) => ({
    title: own ? ["You read.", "你发起读取。"] : sentence(),
    like: ["stale-read"],
  }),
  "read-done": ({ sentence }) => ({ title: sentence(), like: ["stale-read"], why: WHAT_LED }),

  "call-sent": ({ figures, figures: { member, label } }) => ({
    title: [`You ask ${member}: ${label}`, `你向 ${member} 请求：${label}`],
    like: like(figures),
  }),
  "call-proposed": ({ name, who, figures: { member, index } }) => ({
    title:
      member === who
        ? [`${name} writes it into the log.`, `${name} 把它写入日志。`]
        : [`${member} hands it to ${name}, for the log.`, `${member} 把它转给 ${name} 写入日志。`],
    words: [
      `${name} leads. Entry ${index} does not count yet.`,
      `${name} 是领导者。这是第 ${index} 个条目，现在还不算数。`,
    ],
    says: [{ is: "leads", who }],
  }),
  "call-committed"({ who, language, figures: { disks, label } }) {
    const ids = String(disks).split(" ");
    return {
      title: [
        `${ids.length === 1 ? "1 disk has" : `${ids.length} disks have`} it: it counts.`,
        `${ids.length} 块磁盘已写入：生效。`,
      ],
      words: [`It is committed, with copies on ${language.list(ids)}.`, `已提交，副本在 ${ids.join("、")} 上。`],
      // The leader gives a lease its id, so a grant's entry says more than its request.
      says: String(label).startsWith("grant") ? [] : [{ is: "committed", who, entry: String(label) }],
      why: WHAT_LED,
    };
  },
  "call-confirmed": ({ name }) => ({
    title: [`${name} makes sure that it is up to date.`, `${name} 确认自己的数据是最新的。`],
    words: ["A read needs no entry in the log.", "读取不需要写日志。"],
  }),
  "call-told": ({ name, figures, figures: { revision, index } }) => ({
    title:
      index === null
        ? [`${name} answers you.`, `${name} 答复了你。`]
        : [`${name} tells you: OK.`, `${name} 答复你：OK。`],
    words: revision ? [`Its store is at revision ${revision}.`, `它的存储现在是 revision ${revision}。`] : undefined,
    like: like(figures),
    why: WHAT_LED,
  }),
  "call-told-else": ({ name }) => ({
    title: [`${name} tells you: FAILURE.`, `${name} 答复你：FAILURE。`],
    words: ["A comparison was false, so the failure branch ran.", "比较条件不成立，执行的是失败分支。"],
    like: ["transaction-lock"],
    why: WHAT_LED,
  }),
  "call-refused": ({ name, figures: { error, outcome } }) => ({
    title: [`${name} answers: ${error}`, `${name} 答复：${error}`],
    words:
      outcome === "unknown"
        ? ["It got into a log, so it may still be carried out.", "它已进入日志，仍有可能被执行。"]
        : undefined,
    why: WHAT_LED,
  }),
  "call-lost": ({ figures: { member } }) => ({
    title: [`No answer will come from ${member}.`, `${member} 不会再答复了。`],
    words: MAY_HAPPEN,
  }),
  "call-given-up": () => ({
    title: ["etcdctl stops waiting.", "etcdctl 不再等待。"],
    words: MAY_HAPPEN,
    like: ["minority"],
  }),
  "etcd-lease-expired": ({ sentence }) => ({
    title: ["Your lease expires.", "你的租约过期了。"],
    words: sentence(),
    like: ["lease-and-leader"],
    why: WHAT_LED,
  }),
};
