/** V8 flags for the short-lived processes of the build and the tests, which keep every core busy. */

/** Simulations allocate many short-lived objects, hence the large semi-space. No core is free to help the collector. */
export const V8_FLAGS = ["--min-semi-space-size=16", "--single-threaded-gc", "--max-semi-space-size=64"];
