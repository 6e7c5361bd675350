import program from "virtual:worker-program-gateway";
import type { Coordinator } from "../../../engine/index.ts";
import { connectProgram } from "../../playback/engine/connect-program.ts";
import type { Connect } from "../../playback/engine/engine.ts";

/** Starts an engine whose coordinator can accept external clients. */
export const connectGateway: Connect = (name) => connectProgram(name, program, loadInPage);

async function loadInPage(): Promise<Coordinator> {
  const { inPageCoordinator } = await import("../../../engine/worker/in-page-systems.ts");
  const { createGatewayCoordinator } = await import("../../../engine/worker/gateway-coordinator.ts");
  return inPageCoordinator(createGatewayCoordinator);
}
