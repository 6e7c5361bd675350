/**
 * The first page's worker bundle: only Raft and the register. Comlink is imported first, so that it lands next to the
 * page's own copy and compresses to almost nothing.
 */
import { runProgram } from "./run-program.ts";
import { createChartApi } from "./chart-api.ts";
import { REGISTER_ONLY } from "../scenario/registry.ts";

runProgram(REGISTER_ONLY, createChartApi(REGISTER_ONLY));
