import { expect, it } from "vitest";
import { rngFor } from "../base/rng.ts";
import { SECOND } from "../base/units.ts";
import { EffectList } from "../sim/process.ts";
import { LabClient, type LabClientConfig } from "./lab-client.ts";
import { LAB_REGISTRY } from "./processes.ts";
import { A, labOf, who } from "./stories/parts.ts";
import { driverOf, programNamed } from "./systems.ts";

it("a program that throws while it gives up fails, and does not abort the simulation", () => {
  const lab = labOf("etcd-fair", "mended", [who(0)], { limit: SECOND });
  const config = LAB_REGISTRY.sim(lab, 1).processes.find(({ id }) => id === A)?.config as LabClientConfig;
  const sound = programNamed(config.program);
  const program: typeof sound = {
    ...sound,
    variables(locals) {
      if (locals.state === "gave-up") throw new Error("no such field");
      return sound.variables(locals);
    },
  };
  const out = new EffectList();
  const env = { id: A, rng: rngFor(1, A), out };
  const client = new LabClient(config, program, driverOf(config.program, config.servers, config.params.ttl, env), env);
  for (const at of [config.startAt, config.startAt + SECOND]) {
    const stamp = { mono: at, awake: at, wall: at };
    client.step({ type: "wake" }, stamp);
    client.flush(stamp);
  }
  expect(out.take()).toContainEqual(["emit", expect.objectContaining({ type: "program-failed" })]);
});
