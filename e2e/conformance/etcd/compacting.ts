/**
 * Computes the other valid results of HashKV while a compaction is in progress.
 *
 * etcd answers a non-`physical` compaction before it removes anything, and commits the removal with the backend's next
 * batch, up to 100 ms later. HashKV skips the revisions that will be removed, but only if some key remains (3.4,
 * mvcc/kvstore.go, HashByRev). So when every key is deleted, the hash depends on whether the compaction has finished,
 * which a real-time recording cannot control.
 *
 * The simulated store compacts at once, so this class computes the exact hash from before the compaction. Any other
 * hash is still a difference.
 */
import { toArray } from "../../../engine/systems/etcd/core/api/bytes.ts";
import type { SnapshotResponse } from "../../../engine/systems/etcd/core/api/messages.ts";
import { hashOf } from "../../../engine/systems/etcd/core/mvcc/hash.ts";
import type { MvccChange } from "../../../engine/systems/etcd/core/mvcc/history.ts";
import { EtcdState } from "../../../engine/systems/etcd/core/state.ts";
import type { EtcdCluster } from "./cluster.ts";

export class CompactionTracker {
  readonly #cluster: EtcdCluster;
  /** The store's contents before each compaction that may still be in progress, oldest first. */
  #before: (readonly MvccChange[])[] = [];

  constructor(cluster: EtcdCluster) {
    this.#cluster = cluster;
  }

  /**
   * Call this before requesting a compaction.
   *
   * @returns a function to call if the request succeeds
   */
  begin(isPhysical: boolean): () => void {
    if (isPhysical) return () => this.finishAll();
    const before = this.#readStore();
    return () => {
      this.#before = [...this.#before, before];
    };
  }

  /** Marks all compactions as finished: after a physical compaction, which waits for the others, or a long pause. */
  finishAll(): void {
    this.#before = [];
  }

  /** The other hashes that HashKV may return for a revision while compactions are in progress. */
  hashes(revision: number): readonly number[] {
    if (this.#before.length === 0) return [];
    const found: number[] = [];
    const stored = new Map<string, MvccChange>();
    // Assume that the last compaction is unfinished, then the last two, and so on.
    for (const part of [this.#readStore(), ...this.#before.toReversed()]) {
      for (const change of part) stored.set(`${change.main}_${change.sub}`, change);
      const changes = [...stored.values()].toSorted((a, b) => a.main - b.main || a.sub - b.sub);
      if (areAllKeysDeleted(changes, revision)) found.push(hashOf(changes, revision, -1));
    }
    return found.slice(1);
  }

  /** Reads the store through a snapshot. Empty if the snapshot request is refused. */
  #readStore(): readonly MvccChange[] {
    const stream = this.#cluster.open("Maintenance/Snapshot");
    this.#cluster.send(stream, {});
    this.#cluster.until(() => stream.ended);
    const parts = stream.got as SnapshotResponse[];
    this.#cluster.close(stream);
    if (parts.length === 0) return [];
    const state = new EtcdState({ release: "3.4.23", minLeaseTtl: 1, quotaBytes: -1, members: [] });
    state.restore(toArray(parts.map(({ blob }) => blob).join("")));
    return state.mvcc.changesFrom(0);
  }
}

function areAllKeysDeleted(changes: readonly MvccChange[], revision: number): boolean {
  const newest = new Map<string, MvccChange>();
  for (const change of changes) if (change.main <= revision) newest.set(change.kv.key, change);
  return newest.size > 0 && [...newest.values()].every(({ tombstone }) => tombstone);
}
