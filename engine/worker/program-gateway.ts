/** The worker program of the gateway's page. It can open a socket, so the published site never includes it. */
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import { createCharting } from "./charting.ts";
import { createGatewayCoordinator } from "./gateway-coordinator.ts";
import { createReteller } from "./importer.ts";
import { runProgram } from "./run-program.ts";

runProgram(SYSTEMS_KIT, { ...createReteller(SYSTEMS_KIT), ...createCharting() }, createGatewayCoordinator);
