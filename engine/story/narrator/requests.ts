/** Client requests: writes and reads of the Raft register, and commands typed at the etcd console. */
import type { Fact } from "../facts.ts";
import type { Localized } from "../story.ts";
import type { Narrated, Narrations } from "./narration.ts";

const RELATED_BY_COMMAND: Readonly<Record<string, readonly string[]>> = {
  del: ["revisions", "watch"],
  get: ["revisions", "stale-read"],
  compact: ["revisions"],
  grant: ["lease-and-leader"],
  revoke: ["lease-and-leader"],
};
const commandOf = ({ label }: Narrated["figures"]): string => String(label).split(" ")[0] ?? "";
const relatedTo = (figures: Narrated["figures"]): readonly string[] =>
  RELATED_BY_COMMAND[commandOf(figures)] ?? ["one-put", "revisions"];

const ANSWERED: Fact = { is: "output", stream: "stdout" };
const FAILED: Fact = { is: "output", stream: "stderr" };

const UNKNOWN: Localized = [
  "The outcome is unknown: the request may still take effect.",
  "结果未知：请求仍有可能生效。",
];

function queueText({ behind, member }: Narrated["figures"]): Localized | undefined {
  if (behind === null) return member === null ? undefined : [`It goes to ${member}.`, `请求发往 ${member}。`];
  const [en, zh] = behind === "" ? ["a read", "一次读取"] : [`“${behind}”`, `“${behind}”`];
  return [
    `It waits in the client behind ${en}, because the client sends one request at a time.`,
    `客户端一次只发送一个请求，所以它排在${zh}之后等待。`,
  ];
}

function whyElse({ comparison, field, actual }: Narrated["figures"]): Localized {
  if (comparison === undefined)
    return ["A comparison was false, so the failure branch ran.", "比较条件不成立，执行的是失败分支。"];
  const missing: Localized =
    field === "value"
      ? ["the key does not exist", "这个键不存在"]
      : [`the key does not exist, and its ${field} counts as 0`, `这个键不存在，它的 ${field} 按 0 计`];
  const [en, zh] = actual === null ? missing : [`the key’s ${field} was ${actual}`, `这个键的 ${field} 是 ${actual}`];
  return [
    `${comparison} was false: ${en}. So the failure branch ran.`,
    `${comparison} 不成立：${zh}。所以执行的是失败分支。`,
  ];
}

export const REQUESTS = {
  "write-asked": ({ byUser, name, figures, figures: { value } }) => ({
    title: byUser
      ? [`You write “${value}”.`, `你写入“${value}”。`]
      : [`Client ${name} writes “${value}”.`, `客户端 ${name} 写入“${value}”。`],
    text: queueText(figures),
    related: ["one-put", "minority"],
  }),
  "write-done": ({ figures: { value } }) => ({
    title: [`“${value}” is committed.`, `“${value}”已提交。`],
    text: ["The client gets an OK.", "客户端收到了成功的回复。"],
    claims: [{ is: "call", does: "write", value: String(value), outcome: "done" }],
    rank: "routine",
    related: ["one-put"],
  }),
  "write-unknown": ({ figures: { value } }) => ({
    title: [`The write of “${value}” gets no answer.`, `写入“${value}”没有得到答复。`],
    text: UNKNOWN,
    claims: [{ is: "call", does: "write", value: String(value), outcome: "unknown" }],
    rank: "routine",
    related: ["minority", "figure-8"],
  }),
  "read-asked": ({ byUser, name, figures }) => ({
    title: byUser
      ? ["You send a read.", "你发起读取。"]
      : [`Client ${name} sends a read.`, `客户端 ${name} 发起读取。`],
    text: queueText(figures),
    related: ["stale-read"],
  }),
  "read-done": ({ figures: { value, member } }) => ({
    title:
      value === null
        ? [`${member} answers the read: nothing has been written yet.`, `${member} 答复了读取：还没有写入过任何值。`]
        : [`${member} answers the read with “${value}”.`, `${member} 答复了读取：“${value}”。`],
    rank: "routine",
    related: ["stale-read"],
  }),

  "call-sent": ({ name, nameOf, figures, figures: { member, label } }) => ({
    title: [`${name} asks ${nameOf(member)}: ${label}`, `${name} 向 ${nameOf(member)} 请求：${label}`],
    rank: "routine",
    related: relatedTo(figures),
  }),
  "call-proposed": ({ name, who, nameOf, figures, figures: { member, index } }) => ({
    title:
      member === who
        ? [`${name} appends the ${commandOf(figures)} to its log.`, `${name} 把 ${commandOf(figures)} 写入日志。`]
        : [
            `${nameOf(member)} forwards the ${commandOf(figures)} to ${name}.`,
            `${nameOf(member)} 把 ${commandOf(figures)} 转发给 ${name}。`,
          ],
    text: [`${name} leads. Entry ${index} is not committed yet.`, `${name} 是领导者。条目 ${index} 尚未提交。`],
    claims: [{ is: "leads", who }],
  }),
  "call-committed"({ who, nameOf, figures, figures: { disks, label } }) {
    const names = String(disks)
      .split(" ")
      .map((id) => nameOf(id));
    const owners =
      names.length === 1 ? `disk of ${names[0]}` : `disks of ${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
    return {
      title: [`The ${commandOf(figures)} is committed.`, `${commandOf(figures)} 已提交。`],
      text: [`It is on the ${owners}.`, `它已写入 ${names.join("、")} 的磁盘。`],
      // The leader gives a lease its id, so a grant's entry says more than its request.
      claims: String(label).startsWith("grant") ? [] : [{ is: "committed", who, entry: String(label) }],
    };
  },
  "call-confirmed": ({ name }) => ({
    title: [`${name} confirms that it is up to date.`, `${name} 确认自己的数据是最新的。`],
    text: ["A read needs no log entry.", "读取不需要写日志。"],
  }),
  "call-told": ({ name, figures, figures: { revision, index } }) => ({
    title: index === null ? [`${name} answers.`, `${name} 作出答复。`] : [`${name} answers: OK.`, `${name} 答复：OK。`],
    text: revision ? [`Its answer is as of revision ${revision}.`, `答复对应的是 revision ${revision}。`] : undefined,
    printed: ANSWERED,
    rank: "routine",
    related: relatedTo(figures),
  }),
  "call-told-else": ({ name, figures }) => ({
    title: [`${name} answers: FAILURE.`, `${name} 答复：FAILURE。`],
    text: whyElse(figures),
    printed: { is: "printed", lines: ["FAILURE"] },
    rank: "routine",
    related: ["transaction-lock"],
  }),
  "call-refused": ({ name, figures: { error, outcome } }) => ({
    title: [`${name} answers: ${error}`, `${name} 答复：${error}`],
    text: outcome === "unknown" ? UNKNOWN : undefined,
    printed: FAILED,
    rank: "routine",
  }),
  "call-lost": ({ nameOf, figures: { member } }) => ({
    title: [`No answer will come from ${nameOf(member)}.`, `${nameOf(member)} 不会再答复了。`],
    text: UNKNOWN,
    printed: FAILED,
    rank: "routine",
  }),
  "call-given-up": ({ name }) => ({
    title: [`${name} stops waiting.`, `${name} 不再等待。`],
    text: UNKNOWN,
    printed: FAILED,
    rank: "routine",
    related: ["minority"],
  }),
} satisfies Narrations;
