/** Tracks how much of the append-only file has been fsynced, for WAITAOF. */

/** A position in the AOF: the number of writes before it, and the replication offset at that point. */
export interface AofPosition {
  readonly writes: number;
  readonly offset: number;
}

export interface Durability {
  readonly writes: number;
  /** The fsyncs in progress, each with the position that it covers. */
  readonly syncing: readonly (AofPosition & { readonly token: number })[];
  readonly synced: AofPosition;
}

export const NOTHING_WRITTEN: Durability = { writes: 0, syncing: [], synced: { writes: 0, offset: 0 } };

export function afterWrite(old: Durability): Durability {
  return { ...old, writes: old.writes + 1 };
}

/** Marks all writes as unsynced until the next fsync, because the AOF does not hold the current dataset. */
export function afterLoss({ writes }: Durability): Durability {
  return { writes, syncing: [], synced: { writes: -1, offset: -1 } };
}

export function afterSyncBegan(old: Durability, token: number, offset: number): Durability {
  return { ...old, syncing: [...old.syncing, { token, writes: old.writes, offset }] };
}

export function afterSyncEnded(old: Durability, token: number): Durability {
  const synced = old.syncing.find((one) => one.token === token) ?? old.synced;
  return { ...old, synced, syncing: old.syncing.filter((one) => one.token > token) };
}

/**
 * The stream also carries commands that are never written to the AOF, such as pings. So once all writes are synced, the
 * whole offset counts.
 */
export function syncedOffset({ writes, synced }: Durability, offset: number): number {
  return synced.writes === writes ? offset : synced.offset;
}
