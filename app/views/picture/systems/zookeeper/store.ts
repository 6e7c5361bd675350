/** The lock's znodes, as the newest server has them. */
import type { QueuePlace, ZooKeeperEntry } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isApplied, isDeletion } from "../../model/chain.ts";
import { letterOf } from "../../model/client-model.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";
import { EMPTY_STORE, type KeyContent } from "../../model/content.ts";
import { asDeleted, leaseContent } from "../../scene/key-content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { ShownStore } from "../../model/stack-model.ts";
import { LOCKS_PATH, meaningOfChain, verbIn, znodesIn, zooKeeperOf } from "./entries.ts";
import { ZOOKEEPER_MESSAGES } from "./messages.ts";

/** The sequence number at the end of a znode's name. It turns negative after an overflow. */
const numberIn = (path: string): string => /_lock_(-?\d+)$/.exec(path)?.[1] ?? "";

type Znode = Pick<QueuePlace, "identity" | "client"> & Partial<QueuePlace>;

/** The entry that is about to delete a znode, because its session has expired. */
function pendingExpiry(view: Mirror, path: string): ZooKeeperEntry | undefined {
  return [...zooKeeperOf(view).entries.values()].findLast(
    (entry) => verbIn(entry) === "expire" && entry.stage !== "lost" && entry.keys.includes(path),
  );
}

export function znodeKey(view: Mirror, znode: Znode, place: number, lang: Lang): KeyContent {
  const { identity: id, client: owner, expiresAt = null, span = null, watches = null, remark } = znode;
  const messages = ZOOKEEPER_MESSAGES[lang];
  const stack = STACK_MESSAGES[lang];
  const letter = letterOf(owner);
  const name = messages.znodeOf(letter);
  const number = numberIn(id);
  const short = String(Number(number));
  const rank = place === 0 ? stack.holder : stack.place(place + 1);
  const isEnding = pendingExpiry(view, id) !== undefined;
  const countdown = view.status.leader === null || isEnding ? null : { expiresAt, span };
  const session = leaseContent({ id: null, countdown, status: isEnding ? "revoking" : "uncounted" }, view.at, lang);
  const isOrphan = remark === "orphaned";
  const facts = [
    rank,
    `lock_${number}`,
    `${messages.session[0]} ${session.left[0]}`,
    isOrphan && PICTURE_MESSAGES[lang].orphaned[0],
  ];
  return {
    ...session,
    is: "key",
    id,
    name,
    owner,
    letter,
    ownName: "",
    isOwners: true,
    rank,
    value: null,
    holds: place === 0,
    isOrphan,
    watches,
    order: Number(number),
    entry: [...zooKeeperOf(view).entries.values()].findLast(
      (entry) => verbIn(entry).startsWith("create") && entry.keys.includes(id),
    )?.index,
    remark: [`lock_${number}`, `lock_…${short.padStart(3, "0")}`, `#${short}`],
    timer: messages.session,
    label: `${name}: ${facts.filter(Boolean).join(", ")}`,
  };
}

export function zooKeeperStore(view: Mirror, keys: readonly KeyContent[], lang: Lang): ShownStore {
  const messages = ZOOKEEPER_MESSAGES[lang];
  const [newest] = [...view.members.values()].sort((a, b) => b.applied - a.applied);
  return {
    member: view.status.leader ?? newest?.id,
    title: LOCKS_PATH,
    status: messages.status,
    isBehind: false,
    content(_lab, chain) {
      const entry = chain && isDeletion(chain.legs) ? zooKeeperOf(view).entries.get(chain.entry?.id ?? "") : undefined;
      const paths = entry && isApplied(entry) && !entry.hasFailed ? znodesIn(entry) : [];
      const deleted = paths.map((identity) =>
        asDeleted(znodeKey(view, { identity, client: entry?.owner ?? null }, 0, lang), lang),
      );
      return {
        ...EMPTY_STORE,
        form: "queue",
        keys,
        deleted,
        holder: PICTURE_MESSAGES[lang].holder,
        about: messages.lowestFirst,
      };
    },
    changedBy(legs) {
      const [id = ""] = meaningOfChain(view, legs).keys;
      return { id, order: isDeletion(legs) ? Number(numberIn(id)) : Infinity };
    },
  };
}
