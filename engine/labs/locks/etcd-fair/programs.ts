/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { GUARDED } from "./guarded.ts";
import { HERD } from "./herd.ts";
import { FIXED } from "./mended.ts";
import { withProgressInKey } from "./noting.ts";
import { PUBLISHED } from "./published.ts";

export const PROGRAMS = [PUBLISHED, FIXED, GUARDED, HERD, withProgressInKey(PUBLISHED), withProgressInKey(FIXED)].map(
  anyProgram,
);
