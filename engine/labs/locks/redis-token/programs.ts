/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { COUNTED } from "./counted.ts";
import { PUBLISHED } from "./published.ts";

export const PROGRAMS = [PUBLISHED, COUNTED].map(anyProgram);
