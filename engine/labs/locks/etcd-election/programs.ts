import { anyProgram } from "../../program.ts";
import { MENDED, PUBLISHED } from "./candidate.ts";
import { OBSERVER } from "./observer.ts";

export const PROGRAMS = [anyProgram(PUBLISHED), anyProgram(MENDED), anyProgram(OBSERVER)];
