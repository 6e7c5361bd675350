/** The worker bundle of the home page and of the sandboxes on etcd. The build leaves only etcd and its locks in the registry; see `workers.mjs`. */
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import { runProgram } from "./run-program.ts";

runProgram(ALL_SYSTEMS, {});
