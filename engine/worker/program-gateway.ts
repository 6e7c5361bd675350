/** The worker entry point of the gateway's page. It can open a socket, so the published site never includes it. */
import { ALL_SYSTEMS } from "../run/systems.ts";
import { createCharting } from "./charting.ts";
import { createGatewayCoordinator } from "./gateway-coordinator.ts";
import { createExtendedApi } from "./extended-api.ts";
import { GUEST_API } from "./guest-api.ts";
import { runProgram } from "./run-program.ts";

runProgram(
  ALL_SYSTEMS,
  { ...createExtendedApi(ALL_SYSTEMS), ...createCharting(), ...GUEST_API },
  createGatewayCoordinator,
);
