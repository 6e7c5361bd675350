/** Adds what only a live run knows to the store's leases and watches: their clients, and the faults of those. */
import { nameOf, type EtcdView, type LeaseView, type ProcessId, type WatchView } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { LeaseState } from "../../stage/store/rows.ts";
import type { CardModel, WatchRow } from "../../stage/store/model.ts";
import { faultOf } from "../../stage/store/clients.ts";
import { isUnrenewed, nextToExpire, silentSince, timeLeft } from "../../stage/store/leases.ts";
import { STORE_MESSAGES } from "./messages.ts";

interface Source {
  readonly view: Mirror;
  readonly etcd: EtcdView;
  readonly lang: Lang;
}

export function leaseState(lease: LeaseView, source: Source): LeaseState {
  const { view } = source;
  return {
    ...lease,
    left: timeLeft(lease, view.at),
    age: view.at - (lease.endedAt ?? silentSince(lease)),
    owner: clientOf(lease.grantedTo, source),
    keyCount: lease.keys.length,
    isUnrenewed: isUnrenewed(lease, view),
    isNext: lease.id === nextToExpire(view),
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
    aside: isCancelled ? messages.cancelled : nameOf(source.view, member, "short"),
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

function clientOf(client: ProcessId | null, { view, lang }: Source) {
  const messages = STORE_MESSAGES[lang];
  const fault = faultOf(view, client);
  const name = client === null ? messages.unknownClient : nameOf(view, client);
  return { client, name, fault: fault && messages.fault[fault] };
}
