/**
 * The worker bundle of a lesson's page, which records runs and never runs one live. The build bundles this file once for
 * each system, and leaves only that system in the registry. See `lesson-engines.ts`.
 */
import { expose } from "comlink";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { createExtendedApi } from "./extended-api.ts";

expose(createExtendedApi(ALL_SYSTEMS));
