/** The worker bundle of embeds, talks and standalone files. It is `program-site.ts` without the fault search. */
import { ALL_SYSTEMS } from "../run/systems.ts";
import { createCharting } from "./charting.ts";
import { createExtendedApi } from "./extended-api.ts";
import { GUEST_API } from "./guest-api.ts";
import { runProgram } from "./run-program.ts";

runProgram(ALL_SYSTEMS, { ...createExtendedApi(ALL_SYSTEMS), ...createCharting(), ...GUEST_API });
