/** Measures simulation speed (virtual time per real time) for five members and a client in one thread. */
import { present } from "../../base/assert.ts";
import { MS, SECOND } from "../../base/units.ts";
import { build, simulatorConfig } from "../../scenario/build.ts";
import { DEFAULT_CONFIG } from "../../scenario/config.ts";
import { Run } from "../../scenario/run.ts";
import type { Command } from "../../sim/command.ts";
import { InlineHost } from "../../sim/host.ts";
import { Simulator } from "../../sim/simulator.ts";
import { clientIds } from "../../systems/contract/cluster.ts";
import type { TimingProfile } from "../../systems/contract/config.ts";
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";

interface Setting {
  readonly timing: TimingProfile;
  readonly writesPerS: number;
  /** Log entries that are written before the measurement starts. */
  readonly entries: number;
  /** Whether to record as the page does: trace, hash, invariant checks, view state, checkpoints and frame deltas. */
  readonly recorded: boolean;
}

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
const BURST = 50;
const FRAME_MS = 1_000 / 60;

export async function measureSimulation({ timing, writesPerS, entries, recorded }: Setting): Promise<Measurement> {
  const sim = recorded ? recordedSimulator(timing) : bareSimulator(timing);
  await sim.runTo(5 * SECOND);
  for (let written = 0; written < entries; written += BURST) {
    for (let i = 0; i < BURST; i += 1) sim.write(`fill ${written + i}`);
    // The client writes sequentially, so each burst needs time to complete.
    await sim.runTo(sim.now() + BURST * 150 * MS);
  }
  let writes = 0;
  const step = writesPerS === 0 ? 100 * MS : SECOND / writesPerS;
  const slice = async (): Promise<{ readonly rate: number; readonly events: number }> => {
    const [spent, from, n] = [stopwatch(), sim.now(), sim.events()];
    while (spent() < SLICE_MS) {
      for (let i = 0; i < 100; i += 1) {
        if (writesPerS > 0) sim.write(`value ${(writes += 1)}`);
        await sim.runTo(sim.now() + step);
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

function bareSimulator(timing: TimingProfile): CountedSimulation {
  const config = { ...DEFAULT_CONFIG, timing };
  const sim = new Simulator(simulatorConfig({ seed: SEED, config }), null);
  const host = new InlineHost(build);
  const client = present(clientIds(config)[0], "a client");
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

function recordedSimulator(timing: TimingProfile): CountedSimulation {
  const config = { ...DEFAULT_CONFIG, timing };
  const run = new Run({ seed: SEED, config });
  const client = present(clientIds(config)[0], "a client");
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
