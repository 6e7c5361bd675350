/** Sends recorded requests to a simulated three-node control plane, rotating through its nodes. */
import { SECOND } from "../../../engine/base/units.ts";
import { clusterOf, serverIds } from "../../../engine/labs/config.ts";
import { A, labOf } from "../../../engine/labs/cases/parts.ts";
import { LAB_REGISTRY, serverSpecs } from "../../../engine/labs/processes.ts";
import { labRunConfig } from "../../../engine/run/labs.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { Env, Process, ProcessFactory } from "../../../engine/bus/process.ts";
import { simulatorConfigOf } from "../../../engine/systems/contract/cluster.ts";
import type { ApiFrame, ApiRequest, ApiResponse } from "../../../engine/systems/kubernetes/core/api.ts";
import { Simulation } from "../../../engine/verify/simulation.ts";
import { Placeholders } from "./recording.ts";

const LAB = labOf("kube-lease", "published", []);

export function simulatedResponses(requests: readonly ApiRequest[]): readonly ApiResponse[] {
  const responses: ApiResponse[] = [];
  const sim = simulatorConfigOf(1, clusterOf(LAB), [
    ...serverSpecs(LAB),
    { id: A, kind: "client", present: true, config: null },
  ]);
  const build: ProcessFactory = (spec, env) =>
    spec.id === A ? requestClient(requests, responses, env) : LAB_REGISTRY.build(spec, env);
  const spec = { seed: 1, config: labRunConfig(LAB) };
  const simulation = new Simulation({ ...ALL_SYSTEMS, build, sim: () => sim }, { spec, faults: [] });
  simulation.runUntil(LAB.warmUp + requests.length * SECOND, () => responses.length === requests.length);
  return responses;
}

function requestClient(requests: readonly ApiRequest[], responses: ApiResponse[], { out }: Env): Process {
  const names = new Placeholders();
  const servers = serverIds(LAB);
  return {
    step(input) {
      if (input.type === "boot") {
        for (const [i, server] of servers.entries()) out.open(`${A}/${i}`, server);
        out.wake(LAB.warmUp);
      }
      if (input.type === "received")
        responses.push(names.normalise((input.data as { response: ApiResponse }).response));
      else if (input.type !== "wake") return;
      const stream = responses.length;
      const request = requests[stream];
      if (request !== undefined)
        out.transmit(`${A}/${stream % servers.length}`, {
          type: "http-request",
          stream,
          request: names.expand(request),
        } satisfies ApiFrame);
    },
    flush() {},
    checkpoint: () => null,
    restore() {},
  };
}
