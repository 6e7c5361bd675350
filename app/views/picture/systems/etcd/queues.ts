/** The queues that `etcdctl lock` and `etcdctl elect` have joined. */
import { type ClaimView, nameOf, type EtcdView, isTerminal, type Micros } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { KeyModel } from "../../model/key-model.ts";
import { keyModels, storeFacts } from "./keys.ts";
import { latestLeader } from "./member-store.ts";

const MESSAGES = defineMessages({
  en: {
    lock: (name: string) => `the lock ${name}`,
    election: (name: string) => `the election ${name}`,
    leader: "leads",
    holds: (who: string, what: string) => `${who} holds ${what}.`,
    leads: (who: string, what: string) => `${who} leads ${what}.`,
    isFirst: (who: string, what: string) => `${who} is next for ${what}.`,
    blocks: (who: string, what: string) => `${who}’s key still blocks ${what}.`,
    orphan: "Its command has ended, but the key stays until its lease expires.",
    stale: (who: string) => `${who} has lost its key, and has not noticed.`,
    queued: (who: string, count: number) => `${who} ${count === 1 ? "is" : "are"} queued.`,
    alone: "Nobody is queued.",
  },
  zh: {
    lock: (name) => `锁 ${name}`,
    election: (name) => `选举 ${name}`,
    leader: "当选",
    holds: (who, what) => `${who} 持有${what}。`,
    leads: (who, what) => `${who} 赢得${what}。`,
    isFirst: (who, what) => `${what} 下一个轮到 ${who}。`,
    blocks: (who, what) => `${who} 的键仍然占着${what}。`,
    orphan: "它的命令已经结束，但这个键要等租约到期才会删除。",
    stale: (who) => `${who} 的键已被删除，但它还没有察觉。`,
    queued: (who) => `${who} 在排队。`,
    alone: "没有人排队。",
  },
});

export interface Queue {
  readonly lock: string;
  readonly isElection: boolean;
  /** The claims that have a key, oldest first. */
  readonly claims: readonly ClaimView[];
  /** A former holder that has not noticed its loss. */
  readonly stale: ClaimView | undefined;
  readonly changedAt: Micros;
}

const createRevisionOf = ({ id }: ClaimView): number => Number.parseInt(id, 10);
const keyOf = ({ id }: ClaimView): string => id.slice(id.indexOf(" ") + 1);

/** The queue that changed last comes first. */
export function queuesOf(etcd: EtcdView): Queue[] {
  const everyClaim = [...(etcd.claims?.values() ?? [])];
  return Array.from(new Set(everyClaim.map(({ lock }) => lock)), (lock): Queue => {
    const all = everyClaim.filter((claim) => claim.lock === lock);
    const claims = all
      .filter(({ goneAt }) => goneAt === null)
      .sort((a, b) => createRevisionOf(a) - createRevisionOf(b));
    return {
      lock,
      claims,
      isElection: claims.some(({ isCampaign }) => isCampaign),
      stale: all.find(({ state, heldAt }) => state === "lost" && heldAt !== null),
      changedAt: Math.max(...all.map(({ goneAt, heldAt, askedAt }) => goneAt ?? heldAt ?? askedAt)),
    };
  })
    .filter(({ claims }) => claims.some(({ client }) => isTerminal(etcd, client)))
    .sort((a, b) => b.changedAt - a.changedAt);
}

export const queueName = ({ lock, isElection }: Queue, lang: Lang): string =>
  MESSAGES[lang][isElection ? "election" : "lock"](lock);

export function queueNews(
  etcd: EtcdView,
  { lang, list }: Language,
): { title: string; detail: string; at: Micros } | null {
  const messages = MESSAGES[lang];
  const [queue] = queuesOf(etcd);
  const [first, ...behind] = queue?.claims ?? [];
  if (queue === undefined || first === undefined) return null;
  const what = queueName(queue, lang);
  const at = queue.changedAt;
  if (first.isOrphan) return { title: messages.blocks(first.name, what), detail: messages.orphan, at };
  const owns = queue.isElection ? messages.leads : messages.holds;
  const title = (first.state === "holds" ? owns : messages.isFirst)(first.name, what);
  if (queue.stale !== undefined) return { title, detail: messages.stale(queue.stale.name), at };
  const names = behind.map(({ name }) => name);
  return { title, detail: names.length === 0 ? messages.alone : messages.queued(list(names), names.length), at };
}

/** @param store one member's store */
export function queueCards({ lock, claims, isElection }: Queue, view: Mirror, store: EtcdView, lang: Lang): KeyModel[] {
  const queue = claims.map((claim, i) => {
    const ahead = claims[i - 1];
    const watches = ahead === undefined || claim.isOrphan ? null : keyOf(ahead);
    const remark = claim.isOrphan && ({ remark: "orphaned" } as const);
    return { client: claim.client, order: createRevisionOf(claim), watches, ...remark, expiresAt: null, span: 0 };
  });
  const stored = storeFacts(store);
  const facts = {
    ...stored,
    keys: stored.keys.filter(({ id }) => id !== lock),
    queue,
    isBehind: store.revision !== view.etcd?.revision,
    hasLeader: latestLeader(view) !== null,
  };
  return keyModels(facts, { lang, lock, keys: [], nameOf: (id) => nameOf(view, id) }).map((card) =>
    card.holds && isElection ? { ...card, rank: MESSAGES[lang].leader } : card,
  );
}
