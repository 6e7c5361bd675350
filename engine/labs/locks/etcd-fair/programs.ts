import { anyProgram } from "../../program.ts";
import { GUARDED } from "./guarded.ts";
import { HERD } from "./herd.ts";
import { MENDED } from "./mended.ts";
import { noting } from "./noting.ts";
import { PUBLISHED } from "./published.ts";

export const PROGRAMS = [PUBLISHED, MENDED, GUARDED, HERD, noting(PUBLISHED), noting(MENDED)].map(anyProgram);
