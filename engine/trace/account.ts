/**
 * The account of a run: what happened, as intervals and events. The fold derives each of these facts once. Live views,
 * replays, exports, the catalogue and the search read them, and decide only how to draw or word them.
 */
import type { Micros } from "../base/units.ts";
import { linkKey, type ProcessId } from "../bus/command.ts";
import type { Site } from "../bus/sites.ts";
import type { Cost } from "./cost.ts";
import type { CounterRead, Hold, LabGoal, Overlap, ResourceWrite } from "./lab-view.ts";
import { BELIEFS, covers, type Span, type SpanKind } from "./spans.ts";
import { givenName, type NameForm, type TopologyView } from "./topology.ts";
import type { RegisterCall, RunScene } from "./view.ts";

/** Each list is in order of time. A live run has the latest part of each, and a replay has all of it. */
export interface Account {
  /** `register` is the Raft sandbox's value, and `store` is etcd's keyspace. */
  readonly subject: LabGoal | "register" | "store";
  readonly servers: readonly ProcessId[];
  readonly clients: readonly { readonly id: ProcessId; readonly name: string }[];
  /** Present if the user has described the cluster. */
  readonly topology?: TopologyView;
  readonly spans: readonly Span[];
  /** What the servers granted: locks, registrations and leases. */
  readonly holds: readonly Hold[];
  /** See `LabView`. */
  readonly isHolderUnknown?: true;
  /** Clients keep sessions alive with pings, and Raft only stands in for the servers' own protocol. */
  readonly isEnsemble?: true;
  /** A lock ends at a deadline that its client has written, and is never renewed. */
  readonly hasDeadlines?: true;
  /** There are no leases: a lock's key has a TTL of its own. */
  readonly hasExpiringKeys?: true;
  readonly overlaps: readonly Overlap[];
  /** The writes to the file that the lock protects. */
  readonly writes: readonly ResourceWrite[];
  /** Present if the lock protects a counter instead. */
  readonly reads?: readonly CounterRead[];
  /** The writes and reads of the register. */
  readonly requests: readonly RegisterCall[];
  readonly cost: Cost;
  /** The notable events. */
  readonly events: readonly RunScene[];
}

export function spansAt({ spans }: Pick<Account, "spans">, at: Micros, ...kinds: readonly SpanKind[]): Span[] {
  return spans.filter((span) => kinds.includes(span.kind) && covers(span, at));
}

/** The hold on the lock at that time. A real client's lock is not included, because a run can have several of those. */
export function holdAt({ subject, holds }: Account, at: Micros): Hold | undefined {
  return subject === "lock" || subject === "lead" ? holds.findLast((hold) => covers(hold, at)) : undefined;
}

/** The leader that reaches a quorum, or else the running primary that was promoted last. */
export function leaderAt(account: Pick<Account, "spans">, at: Micros): Span | undefined {
  const paused = spansAt(account, at, "paused").map(({ process }) => process);
  return spansAt(account, at, "leader", "primary").findLast(({ process }) => !paused.includes(process));
}

/** The cut directions, as `linkKey` strings. */
export function cutsAt(account: Pick<Account, "spans">, at: Micros): Set<string> {
  return new Set(spansAt(account, at, "cut").map(({ process: from, other: to = from }) => linkKey({ from, to })));
}

/** A site is lost from its loss until one of its members runs again. */
export function lostSitesAt(account: Account, at: Micros): Site[] {
  const down = account.topology ? spansAt(account, at, "down") : [];
  const isGone = (id: ProcessId): boolean =>
    !account.servers.includes(id) || down.some(({ process }) => process === id);
  return (account.topology?.sites ?? []).filter(
    ({ name, members }) =>
      members.every(isGone) && down.some(({ site, process }) => site === name && members.includes(process)),
  );
}

export function nameIn(
  { clients, topology }: Pick<Account, "clients" | "topology">,
  process: string,
  form: NameForm = "full",
): string {
  return givenName(topology, process)?.[form] ?? clients.find(({ id }) => id === process)?.name ?? process;
}

const TIMES: ReadonlySet<string> = new Set(["at", "from", "to", "expiresAt", "askedAt", "answeredAt"]);

/** The account on a clock that shows 0 at `origin`, without the intervals that had ended before `since` on that clock. */
export function onClock(account: Account, origin: Micros, since: Micros): Account {
  const shift = (value: unknown, field = ""): unknown => {
    if (typeof value === "number") return TIMES.has(field) ? value - origin : value;
    if (typeof value !== "object" || value === null || field === "figures" || field === "topology") return value;
    if (Array.isArray(value)) return value.map((item) => shift(item));
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, shift(item, name)]));
  };
  const spans = account.spans.filter(({ kind, to }) => to === null || to >= origin + since || BELIEFS.includes(kind));
  const events = account.events.filter(({ at }) => at >= origin + since);
  return shift({ ...account, spans, events }) as Account;
}
