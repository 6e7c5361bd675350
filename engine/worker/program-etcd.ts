/**
 * The worker bundle of the home page and of the sandboxes on etcd. The build leaves only etcd and its locks in the
 * registry, and bundles this file twice: with the console, and without it. See `workers.ts`.
 */
import { ALL_SYSTEMS } from "../run/systems.ts";
import { runProgram } from "./run-program.ts";

runProgram(ALL_SYSTEMS, {});
