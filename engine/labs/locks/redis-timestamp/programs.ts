/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { IF_LIVE } from "./if-live.ts";
import { FIXED } from "./mended.ts";
import { OBSERVER } from "./observer.ts";
import { PUBLISHED } from "./published.ts";

export const PROGRAMS = [anyProgram(PUBLISHED), anyProgram(FIXED), anyProgram(IF_LIVE), anyProgram(OBSERVER)];
