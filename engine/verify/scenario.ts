/** A scenario is plain JSON: a config and a seed, the faults to inject, and the properties to check. */
import type { Micros } from "../base/units.ts";
import type { InvariantName } from "../invariants/violation.ts";
import type { OutcomeExpectation } from "../labs/expectation.ts";
import type { Anomaly } from "../run/cases/case.ts";
import type { ProcessId } from "../bus/command.ts";
import type { Predicate } from "./predicate.ts";
import type { Schedule } from "./simulation.ts";
import type { Temporal } from "./temporal.ts";

export interface Scenario extends Schedule {
  /** On the scenario's clock. */
  readonly endsAt: Micros;
  readonly properties: readonly Property[];
}

/** Default interval: the whole scenario. */
export type TemporalProperty = Temporal<Predicate> & { readonly from?: Micros; readonly until?: Micros };

export type LockProperty =
  /** No two clients believe that they hold the same lock. */
  | { readonly is: "exclusion" }
  /** No write is a lost update. `staleOnly` ignores writers that the servers never granted the lock. */
  | { readonly is: "lost-update"; readonly staleOnly?: boolean }
  /** No client proceeds while another is ahead of it in the servers' queue. */
  | { readonly is: "fairness" }
  /** Each owner's fencing token is greater than that of every earlier owner. */
  | { readonly is: "token-order" }
  /** A lock is not deleted while its owner is using it. */
  | { readonly is: "safe-release" };

export type Property = (
  | TemporalProperty
  | LockProperty
  /** The Raft invariants that apply to the system, or only one of them. */
  | { readonly is: "invariants"; readonly only?: InvariantName }
  /** The etcd workload's history is linearizable, and its serializable reads and watches are consistent with it. */
  | { readonly is: "history" }
  /** After `from`, the cluster has a leader, answers requests and catches up. The run ends once it has. */
  | { readonly is: "recovery"; readonly from: Micros; readonly within: Micros }
  /** Once all faults have healed, no running client waits for the lock longer than `within`. */
  | { readonly is: "progress"; readonly within: Micros }
  | { readonly is: "no-exception" }
  /** The shared counter contains each acknowledged increment exactly once. */
  | { readonly is: "count" }
  /** These two come from story data. */
  | { readonly is: "outcome"; readonly expectation: OutcomeExpectation }
  | { readonly is: "no-anomaly"; readonly anomaly: Anomaly }
) & {
  /** `violated` fails if the property holds, and `either` only reports. Default: it must not be violated. */
  readonly expect?: "violated" | "either";
};

export interface PropertyViolation {
  /** The property's name, or that of the invariant within it. */
  readonly rule: string;
  /** Simulation time. */
  readonly at: Micros;
  readonly event?: number;
  readonly process?: ProcessId | null;
  readonly figures?: Readonly<Record<string, unknown>>;
}

export interface PropertyVerdict {
  readonly property: Property;
  /** `undecided`: the run cannot show it either way, for example because its faults never healed. */
  readonly status: "holds" | "violated" | "undecided";
  readonly violation: PropertyViolation | null;
}

export function isUnexpected({ property: { expect }, status }: PropertyVerdict): boolean {
  return expect !== "either" && (status === "violated") !== (expect === "violated");
}
