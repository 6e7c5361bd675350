/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { PUBLISHED } from "./published.ts";
import { RETRY } from "./retry.ts";
import { WATCH } from "./watch.ts";

export const PROGRAMS = [PUBLISHED, RETRY, WATCH].map(anyProgram);
