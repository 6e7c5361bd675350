/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { FIXED, PUBLISHED } from "./candidate.ts";
import { OBSERVER } from "./observer.ts";

export const PROGRAMS = [anyProgram(PUBLISHED), anyProgram(FIXED), anyProgram(OBSERVER)];
