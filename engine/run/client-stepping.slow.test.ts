import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { SECOND } from "../base/units.ts";
import type { LabSystem } from "../labs/config.ts";
import { A, B, C, labOf, who } from "../labs/cases/parts.ts";
import { mainThreadOf, moveKey } from "../labs/threads.ts";
import type { ProcessId } from "../bus/command.ts";
import { debug } from "./client-stepping.ts";
import type { DebugRequest } from "./debug-request.ts";
import { labRunConfig } from "./labs.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

async function restarted(system: LabSystem = "etcd-fair", variant = "mended") {
  const lab = labOf(system, variant, [who(0), who(1), who(2)]);
  const run = new Run({ seed: 5, config: labRunConfig(lab) }, [], undefined, ALL_SYSTEMS);
  const ask = (request: DebugRequest) => debug(run, request, () => run.plan([]));
  const client = (id: ProcessId) => present(run.labSteps?.lab.client(id), id);
  const step = async (id: ProcessId) => (await ask({ do: "step", client: id, withinLine: [] })).outcome;
  /** Steps a client until it holds the lock or cannot continue. */
  const acquire = async (id: ProcessId): Promise<string> => {
    const outcome = await step(id);
    return outcome === "done" && !client(id).believes ? await acquire(id) : outcome;
  };
  await run.advance(lab.warmUp + 3 * SECOND);
  await ask({ do: "restart" });
  return { run, ask, client, step, acquire };
}

describe("stepping lock clients", () => {
  it.each([
    ["etcd-fair", "mended"],
    ["etcd-mutex", "service"],
    ["zookeeper", "mended"],
    ["redisson", "watchdog"],
    ["pg-advisory", "published"],
  ] as const)("lets C get the lock first with %s %s, and runs everyone to wake A", async (system, variant) => {
    const { run, client, step, acquire } = await restarted(system, variant);
    expect(await acquire(C)).toBe("done");
    expect([A, B].map((id) => mainThreadOf(client(id))?.previous)).toEqual([null, null]);
    expect(await acquire(A)).toBe("blocked");
    expect(client(C).believes).toBe(true);
    expect(await step(A)).toBe("done");
    expect(client(C).believes).toBe(false);

    const replayed = new Run(run.spec, run.commands, undefined, ALL_SYSTEMS);
    replayed.replay(run.position.n, run.position.at);
    expect(replayed.hash).toBe(run.hash);
  });

  it("reports a client that nothing will wake, and leaves the clock alone", async () => {
    const { run, step, acquire } = await restarted("pg-advisory", "published");
    await acquire(C);
    await acquire(A);
    run.command({ type: "pause", process: C });
    const { at } = run.position;
    expect(await step(A)).toBe("stuck");
    expect(run.position.at).toBe(at);
  });

  it("keeps a held client's lease alive, and releases only the clients that stepping held", async () => {
    const { run, ask, client, acquire } = await restarted();
    run.command({ type: "hold-back", client: B, on: true });
    await run.advance(run.position.at);
    await ask({ do: "release" });
    expect(client(B).held).toBe(true);
    await acquire(C);
    await run.advance(run.position.at + 40 * SECOND);
    expect(run.labSteps?.lab.holder?.client).toBe(C);
    await ask({ do: "release" });
    expect([A, B, C].map((id) => client(id).held)).toEqual([false, false, false]);
  });

  it("does not release anyone while it replays a step", async () => {
    const { run, ask, acquire } = await restarted();
    await acquire(C);
    const { commands, branches } = run;
    run.seek(run.position.at - 1);
    await ask({ do: "release" });
    expect(run.commands).toBe(commands);
    expect(run.branches).toBe(branches);
  });

  it("returns to the position before a step", async () => {
    const { run, ask } = await restarted();
    const { hash } = run;
    const { from } = await ask({ do: "step", client: A, withinLine: [] });
    expect(run.hash).not.toBe(hash);
    await ask({ do: "return", to: from });
    expect(run.hash).toBe(hash);
  });

  it("breaks at a move, and not at another move to the same step", async () => {
    const { run, client } = await restarted();
    run.breakpoints = new Set([moveKey("etcd-fair-mended", { previous: "unwatch", step: "read" })]);
    await run.advance(60 * SECOND);
    expect(run.breakpointHit?.client).toBe(B);
    expect(client(A).believes).toBe(false);
  });
});
