/** Playbacks that run in Node, on an engine in the same thread. */
import type { Coordinator } from "../../engine/index.ts";
import { inPageCoordinator } from "../../engine/worker/in-page-systems.ts";
import type { Compute } from "./playback.ts";

const engine = inPageCoordinator() as Required<Coordinator>;

export const computeInPage: Compute = (task) => task(engine);
