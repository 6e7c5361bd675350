import { anyProgram } from "../../program.ts";
import { FOLLOWER } from "./follower.ts";
import { PUBLISHER } from "./publisher.ts";
import { MENDED, PUBLISHED } from "./service.ts";

export const PROGRAMS = [anyProgram(PUBLISHED), anyProgram(MENDED), anyProgram(FOLLOWER), anyProgram(PUBLISHER)];
