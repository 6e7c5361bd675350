/** V8 flags for the short-lived processes of the build and the tests, which keep every core busy. */

/**
 * The V8 of Node 20 has no mid-tier compiler, and by default spends a third of such a process's CPU time optimising
 * functions that soon stop running. Later versions do not know the flag, and refuse to start with it.
 */
const OPTIMISE_LATER = process.versions.v8.startsWith("11.3.") ? ["--interrupt-budget=800000"] : [];

/** Simulations allocate many short-lived objects, hence the large semi-space. No core is free to help the collector. */
export const V8_FLAGS = [
  "--min-semi-space-size=16",
  "--single-threaded-gc",
  "--max-semi-space-size=64",
  ...OPTIMISE_LATER,
];
