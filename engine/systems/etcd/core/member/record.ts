/** Emits a member's trace events about its store: applied entries, restored snapshots and changed metrics. */
import { requestKey } from "../../../../replica/envelope.ts";
import type { AppliedEntry } from "../../../../replica/service.ts";
import type * as m from "../api/messages.ts";
import type { EtcdEvent } from "../events.ts";
import type { ApplyResult } from "../state.ts";
import { isFailure, type MemberCore } from "./core.ts";

export type StoreMetrics = Extract<EtcdEvent, { readonly type: "etcd-figures" }>;

export function emitApplied(
  { emit, state }: MemberCore,
  request: m.InternalRaftRequest,
  { entry, origin }: AppliedEntry,
  outcome: ApplyResult,
): void {
  if (emit === null) return;
  const { leaseGrant, leaseRevoke, compaction } = request;
  const failed = isFailure(outcome.response);
  const granted =
    leaseGrant !== null && !failed
      ? { lease: leaseGrant.id, ttl: (outcome.response as m.LeaseGrantResponse).ttl }
      : null;
  emit({
    type: "etcd-applied",
    key: origin === null ? "" : requestKey(origin),
    index: entry.index,
    revision: state.mvcc.revision,
    changes: outcome.changes,
    granted,
    ended: leaseRevoke !== null && !failed ? leaseRevoke.id : null,
    compacted: compaction !== null && !failed ? compaction.revision : null,
  });
}

export function emitRestored({ emit, state }: MemberCore): void {
  if (emit === null) return;
  const { mvcc, lessor } = state;
  emit({
    type: "etcd-restored",
    revision: mvcc.revision,
    compactRevision: mvcc.compactRevision,
    changes: mvcc.changesFrom(0),
    leases: lessor.ids().map((lease) => ({ lease, ttl: lessor.grantedTtl(lease) ?? 0 })),
  });
}

/** @returns the metrics last emitted */
export function emitMetrics(
  core: MemberCore,
  watchers: number,
  isServing: boolean,
  before: StoreMetrics | null,
): StoreMetrics | null {
  if (core.emit === null) return before;
  const { mvcc, alarms } = core.state;
  const metrics: StoreMetrics = {
    type: "etcd-figures",
    revision: mvcc.revision,
    compactRevision: mvcc.compactRevision,
    keys: mvcc.keyCount,
    dbSize: mvcc.size.total,
    dbSizeInUse: mvcc.size.inUse,
    alarms: alarms.map(({ alarm }) => alarm),
    watchers,
    isLearner: core.isLearner,
    ...(!isServing && { isStarting: true }),
  };
  if (before !== null && isSame(metrics, before)) return before;
  core.emit(metrics);
  return metrics;
}

function isSame(a: StoreMetrics, b: StoreMetrics): boolean {
  return (
    a.revision === b.revision &&
    a.compactRevision === b.compactRevision &&
    a.keys === b.keys &&
    a.dbSize === b.dbSize &&
    a.dbSizeInUse === b.dbSizeInUse &&
    a.watchers === b.watchers &&
    a.isLearner === b.isLearner &&
    a.isStarting === b.isStarting &&
    a.alarms.join() === b.alarms.join()
  );
}
