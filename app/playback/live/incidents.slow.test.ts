import * as v from "valibot";
import { expect, it } from "vitest";
import { DECLARED, labRunConfig, withProgram } from "../../../engine/api/lock-labs.ts";
import { clustersFor } from "../../../engine/incidents/clusters.ts";
import { INCIDENT_IDS } from "../../../engine/incidents/incident.ts";
import { costOfStaged, stageIncident } from "../../../engine/incidents/stage.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { ConfigSchema } from "../../shared/link/schema.ts";
import { canDescribe } from "../../views/live/describe/can-describe.ts";
import { storyNamed } from "./stories.ts";

const HOME = storyNamed("lock-queue")!.spec;
const configOf = (program: (typeof DECLARED)[number]) => labRunConfig(withProgram(HOME.config.lab!, program));

it("a link can hold every incident beside every program on etcd", () => {
  const configs = DECLARED.map(configOf)
    .filter(canDescribe)
    .flatMap((base) => INCIDENT_IDS.flatMap((id) => clustersFor(id, base)));
  expect(configs.length).toBeGreaterThan(100);
  for (const config of configs) expect(v.parse(ConfigSchema, config)).toEqual(config);
});

it.each([
  ["etcd-fair-mended", ["lost", "kept"]],
  ["etcd-mutex-3.5", ["kept", "kept"]],
  ["etcd-election-published", [undefined, undefined]],
])("in a replacement beside %s, the lock is %j without and with the cure", (id, fates) => {
  const spec = { ...HOME, config: configOf(DECLARED.find((program) => program.id === id)!) };
  const { runs } = stageIncident(ALL_SYSTEMS, "replacement", spec);
  expect(runs.map((run) => costOfStaged(ALL_SYSTEMS, spec, run).lock?.is)).toEqual(fates);
});
