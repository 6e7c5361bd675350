/** Acquiring and losing a lab's lock, and writes to the file that it protects. */
import type { Survival } from "../../labs/fold/events.ts";
import { type Micros, SECOND } from "../../base/units.ts";
import { type Account, holdAt, spansAt } from "../../trace/account.ts";
import type { Note } from "../../trace/view.ts";
import type { Localized } from "../story.ts";
import { expiryCause, goalName, type Narrated, type Narration, type Narrations, sentences } from "./narration.ts";

const SURVIVALS: Readonly<Record<Survival, Localized>> = {
  "in-time": ["The pause ended before its time ran out. That was luck.", "停顿在到期之前结束了。这只是运气。"],
  "new-leader": [
    "Its TTL would have run out during the pause, but a new leader restarted it.",
    "它的 TTL 本会在停顿期间到期，但新的领导者重新计了时。",
  ],
  "no-quorum": [
    "Its TTL is up, but without a quorum nobody could revoke the lease.",
    "它的 TTL 已到期，但没有多数派，谁也无法撤销租约。",
  ],
  "no-leader": [
    "Its TTL is up, but without a leader nobody could revoke the lease.",
    "它的 TTL 已到期，但没有领导者，谁也无法撤销租约。",
  ],
  overdue: [
    "Its TTL is up, but the servers have not revoked the lease yet.",
    "它的 TTL 已到期，但服务器还没有撤销租约。",
  ],
};

const LOSSES: Readonly<Record<string, Localized>> = {
  revoked: ["Its lease or session has ended.", "它的租约或会话结束了。"],
  deleted: ["Its key was deleted.", "它的键被删除了。"],
  overwritten: ["Its value was overwritten.", "它的值被覆盖了。"],
  forgotten: ["The servers have lost their record of it.", "服务器丢失了这条记录。"],
};

function loss(
  { name, who, account, figures: { believes } }: Narrated,
  title: Localized,
  cause: Localized | undefined,
): Narration {
  const [goal, goalZh] = goalName(account);
  const isStale = believes === 1 && account.subject !== "listing";
  return {
    title,
    text: sentences(
      cause,
      isStale && [`${name} still thinks that it has ${goal}.`, `${name} 还以为${goalZh}在自己手里。`],
    ),
    claims: [{ is: "not", fact: { is: "holds", who } }, ...(isStale ? [{ is: "believes", who } as const] : [])],
    rank: "change",
    related: isStale ? ["pause-open-write", "lease"] : ["lease"],
  };
}

/** A lock is free, or unclaimed by its holder, for a moment in every handover. */
export const HANDOVER: Micros = SECOND / 4;

/** Whether a client that has stopped believing stays the holder, as when it gives up at a deadline of its own. */
export function stopsByItself({ at, process }: Note, account: Account): boolean {
  const hold = holdAt(account, at + HANDOVER);
  // A live run knows only the past, in which an ordinary release is still on its way.
  const isKnown = hold?.to != null || (account.events.at(-1)?.at ?? 0) > at + HANDOVER;
  return hold?.client === process && isKnown;
}

/** The thing whose end takes a client's lock away. */
function tenureOf({ hasDeadlines, hasExpiringKeys, isEnsemble }: Account): Localized {
  if (hasDeadlines) return ["lock", "锁"];
  if (hasExpiringKeys) return ["key", "键"];
  return isEnsemble ? ["session", "会话"] : ["lease", "租约"];
}

function hasExpired(name: string, account: Account): Localized {
  if (account.hasDeadlines) return [`${name}’s deadline has passed.`, `${name} 的期限已过。`];
  const [what, whatZh] = tenureOf(account);
  return [`${name}’s ${what} has expired.`, `${name} 的${whatZh}已过期。`];
}

/** A stale write to a counter undoes every increment since its read. Any other counts as one lost update. */
export function updatesUndoneBy(event: number, { writes }: Account): number {
  const accepted = writes.filter(({ fate }) => fate !== "refused");
  const place = accepted.findIndex((write) => write.event === event);
  const [before, own] = [accepted[place - 1]?.count, accepted[place]?.count];
  return before && own ? Math.max(1, before.value + 1 - own.value) : 1;
}

function lostTitle(name: string, value: number, lost: number): Localized {
  return lost === 1
    ? [`${name} writes ${value}, and an increment is lost.`, `${name} 写入 ${value}，一次自增丢失了。`]
    : [`${name} writes ${value}, and ${lost} increments are lost.`, `${name} 写入 ${value}，${lost} 次自增丢失了。`];
}

export const LOCKS = {
  "lock-taken": ({ name, who, account, nameOf, figures: { token, expired } }) => ({
    title: [`${name} gets ${goalName(account)[0]}.`, `${name} 拿到了${goalName(account)[1]}。`],
    text: sentences(
      expired !== null && hasExpired(nameOf(expired), account),
      token !== null && [`${name}’s fencing token is ${token}.`, `${name} 的 fencing token 是 ${token}。`],
      token === null && ["No other client claims it.", "没有别的客户端自认为持有它。"],
    ),
    claims: [
      { is: "holds", who },
      { is: "believes", who },
      { is: "not", fact: { is: "overlap" } },
    ],
    rank: "change",
    highlight: "lock",
    related: ["fair-lock", "pause-open-write"],
  }),
  "lock-believed": ({ name, who, account }) => ({
    title: [`${name} thinks it has ${goalName(account)[0]}.`, `${name} 以为${goalName(account)[1]}在自己手里。`],
    text: account.isHolderUnknown
      ? ["The servers do not show who holds it.", "从服务器上看不出谁持有它。"]
      : ["The servers do not list it as the holder.", "服务器上记的持有者并不是它。"],
    claims: [
      { is: "believes", who },
      { is: "not", fact: { is: "holds", who } },
    ],
    rank: account.isHolderUnknown ? "change" : "violation",
  }),
  "lock-other": ({ name }) => ({
    title: [`${name} gets a different lock.`, `${name} 拿到了另一把锁。`],
    rank: "routine",
  }),
  "lock-overlap"({ name, who, at, account, nameOf, figures: { first } }) {
    const [[goal, goalZh], holder] = [goalName(account), holdAt(account, at)?.client ?? null];
    return {
      title: [
        `${nameOf(first)} and ${name} both think they have ${goal}.`,
        `${nameOf(first)} 和 ${name} 都以为${goalZh}在自己手里。`,
      ],
      text:
        holder === null
          ? undefined
          : account.subject === "lead"
            ? [`On the servers, ${nameOf(holder)} is in charge.`, `服务器上记的主是 ${nameOf(holder)}。`]
            : [`The servers list ${nameOf(holder)} as the holder.`, `服务器上记的持有者是 ${nameOf(holder)}。`],
      claims: [
        { is: "overlap" },
        { is: "believes", who },
        ...(holder === null ? [] : [{ is: "holds", who: holder } as const]),
      ],
      rank: "violation",
      highlight: "lock",
      related: ["pause-open-write", "fencing-token"],
    };
  },
  "lock-let-go"(event) {
    const { name, who, account } = event;
    const [goal, goalZh] = goalName(account);
    const claims = [{ is: "not", fact: { is: "believes", who } } as const];
    const down = spansAt(account, event.at, "down").map(({ process }) => process);
    if (!stopsByItself(event, account) || account.servers.every((id) => down.includes(id)))
      return { title: [`${name} no longer claims ${goal}.`, `${name} 不再认为${goalZh}在自己手里。`], claims };
    return {
      title: [`${name} stops by itself.`, `${name} 自己停了下来。`],
      text: [
        `It no longer claims ${goal}, although the servers still list it as the holder.`,
        `它不再认为${goalZh}在自己手里，尽管服务器上记的持有者还是它。`,
      ],
      claims: [...claims, { is: "holds", who }],
    };
  },
  "lock-kept": ({ name, who, account, figures: { why } }) => ({
    title: [
      `${name} resumes, and still has ${goalName(account)[0]}.`,
      `${name} 恢复运行，${goalName(account)[1]}还在它手里。`,
    ],
    text: SURVIVALS[why as Survival],
    claims: [
      { is: "runs", who },
      { is: "holds", who },
      ...(why === "no-quorum" ? [{ is: "not", fact: { is: "majority" } } as const] : []),
    ],
    rank: "fault",
  }),
  "lock-expired"(event) {
    const wasHeld = event.figures["used"] === 1 && event.account.subject === "lock";
    const [what, whatZh] = wasHeld ? ["lock", "锁"] : tenureOf(event.account);
    return loss(event, [`${event.name}’s ${what} expires.`, `${event.name} 的${whatZh}过期了。`], expiryCause(event));
  },
  "lock-gone": (event) =>
    loss(
      event,
      [`The servers no longer list ${event.name}.`, `服务器上已经没有 ${event.name} 的记录了。`],
      LOSSES[String(event.figures["ending"])],
    ),
  "lab-woken": ({ name, figures: { what } }) => ({
    title: [`${name} is woken: ${what}.`, `${name} 被唤醒：${what}。`],
  }),
  "lab-failed": ({ name, figures: { error } }) => ({
    title: [`${name}’s program fails.`, `${name} 的程序出错了。`],
    text: [String(error), String(error)],
    rank: "violation",
  }),
  "resource-written": ({ name, who }) => ({
    title: [`${name} writes the file.`, `${name} 写入了文件。`],
    claims: [{ is: "wrote", who }],
    rank: "routine",
    highlight: "file",
  }),
  "update-lost": ({ name, who, nameOf, figures: { victim } }) => ({
    title: [`${name} writes, and an update is lost.`, `${name} 写入，一次更新丢失了。`],
    text: [
      `${name} does not hold the lock, but the file accepts its write after ${nameOf(victim)}’s.`,
      `${name} 并不持有锁，但文件在 ${nameOf(victim)} 的写入之后接受了它的写入。`,
    ],
    claims: [{ is: "wrote", who }, { is: "lost-update" }, { is: "not", fact: { is: "holds", who } }],
    rank: "violation",
    highlight: "file",
    related: ["fencing-token", "pause-open-write"],
  }),
  "counter-read": ({ name, figures: { value } }) => ({
    title: [`${name} reads ${value}.`, `${name} 读到 ${value}。`],
    rank: "routine",
    highlight: "file",
  }),
  "counter-accepted": ({ name, who, figures: { value } }) => ({
    title: [`${name} writes ${value}.`, `${name} 写入 ${value}。`],
    claims: [{ is: "wrote", who }],
    rank: "routine",
    highlight: "file",
  }),
  "counter-stale": ({ name, who, event, account, nameOf, figures: { value, expected, victim } }) => ({
    title: lostTitle(name, Number(value), updatesUndoneBy(event, account)),
    text: [
      `${nameOf(victim)} wrote after ${name} had read the counter. It should be ${expected}.`,
      `${name} 读取计数器之后，${nameOf(victim)} 写入过。计数器本应是 ${expected}。`,
    ],
    claims: [{ is: "wrote", who }, { is: "lost-update" }],
    rank: "violation",
    highlight: "file",
    related: ["fence-the-read"],
  }),
  "counter-refused": ({ name, who, figures: { token, greatest } }) => ({
    title: [`The counter refuses ${name}’s request.`, `计数器拒绝了 ${name} 的请求。`],
    text: [
      `It has seen token ${greatest}, and ${name} has ${token}.`,
      `它见过 token ${greatest}，而 ${name} 的是 ${token}。`,
    ],
    claims: [{ is: "refused", who }],
    rank: "change",
    highlight: "file",
    related: ["fencing-token"],
  }),
  "resource-refuses": ({ name, who, figures: { token, greatest } }) => ({
    title: [`The file refuses ${name}’s write.`, `文件拒绝了 ${name} 的写入。`],
    text: [
      `It has seen token ${greatest}, and ${name} has ${token}.`,
      `它见过 token ${greatest}，而 ${name} 的是 ${token}。`,
    ],
    claims: [{ is: "refused", who }],
    rank: "violation",
    highlight: "file",
    related: ["fencing-token"],
  }),
} satisfies Narrations;
