/** A lock that is a key with a TTL in Redis, or a key with a lease in etcd. */
import { isHolderShown } from "../../../../../labs/own/source.ts";
import { hadFailover } from "../../facts.ts";
import type { LockRules } from "../rules.ts";
import { etcdChanges, redisChanges } from "./ledger.ts";
import { keyLossOf, type ServerRisks } from "./limits.ts";
import { expiringLockAmong, hasOutlasted } from "./measure.ts";
import { keyMistakes } from "./mistakes.ts";
import { etcdRenewals, redisRenewals, type RenewalsAmong, triesToRenew } from "./renewal.ts";

interface Server extends ServerRisks {
  /** The types of the events that `changesIn` reads. */
  readonly events: ReadonlySet<string>;
  readonly changesIn: typeof redisChanges;
  readonly renewalsAmong: RenewalsAmong;
}

const rulesOn = (server: Server): LockRules => ({
  hasTtl: true,
  needsHolder: true,
  lockAmong: expiringLockAmong,
  renews: (lab, run, work) => triesToRenew(server.renewalsAmong, lab, run, work),
  hasOutlasted,
  isForLedger: ({ event }) => server.events.has(event.type),
  ledgerOf: (lab, events, sent) => ({ changes: isHolderShown(lab.source) ? server.changesIn(lab, events, sent) : [] }),
  mistakesOf: keyMistakes,
  lossOf: (run, section, at) => keyLossOf(server, run, section, at),
  mayHaveForgotten: server.mayHaveForgotten,
});

export const REDIS_KEY_RULES = rulesOn({
  events: new Set(["redis-command", "redis-key", "redis-key-gone", "redis-started"]),
  changesIn: redisChanges,
  renewalsAmong: redisRenewals,
  mayHaveForgotten: hadFailover,
  usesWallClock: true,
});

export const ETCD_KEY_RULES = rulesOn({
  events: new Set(["etcd-proposed", "etcd-applied", "etcd-restored"]),
  changesIn: etcdChanges,
  renewalsAmong: etcdRenewals,
  mayHaveForgotten: () => false,
  usesWallClock: false,
});
