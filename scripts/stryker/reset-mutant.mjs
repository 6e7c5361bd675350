/** The thread outlives a run, so the previous mutant would still be active while the next run loads its modules. */
import { inject } from "vitest";

if (inject(/** @type {never} */ ("mutantActivation")) !== "static")
  Reflect.get(globalThis, "__stryker__").activeMutant = undefined;
