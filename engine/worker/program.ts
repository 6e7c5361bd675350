/** The Raft sandbox's worker bundle: only Raft and the register. */
import { runProgram } from "./run-program.ts";
import { createChartApi } from "./chart-api.ts";
import { REGISTER_ONLY } from "../run/registry.ts";

runProgram(REGISTER_ONLY, createChartApi(REGISTER_ONLY));
