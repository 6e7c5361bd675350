/** What the search must know about one kind of user's lock: a key that expires, or a lock that a session holds. */
import type { Micros } from "../../../../base/units.ts";
import type { LabConfig } from "../../../../labs/config.ts";
import type { LabSource, Untested } from "../../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../../run/registry.ts";
import type { TraceEvent } from "../../../../bus/events.ts";
import type { Hold } from "../../../../trace/lab-view.ts";
import type { LimitKind, Mistake } from "../../lab-types.ts";
import type { Ledger, Run, Sent } from "../facts.ts";
import type { OwnRun } from "../runs.ts";

export interface FoundLock extends Pick<LabSource, "holder" | "isIgnored"> {
  /** The lab whose oracle follows the lock. */
  readonly keyed: LabConfig;
  readonly ttl?: Micros | undefined;
}

export interface LockRules {
  /** Without a TTL, a silent holder can block the others for ever, and the lab's `ttl` only scales the faults. */
  readonly hasTtl: boolean;
  /** Most mistakes can be found only if the servers show who holds the lock. */
  readonly needsHolder: boolean;
  /** A probe holds the lock for this long, because something other than a TTL may end it meanwhile. */
  readonly longHold?: Micros;

  // ── measuring ──

  /** @param runs the runs of two clients, each without a rival */
  readonly lockAmong: (
    registry: SystemRegistry,
    blank: LabConfig,
    candidates: readonly LabConfig[],
    runs: readonly OwnRun[],
  ) => FoundLock | Untested;
  /** Whether a lone client tries to keep its lock during `work` that lasts for several TTLs. */
  readonly renews: (lab: LabConfig, run: OwnRun, work: Micros) => boolean;
  /** Whether a lone client's exception is explained by its lock having expired. */
  readonly hasOutlasted?: (lab: LabConfig, run: OwnRun) => boolean;

  // ── the ledger ──

  /** The events that `ledgerOf` needs, beside the clients' steps and requests. */
  readonly isForLedger: (traced: TraceEvent) => boolean;
  readonly ledgerOf: (
    lab: LabConfig,
    events: readonly TraceEvent[],
    sent: Sent,
  ) => Pick<Ledger, "changes"> | Pick<Ledger, "sessions">;

  // ── mistakes and limits ──

  readonly mistakesOf: (run: Run) => Mistake[];
  /** A limit under which no program can work, so that nothing in the run counts as a mistake. */
  readonly excuseOf?: (run: Run) => LimitKind | undefined;
  /** Why the section had no lock at this time. Null if it had one, and undefined if no limit explains it. */
  readonly lossOf: (run: Run, section: Hold, at: Micros) => LimitKind | null | undefined;
  /** The limit that explains why a client made no progress, if there is one. */
  readonly stallOf?: (run: Run, at: Micros) => LimitKind | undefined;
  /** Whether the servers may have lost a write by this time, and with it a lock or a fencing token. */
  readonly mayHaveForgotten: (run: Run, to: Micros) => boolean;
}
