/** etcd's keys and leases, and the locks and faults of real clients. The command line prints the English titles. */
import type { Note } from "../../trace/view.ts";
import type { Localized } from "../story.ts";
import { expiryCause, type Narrated, type Narration, type Narrations, sentences } from "./narration.ts";

type Figures = Narrated["figures"];
type Named = Pick<Narrated, "name" | "figures">;

const otherClient = ({ by, name }: Figures): Localized =>
  by === name ? [`another ${name} process`, `另一个 ${name} 进程`] : [String(by), `${by} `];

/** @param cause how a real client lost its lock, or its place in the lock's queue */
const loss =
  (cause: (figures: Figures, other: Localized) => Localized) =>
  ({ figures, figures: { name, lock, held } }: Pick<Narrated, "figures">): Narration => {
    const [en, zh] = cause(figures, otherClient(figures));
    return {
      title: held
        ? [`${name} lost ${lock}: ${en}.`, `${name} 失去了 ${lock}：${zh}。`]
        : [`${name} lost its place in the queue for ${lock}: ${en}.`, `${name} 失去了在 ${lock} 队列中的位置：${zh}。`],
      text: ["The servers cannot tell whether the client has noticed.", "服务器无法知道客户端是否已察觉。"],
      rank: held ? "violation" : "change",
    };
  };

const titled =
  (rank: Narration["rank"], title: (figures: Figures) => Localized) =>
  ({ figures }: Pick<Narrated, "figures">): Narration => ({ title: title(figures), ...(rank && { rank }) });

export const REAL_CLIENTS = {
  "outside-came": titled(undefined, ({ name }) => [`${name} connects.`, `${name} 连接上来了。`]),
  "outside-acquired": titled("change", ({ name, lock }) => [`${name} acquired ${lock}.`, `${name} 拿到了 ${lock}。`]),
  "outside-released": titled("change", ({ name, lock }) => [`${name} released ${lock}.`, `${name} 释放了 ${lock}。`]),
  "outside-let-go": titled(undefined, ({ name, lock }) => [
    `${name} released ${lock}, which it had already lost.`,
    `${name} 释放了 ${lock}，但它早已失去了这把锁。`,
  ]),
  "outside-expired": loss(() => ["its lease expired", "它的租约过期了"]),
  "outside-revoked": loss(({ name }, [by, byZh]) => [`${by} revoked ${name}'s lease`, `${byZh}撤销了它的租约`]),
  "outside-deleted": loss(({ name }, [by, byZh]) => [`${by} deleted ${name}'s key`, `${byZh}删除了它的键`]),
  "outside-overwritten": loss(({ name }, [by, byZh]) => [`${by} overwrote ${name}'s key`, `${byZh}覆盖了它的键`]),
  "outside-forgotten": loss(() => ["the restored snapshot lacks its key", "恢复的快照里没有它的键"]),
  "outside-stuck": titled("violation", ({ name, lock, by }) => [
    `${lock} is stuck: ${by} put ${name}'s key without a lease, so it never expires.`,
    `${lock} 卡住了：${by} 写入 ${name} 的键时没有带租约，它永远不会过期。`,
  ]),
  "outside-write": titled("violation", ({ name, lock, key }) => [
    `${name} changed ${key} after losing ${lock}.`,
    `${name} 失去 ${lock} 之后修改了 ${key}。`,
  ]),
  "outside-delayed": titled("fault", ({ name, method }) => [
    `${name}’s ${method} request is delayed.`,
    `${name} 的 ${method} 请求被延迟了。`,
  ]),
  "outside-delivered": titled("fault", ({ name, method }) => [
    `${name}’s delayed ${method} request is delivered.`,
    `${name} 被延迟的 ${method} 请求送达了。`,
  ]),
  "outside-reply-delayed": titled("fault", ({ name }) => [
    `A reply to ${name} is held back.`,
    `发给 ${name} 的一个响应被扣下了。`,
  ]),
  "outside-reply-delivered": titled("fault", ({ name }) => [
    `The delayed reply reaches ${name}.`,
    `被延迟的响应送达了 ${name}。`,
  ]),
  "outside-isolated": titled("fault", ({ name }) => [
    `One worker of ${name} is cut off from etcd.`,
    `${name} 的一个工作者与 etcd 的连接被隔离了。`,
  ]),
  "outside-rejoined": titled("fault", ({ name }) => [
    `That worker of ${name} reaches etcd again.`,
    `${name} 的那个工作者又能连上 etcd 了。`,
  ]),
  "outside-reply-dropped": titled("fault", ({ name, method }) => [
    `The reply to ${name}’s ${method} request is lost.`,
    `${name} 的 ${method} 请求的响应丢失了。`,
  ]),
};

function leaseEnd({ name, figures: { keys, count, revision } }: Named, [ended, endedZh]: Localized): Narration {
  return {
    title:
      name === ""
        ? [`A lease ${ended}.`, `一个租约${endedZh}。`]
        : [`${name}’s lease ${ended}.`, `${name} 的租约${endedZh}。`],
    text:
      count === 0
        ? ["It had no keys.", "它没有绑定任何键。"]
        : [`etcd deleted ${keys} in revision ${revision}.`, `etcd 在 revision ${revision} 删除了 ${keys}。`],
  };
}

/** The facts about an expiry that need no recognised lock. `name` and `after` are empty for an unknown client. */
export const EXPIRIES = {
  "lease-expired": (event: Named): Narration => leaseEnd(event, ["expired", "已过期"]),
  "wrote-next": ({ name, figures: { key, after } }: Named): Narration => ({
    title: [`${name} wrote ${key}.`, `${name} 写入了 ${key}。`],
    text: [
      `It was the first write to that key after ${after === "" ? "the" : `${after}’s`} lease expired.`,
      `这是${after === "" ? "" : ` ${after} 的`}租约过期后对这个键的第一次写入。`,
    ],
    rank: "change",
  }),
};

export const STORE = {
  ...REAL_CLIENTS,
  "lease-expired"(event) {
    const { title, text } = EXPIRIES["lease-expired"](event);
    const cause = event.figures["fault"] !== null && expiryCause(event);
    const claims = [{ is: "lease-expired" } as const];
    return { title, text: sentences(text, cause), claims, rank: "change", related: ["lease-and-leader"] };
  },
  "lease-revoked": (event) => leaseEnd(event, ["was revoked", "被撤销了"]),
  "wrote-next": ({ name, nameOf, figures }) =>
    EXPIRIES["wrote-next"]({ name, figures: { ...figures, after: nameOf(figures["after"]) } }),
  "etcd-compacted": ({ figures: { revision } }) => ({
    title: [`History is compacted to revision ${revision}.`, `历史已压缩到 revision ${revision}。`],
    text: [
      "Every key keeps its current value. Earlier revisions can no longer be read or watched.",
      "每个键都保留当前的值。更早的 revision 不能再读取或监听。",
    ],
  }),
  "etcd-watch-compacted": ({ nameOf, figures: { client, revision } }) => ({
    title: [`Compaction has cancelled ${nameOf(client)}’s watch.`, `压缩取消了 ${nameOf(client)} 的监听。`],
    text: [
      `It needed events from before revision ${revision}, which are gone. The client must read the keys again.`,
      `它需要 revision ${revision} 之前的事件，而这些事件已不存在。客户端必须重新读取这些键。`,
    ],
  }),
  "keys-changed"({ name, figures: { key, count, value, revision } }) {
    const others = Number(count) - 1;
    const more = `${others} more ${others === 1 ? "key" : "keys"}`;
    const [alsoDeletes, alsoDeletesZh] = others === 0 ? ["", ""] : [` and ${more}`, ` 和另外 ${others} 个键`];
    const [alsoChanges, alsoChangesZh] =
      others === 0 ? ["", ""] : [` and changes ${more}`, `，并修改了另外 ${others} 个键`];
    const [who, whoZh] = name === "" ? ["The cluster", "集群"] : [name, `${name} `];
    return {
      title:
        value === null
          ? [`${who} deletes ${key}${alsoDeletes}.`, `${whoZh}删除了 ${key}${alsoDeletesZh}。`]
          : [`${who} puts ${key} = “${value}”${alsoChanges}.`, `${whoZh}写入 ${key} = “${value}”${alsoChangesZh}。`],
      text: [`That is revision ${revision}.`, `这是 revision ${revision}。`],
      rank: "routine",
    };
  },
} satisfies Narrations;

/** Whether the event changed keys, leases or the history, as opposed to a fault or a step of a protocol. */
export const isAboutStore = ({ what, means }: Note): boolean =>
  what in STORE &&
  means === "news" &&
  !["outside-came", "outside-reply-dropped", "etcd-watch-compacted"].includes(what);
