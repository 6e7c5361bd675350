import { expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import { etcdClientConfig } from "./core/client/config.ts";
import { Workload, workloadClient, type WorkloadConfig } from "./core/client/workload.ts";
import { simulatorConfig } from "../../run/build.ts";
import { DEFAULT_CONFIG } from "../../run/config.ts";
import { InlineHost } from "../../bus/host.ts";
import { Simulator, type SimulatorConfig } from "../../bus/simulator.ts";
import { TraceHash } from "../../trace/hash.ts";
import { FakeEtcd, FakeStore, NO_BUGS } from "../../../e2e/fixtures/fake-etcd.ts";

const END = 6 * SECOND;

const config = ((): SimulatorConfig => {
  const sim = simulatorConfig({ seed: 11, config: { ...DEFAULT_CONFIG, members: 1, clients: 3 } });
  const [member] = sim.processes;
  const workload: WorkloadConfig = {
    client: workloadClient(etcdClientConfig(member === undefined ? [] : [member.id]), 1 * SECOND),
    keys: 3,
    thinkMax: 20_000,
    watches: 2,
  };
  const processes = sim.processes.map((spec) => (spec.kind === "client" ? { ...spec, config: workload } : spec));
  return { ...sim, processes };
})();

function hostOf(): InlineHost {
  const store = new FakeStore();
  return new InlineHost((spec, env) =>
    spec.kind === "client" ? new Workload(spec.config as WorkloadConfig, env) : new FakeEtcd(NO_BUGS, store, env),
  );
}

it("a client restored from a checkpoint behaves like one that never stopped", () => {
  const hash = new TraceHash();
  let answers = 0;
  const sim = new Simulator(config, (event) => {
    hash.add(event);
    if (event.event.type === "operation-answered") answers += 1;
  });
  const host = hostOf();
  sim.runInline(host, END / 2);
  const middle = {
    sim: sim.state(),
    hash: hash.state(),
    processes: sim.living().map(({ id }) => structuredClone(host.get(id).checkpoint())),
  };
  sim.runInline(host, END);

  const laterHash = new TraceHash(middle.hash);
  const later = new Simulator(config, (event) => laterHash.add(event), middle.sim);
  const laterHost = hostOf();
  later.living().forEach((spec, i) => laterHost.restore(spec, middle.processes[i], later.outOf(spec.id)));
  later.runInline(laterHost, END);

  expect(answers).toBeGreaterThan(100);
  expect(later.n).toBe(sim.n);
  expect(laterHash.digits()).toBe(hash.digits());
});
