import { ENGINE_VERSION } from "../../scenario/version.ts";
import { describeGoldenRuns } from "./testing.ts";

describeGoldenRuns(ENGINE_VERSION);
