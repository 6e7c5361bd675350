/** The engine and hash versions. Links store both, and golden runs are keyed by them. */

/** Increment whenever the same seed, config and commands may produce a different run. */
export const ENGINE_VERSION = 14;
/** Runs of this engine and later ones replay exactly: processes keep the older rules, and select them with `predates`. */
export const OLDEST_EXACT_ENGINE = 8;
/** Increment whenever the same run may get a different hash (`trace/hash.ts`), as when a trace event is added. */
export const HASH_RECIPE = 2;

export function replaysExactly(engine: number): boolean {
  return engine >= OLDEST_EXACT_ENGINE && engine <= ENGINE_VERSION;
}
