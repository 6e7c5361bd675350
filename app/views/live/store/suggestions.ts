/** Derives the "Try next" actions from the store. Each kind keeps its position, so that the buttons do not move. */
import { type Command, nameOf, type EtcdView, isDown, isTerminal, SERVICE_TO_CRASH } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { clickOn, commandFor } from "../../stage/faults.ts";
import { isSimulatedClient } from "../../stage/store/clients.ts";
import { expiringLeases } from "../../stage/store/leases.ts";
import type { StoreStrings } from "./messages.ts";

export interface Suggestion {
  readonly kind: "lease" | "watch" | "client" | "history";
  readonly label: string;
  /** A line for the console, or a fault. */
  readonly action: string | Command;
  /** It would show nothing yet, such as the crash of a service that has no key. */
  readonly isEarly?: true;
}

type Labels = StoreStrings["tryNext"];

const TTL = 10;
const SETTING = "/config/log-level";
/** A directory-like prefix that needs no quoting in a shell. */
const PLAIN_PREFIX = /^\/?\w[\w.-]{0,15}\//;

export const renewLine = (lease: string): string => `lease keep-alive --once ${lease}`;

export function suggestionsFor(view: Mirror, labels: Labels): Suggestion[] {
  const { etcd } = view;
  if (etcd === null) return [];
  const client = aboutClients(view, etcd, labels);
  return [aboutLeases(view, etcd, labels), aboutWatches(etcd, labels), ...client, aboutHistory(etcd, labels)];
}

function aboutLeases(view: Mirror, etcd: EtcdView, labels: Labels): Suggestion {
  const kind = "lease";
  const own = [...etcd.leases.values()].findLast(
    ({ grantedTo, state, keys }) => isTerminal(etcd, grantedTo) && state === "alive" && keys.length === 0,
  );
  if (own !== undefined) return { kind, label: labels.attach, action: `put /sessions/me online --lease=${own.id}` };
  const lease = expiringLeases(view).find(({ state }) => state === "alive");
  if (lease?.grantedTo)
    return { kind, label: labels.renew(nameOf(view, lease.grantedTo)), action: renewLine(lease.id) };
  return { kind, label: labels.grant(TTL), action: `lease grant ${TTL}` };
}

function aboutWatches({ keys, watches, compactRevision }: EtcdView, labels: Labels): Suggestion {
  const watched = new Set([...watches.values()].flatMap(({ target, state }) => (state === "cancelled" ? [] : target)));
  const prefixes = [...keys.keys()].flatMap((key) => PLAIN_PREFIX.exec(key)?.[0] ?? []);
  const prefix = prefixes.find((one) => !watched.has(`${one}*`)) ?? "";
  const action = `watch ${prefix || '""'} --prefix --rev=${Math.max(1, compactRevision)}`;
  return { kind: "watch", label: labels.watch(prefix), action };
}

function aboutClients(view: Mirror, etcd: EtcdView, labels: Labels): Suggestion[] {
  const leases = [...etcd.leases.values()].filter(({ endedAt }) => endedAt === null);
  const clients = [...view.clients.values()].filter(({ id }) => isSimulatedClient(etcd, id));
  const down = clients.find(({ liveness }) => isDown(liveness));
  if (down !== undefined) return [{ kind: "client", label: labels.restart(down.id), action: clickOn(down).command }];
  // The example services get their leases one by one, and the button must not change under the pointer meanwhile.
  const victim =
    clients.find((one) => one.id === SERVICE_TO_CRASH) ??
    clients.findLast((one) => leases.some(({ grantedTo, renewals }) => grantedTo === one.id && renewals > 0));
  const action = commandFor(victim, "crash");
  if (!victim || !action) return [];
  const hasKey = leases.some(({ grantedTo, keys }) => grantedTo === victim.id && keys.length > 0);
  const isEarly = victim.id === SERVICE_TO_CRASH && !hasKey;
  return [{ kind: "client", label: labels.crash(victim.id), action, ...(isEarly && { isEarly }) }];
}

/** Offers compaction once it would discard a value, and until then a put that replaces one. */
function aboutHistory({ keys, revision, compactRevision }: EtcdView, labels: Labels): Suggestion {
  const kind = "history";
  if (compactRevision < revision && [...keys.values()].some(({ changes }) => changes.length > 1))
    return { kind, label: labels.compact(revision), action: `compaction ${revision}` };
  const value = keys.get(SETTING)?.changes.at(-1)?.value === "debug" ? "info" : "debug";
  return { kind, label: labels.put(SETTING), action: `put ${SETTING} ${value}` };
}
