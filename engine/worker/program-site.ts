/** The site's worker bundle with all systems. The page loads it when a run needs more than the register. */
import { ALL_SYSTEMS } from "../run/systems.ts";
import { createCharting } from "./charting.ts";
import { createExtendedApi } from "./extended-api.ts";
import { GUEST_API } from "./guest-api.ts";
import { runProgram } from "./run-program.ts";
import { createSearching } from "./searching.ts";

runProgram(ALL_SYSTEMS, {
  ...createExtendedApi(ALL_SYSTEMS),
  ...createCharting(),
  ...GUEST_API,
  ...createSearching(ALL_SYSTEMS),
});
