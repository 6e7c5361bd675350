/** Builds the store's view model from a live run. */
import {
  etcdClientName,
  type EtcdView,
  type LeaseView,
  type ProcessId,
  type WatchView,
} from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { leaseStatus } from "../stage/store/lease-card.ts";
import type { CardModel, KeyGroup, WatchRow } from "../stage/store/model.ts";
import { faultOf } from "./clients.ts";
import { isUnrenewed, nextToExpire, timeLeft } from "./leases.ts";
import { STORE_MESSAGES } from "./messages.ts";
import type { KeyRows } from "./rows.ts";

const ID_DIGITS = 4;

interface Source {
  readonly view: Mirror;
  readonly etcd: EtcdView;
  readonly lang: Lang;
}

export function keyGroups({ groups }: KeyRows, source: Source): KeyGroup[] {
  const messages = STORE_MESSAGES[source.lang];
  const next = nextToExpire(source.view);
  return groups.map(({ id, kind, lease, keys }) => ({
    id,
    kind,
    keys,
    side: lease ? leaseCard(lease, source) : { "no-lease": messages.noLease, lease: id, deleted: "" }[kind],
    placeholder: messages.keysWithoutRow(lease?.keys.length ?? 0),
    isNext: id === next,
  }));
}

function leaseCard(lease: LeaseView, source: Source): CardModel {
  const { view, lang } = source;
  const { id, ttl, grantedTo, renewedAt, endedAt } = lease;
  const age = view.at - (endedAt ?? renewedAt);
  return {
    ...clientOf(grantedTo, source),
    ...leaseStatus({ ...lease, left: timeLeft(lease, view.at), age, isUnrenewed: isUnrenewed(lease, view) }, lang),
    lease: id,
    aside: `…${id.slice(-ID_DIGITS)}`,
    tooltip: `${id} · TTL ${ttl} s`,
  };
}

export function watchRow(watch: WatchView, source: Source): WatchRow {
  const { watch: messages } = STORE_MESSAGES[source.lang];
  const { id, client, member, target, why, firstRevision, delivered } = watch;
  const isCancelled = watch.state === "cancelled";
  // The trace does not say when a real program reads an event.
  const isExternal = source.etcd.programs?.has(client) === true;
  const receivedRevision = isExternal ? Number.POSITIVE_INFINITY : watch.receivedRevision;
  const last = delivered.findLast(({ revision }) => revision <= receivedRevision);
  const card: CardModel = {
    ...clientOf(client, source),
    lease: null,
    state: isCancelled ? "ended" : "watching",
    aside: isCancelled ? messages.cancelled : member,
    status: last === undefined ? messages.nothing : `${last.type.toUpperCase()} ${relativeKey(last.key, target)}`,
    tooltip: why ?? (last && `${messages[isExternal ? "sent" : "received"]} ${last.type.toUpperCase()} ${last.key}`),
  };
  return { id, target, isCancelled, firstRevision, events: delivered, receivedRevision, card };
}

/** The row already names the prefix, so the card has room for the rest of the key. */
function relativeKey(key: string, target: string): string {
  const prefix = target.slice(0, -1);
  return target.endsWith("/*") && key.startsWith(prefix) && key !== prefix ? key.slice(prefix.length) : key;
}

function clientOf(client: ProcessId | null, { view, etcd, lang }: Source) {
  const messages = STORE_MESSAGES[lang];
  const fault = faultOf(view, client);
  const name = client === null ? messages.unknownClient : etcdClientName(etcd, client);
  return { client, name, fault: fault && messages.fault[fault] };
}
