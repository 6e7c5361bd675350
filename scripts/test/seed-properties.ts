/** Gives every property test a fixed seed, so that a commit always passes or always fails. `PROPERTY_SEED` picks another. */
import * as fc from "fast-check";

fc.configureGlobal({ seed: Number(process.env["PROPERTY_SEED"] ?? 1) });
