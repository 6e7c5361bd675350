/**
 * By what a run was made. A link carries both numbers, and golden runs are kept by them.
 */

/** Raised whenever the same seed, config and commands may give another run than before. */
export const ENGINE_VERSION = 9;
/** Runs of this engine and later ones replay exactly: processes keep the older rules, and select them with `predates`. */
export const OLDEST_EXACT_ENGINE = 8;
/** Of the hash (`trace/hash.ts`): raised whenever the same run may have another one, as when a new event is put on record. */
export const HASH_RECIPE = 2;

export function replaysExactly(engine: number): boolean {
  return engine >= OLDEST_EXACT_ENGINE && engine <= ENGINE_VERSION;
}
