import { DEFAULT_CONFIG, type RunSpec } from "../../../engine/index.ts";

/** The run of a page that names no seed: always the same one, so that what a first visitor sees is known to be good. */
export const FIRST_SPEC: RunSpec = { seed: 7, config: DEFAULT_CONFIG };
