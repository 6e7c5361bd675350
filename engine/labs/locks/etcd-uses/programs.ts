/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { FOLLOWER } from "./follower.ts";
import { PUBLISHER } from "./publisher.ts";
import { FIXED, PUBLISHED } from "./service.ts";

export const PROGRAMS = [anyProgram(PUBLISHED), anyProgram(FIXED), anyProgram(FOLLOWER), anyProgram(PUBLISHER)];
