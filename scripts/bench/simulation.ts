/** Measures simulation speed (virtual time per real time) for five members and a client in one thread. */
import { present } from "../../engine/base/assert.ts";
import { MS, SECOND } from "../../engine/base/units.ts";
import { build, simulatorConfig } from "../../engine/run/build.ts";
import { DEFAULT_CONFIG } from "../../engine/run/config.ts";
import { Run } from "../../engine/run/run.ts";
import type { Command } from "../../engine/bus/command.ts";
import { InlineHost } from "../../engine/bus/host.ts";
import { Simulator } from "../../engine/bus/simulator.ts";
import { clientIds } from "../../engine/systems/contract/cluster.ts";
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";

/** A running simulation with an event counter. */
interface CountedSimulation {
  readonly runTo: (at: number) => Promise<void> | void;
  readonly now: () => number;
  readonly events: () => number;
  readonly write: (value: string) => void;
}

const SEED = 7;
const SLICES = 9;
const SLICE_MS = 400;
const FRAME_MS = 1_000 / 60;
const CONFIG = { ...DEFAULT_CONFIG, timing: "etcd" } as const;
const WRITE_INTERVAL = 100 * MS;

export const measureBareWrites = (): Promise<Measurement> => measureWrites(bareSimulator());
/** Records as the page does: trace, hash, invariant checks, view state, checkpoints and frame deltas. */
export const measureRecordedWrites = (): Promise<Measurement> => measureWrites(recordedSimulator());

async function measureWrites(sim: CountedSimulation): Promise<Measurement> {
  await sim.runTo(5 * SECOND);
  let writes = 0;
  const slice = async (): Promise<{ readonly rate: number; readonly events: number }> => {
    const [spent, from, n] = [stopwatch(), sim.now(), sim.events()];
    while (spent() < SLICE_MS) {
      for (let i = 0; i < 100; i += 1) {
        sim.write(`value ${(writes += 1)}`);
        await sim.runTo(sim.now() + WRITE_INTERVAL);
      }
    }
    const ms = spent();
    const simulated = (sim.now() - from) / SECOND;
    return { rate: simulated / (ms / 1_000), events: (sim.events() - n) / simulated };
  };
  await slice();
  await slice();
  const slices = [];
  for (let i = 0; i < SLICES; i += 1) slices.push(await slice());
  const rates = slices.map(({ rate }) => rate);
  const events = Math.round(median(slices.map((one) => one.events)));
  return { value: median(rates), note: `${events} events per simulated second; ${spread(rates)}` };
}

function bareSimulator(): CountedSimulation {
  const sim = new Simulator(simulatorConfig({ seed: SEED, config: CONFIG }), null);
  const host = new InlineHost(build);
  const client = present(clientIds(CONFIG)[0], "a client");
  return {
    runTo: (at) => sim.runInline(host, at),
    now: () => sim.now,
    events: () => sim.n,
    write: (value) => {
      const refusal = sim.command({ type: "write", client, member: null, value }, host);
      if (refusal !== null) throw new Error(refusal.rule);
    },
  };
}

function recordedSimulator(): CountedSimulation {
  const run = new Run({ seed: SEED, config: CONFIG });
  const client = present(clientIds(CONFIG)[0], "a client");
  let drawnAt = performance.now();
  return {
    runTo: async (at) => {
      await run.advance(at);
      const now = performance.now();
      if (now - drawnAt < FRAME_MS) return;
      run.delta();
      drawnAt = now;
    },
    now: () => run.position.at,
    events: () => run.position.n,
    write: (value) => {
      const command: Command = { type: "write", client, member: null, value };
      const refusal = run.command(command);
      if (refusal !== null) throw new Error(refusal.rule);
    },
  };
}
