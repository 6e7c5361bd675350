/** The worker bundle with all systems. The page loads it when a run needs more than the register. */
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import { createCharting } from "./charting.ts";
import { createImporter } from "./importer.ts";
import { runProgram } from "./run-program.ts";

runProgram(ALL_SYSTEMS, { ...createImporter(ALL_SYSTEMS), ...createCharting() });
