/** The site's worker bundle with all systems. The page loads it when a run needs more than the register. */
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import { createCharting } from "./charting.ts";
import { createExtendedApi } from "./extended-api.ts";
import { runProgram } from "./run-program.ts";
import { createSearching } from "./searching.ts";

runProgram(ALL_SYSTEMS, { ...createExtendedApi(ALL_SYSTEMS), ...createCharting(), ...createSearching(ALL_SYSTEMS) });
