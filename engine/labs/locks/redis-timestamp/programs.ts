import { anyProgram } from "../../program.ts";
import { IF_LIVE } from "./if-live.ts";
import { MENDED } from "./mended.ts";
import { OBSERVER } from "./observer.ts";
import { PUBLISHED } from "./published.ts";

export const PROGRAMS = [anyProgram(PUBLISHED), anyProgram(MENDED), anyProgram(IF_LIVE), anyProgram(OBSERVER)];
