/** The program of workers that run any system; the page fetches it when a run asks for more than the register. */
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import { createCharting } from "./charting.ts";
import { createImporter } from "./importer.ts";
import { runProgram } from "./run-program.ts";

runProgram(ALL_SYSTEMS, { ...createImporter(ALL_SYSTEMS), ...createCharting() });
