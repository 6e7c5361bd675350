import { expect, it } from "vitest";
import { bytesOf } from "../../e2e/fixtures/gateway/client.ts";
import { SPEC } from "../../e2e/fixtures/gateway/test-session.ts";
import { showDisks } from "../run/disks.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { MS } from "../base/units.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import { Simulation } from "../verify/simulation.ts";

const [KEYS, VALUE_BYTES] = [4, 70_000];
const STORE_BYTES = KEYS * VALUE_BYTES;
const MEMBERS = ["n1", "n2", "n3"] as ProcessId[];
const CLIENT = "p1" as ProcessId;

function run(simulation: Simulation, command: Command): void {
  expect(simulation.command(command)).toBeNull();
  simulation.runUntil(simulation.now + 200 * MS);
}

function withLargeValues(): Simulation {
  const simulation = new Simulation(ALL_SYSTEMS, { spec: SPEC, faults: [] });
  simulation.runUntil(3_000 * MS);
  const to = "n1" as ProcessId;
  run(simulation, { type: "outside", client: CLIENT, input: { do: "open", connection: 1, to, name: "A" } });
  for (let call = 1; call <= KEYS; call += 1) {
    const bytes = bytesOf("KV/Put", { key: `k${call}`, value: String(call).repeat(VALUE_BYTES) });
    const input = { do: "call", connection: 1, call, method: "KV/Put", token: null, hasLeader: false, bytes } as const;
    run(simulation, { type: "outside", client: CLIENT, input });
  }
  return simulation;
}

/** The total size of all files, and of the distinct array buffers behind them. Strings belong to the stores. */
function diskBytes({ sim }: Simulation): { files: number; allocated: number } {
  const files = sim.disks().flatMap(({ disk }) => disk.files.map(([, file]) => file));
  const parts = files.flatMap(({ buffer }) => [buffer.inline, ...buffer.splices.map(({ chunk }) => chunk)]);
  const buffers = new Set(parts.flatMap((part) => (typeof part === "string" ? [] : [part.buffer])));
  return {
    files: files.reduce((sum, { length }) => sum + length, 0),
    allocated: [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0),
  };
}

it("the members' write-ahead logs share one copy of each large entry", () => {
  const { files, allocated } = diskBytes(withLargeValues());
  expect(files).toBeGreaterThan(3 * STORE_BYTES);
  expect(allocated).toBeLessThan(1.1 * STORE_BYTES);
});

it("snapshots copy no large value, and a member restarts from one", () => {
  const simulation = withLargeValues();
  for (const process of MEMBERS) run(simulation, { type: "snapshot", process });
  const { files, allocated } = diskBytes(simulation);
  expect(files).toBeGreaterThan(3 * STORE_BYTES);
  expect(allocated).toBeLessThan(0.1 * STORE_BYTES);

  const shown = showDisks(simulation.sim).flatMap((disk) => disk.files);
  expect(shown.filter(({ kind }) => kind === "snapshot").map(({ badBytes }) => badBytes)).toEqual([0, 0, 0]);
  for (const process of MEMBERS) run(simulation, { type: "crash", process });
  for (const process of MEMBERS) run(simulation, { type: "restart", process });
  simulation.runUntil(simulation.now + 3_000 * MS);
  expect(simulation.state.leader).not.toBeNull();
});
