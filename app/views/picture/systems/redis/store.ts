/** The lock's one key on the primary, and the clients that poll for it. */
import {
  clientName,
  type LabView,
  type Micros,
  type ProcessId,
  type QueuePlace,
  readingOf,
  type RedisWrite,
  SECOND,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { NAMED_MAX } from "../../../stage/lock/card-model.ts";
import { letterOf } from "../../model/client-model.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";
import { EMPTY_STORE, type KeyContent } from "../../model/content.ts";
import type { LeaseModel } from "../../model/key-model.ts";
import { asDeleted, leaseContent } from "../../scene/key-content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { ShownStore } from "../../model/stack-model.ts";
import {
  deadlineIn,
  isRunning,
  keyOn,
  primaryFault,
  primaryOf,
  redisOf,
  replacedPrimaries,
  writeOf,
  writesOn,
} from "./facts.ts";
import { REDIS_MESSAGES } from "./messages.ts";

/** Nobody can compare thirteen digits, so a wall clock's time is given in seconds since the clients started. */
export function clockText({ lab }: Mirror, reading: Micros, lang: Lang): string {
  return PICTURE_MESSAGES[lang].seconds(((reading - (lab?.startsAt ?? 0)) / SECOND).toFixed(1));
}

const clockOf = (view: Mirror, id: ProcessId, lang: Lang): string =>
  clockText(view, readingOf(redisOf(view).clocks.get(id), view.at), lang);

/** Each holder's value gets a card of its own. */
export const keyIdOf = ({ key, value }: RedisWrite): string => `${key} = ${value}`;

/** Null if the holder's key has no TTL. */
function holdersExpiry(place: QueuePlace): LeaseModel | null {
  return place.expiresAt === null ? null : { id: null, countdown: place, status: "elsewhere" };
}

/**
 * The expiry of a value that gives nobody the lock. It is over, unless it is a timestamp in the future: a client that
 * loses the race for an expired timestamp overwrites the value, but does not get the lock.
 */
function strayExpiry(write: RedisWrite, now: Micros): LeaseModel {
  const deadline = deadlineIn(write.value);
  if (deadline === null || deadline <= now) return { id: null, countdown: null, status: "revoking" };
  return { id: null, countdown: { expiresAt: deadline, span: deadline - write.at }, status: "elsewhere" };
}

export function redisKey(view: Mirror, write: RedisWrite, lang: Lang): KeyContent {
  const messages = REDIS_MESSAGES[lang];
  const stack = STACK_MESSAGES[lang];
  const { value, owner } = write;
  const letter = letterOf(owner);
  const name = stack.keyOf(letter);
  const place = view.lab?.queue.find(({ identity }) => identity === value);
  const deadline = deadlineIn(value);
  const setting = writesOn(view, primaryOf(view)).find((one) => one.value === value && one.effect === "set");
  const isGone = primaryFault(view) === "down";
  const expiry = place ? holdersExpiry(place) : strayExpiry(write, view.at);
  const lease = leaseContent(isGone ? null : expiry, view.at, lang);
  const running =
    deadline === null || owner === null
      ? {
          remark: [value, `${value.slice(0, 8)}…`],
          timer: messages.ttl,
          left: lease.lease ? lease.left : messages.noTtl,
        }
      : {
          remark: [messages.until(clockText(view, deadline, lang))],
          timer: messages.clockOf(letter),
          left: [clockOf(view, owner, lang)],
        };
  // A server that is down counts no time and grants nothing, so its card only records what it last had.
  const words = isGone ? { ...running, timer: [""], left: messages.beforeCrash } : running;
  const holds = place !== undefined && !isGone;
  const rank = holds ? stack.holder : "";
  return {
    ...lease,
    ...words,
    is: "key",
    id: keyIdOf(write),
    name,
    owner,
    letter,
    ownName: "",
    isOwners: true,
    rank,
    value: null,
    holds,
    isOrphan: !isGone && place?.remark === "orphaned",
    watches: null,
    order: 0,
    entry: setting?.index,
    label: `${name}: ${[rank, words.remark[0], `${words.timer[0]} ${words.left[0]}`.trim()].filter(Boolean).join(", ")}`,
  };
}

export function redisStore(view: Mirror, keys: readonly KeyContent[], language: Language): ShownStore {
  const { lang } = language;
  const { holder, singleAbout } = PICTURE_MESSAGES[lang];
  const member = primaryOf(view);
  const isGone = primaryFault(view) === "down";
  return {
    member,
    title: PICTURE_MESSAGES[lang].storeOf(member),
    status: isGone ? REDIS_MESSAGES[lang].storeDown(member) : [""],
    isBehind: isGone,
    content(lab, chain) {
      const write = writeOf(view, chain?.legs ?? []);
      const isDeleted = keys.length === 0 && write?.effect === "delete" && write.server === member;
      const deleted = isDeleted ? [asDeleted(redisKey(view, write, lang), lang)] : [];
      return {
        ...EMPTY_STORE,
        form: "single",
        keys,
        deleted,
        holder,
        about: singleAbout,
        watchers: pollersText(view, lab, language),
      };
    },
    changedBy: () => ({ id: "", order: 0 }),
  };
}

/** A waiter judges a timestamp by its own clock, so the one that is furthest ahead is named. */
function pollersText(view: Mirror, { clients }: LabView, { lang, list }: Language): string {
  const messages = REDIS_MESSAGES[lang];
  const waiting = clients.filter(({ standing }) => standing === "waiting");
  const ids = waiting.flatMap(({ id, liveness, held }) => (liveness === "running" && !held ? id : []));
  const readingAt = (id: ProcessId): Micros => readingOf(redisOf(view).clocks.get(id), view.at);
  const [fastest] = waiting.map(({ id }) => id).sort((a, b) => readingAt(b) - readingAt(a));
  if (fastest === undefined) return messages.nobodyPolls;
  const namesOf = (some: readonly ProcessId[]): string =>
    some.length > NAMED_MAX ? PICTURE_MESSAGES[lang].manyClients(some.length) : list(some.map(clientName));
  // These clients do not ask the server that the sentinel names, so a free key would not give them the lock.
  for (const server of replacedPrimaries(view).filter((id) => isRunning(view, id))) {
    const misled = ids.filter((id) => redisOf(view).connections.get(id)?.member === server);
    if (misled.length > 0) return messages.asksReplaced(namesOf(misled), misled.length, server);
  }
  const polls = ids.length === 0 ? messages.mustAsk : messages.polls(namesOf(ids), ids.length);
  const deadline = deadlineIn(keyOn(view, primaryOf(view))?.value ?? "");
  return deadline === null
    ? polls
    : messages.clocks(clockText(view, deadline, lang), clientName(fastest), clockOf(view, fastest, lang));
}
