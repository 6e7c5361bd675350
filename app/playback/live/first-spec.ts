import { DEFAULT_CONFIG, type RunSpec } from "../../../engine/index.ts";

/** The default run. Its seed is fixed, so that every new visitor sees a run that is known to be a good example. */
export const FIRST_SPEC: RunSpec = { seed: 7, config: DEFAULT_CONFIG };
