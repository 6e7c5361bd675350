import { ENGINE_VERSION } from "../../engine/run/version.ts";
import { describeGoldenRuns } from "./testing.ts";

describeGoldenRuns(ENGINE_VERSION);
