import { describe, expect, it } from "vitest";
import { assert } from "../base/assert.ts";
import { MS, SECOND } from "../base/units.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { accountIn } from "../systems/all/account.ts";
import { lostSitesAt } from "../trace/account.ts";
import { faultsAt } from "../trace/faults.ts";
import { DEFAULT_CONFIG, type RunConfig } from "./config.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";
import { Simulator } from "../bus/simulator.ts";
import { InlineHost } from "../bus/host.ts";

const [N1, N2, N3] = ["n1", "n2", "n3"] as [ProcessId, ProcessId, ProcessId];

const CONFIG: RunConfig = {
  ...DEFAULT_CONFIG,
  system: "etcd",
  timing: "etcd",
  preVote: true,
  clients: 2,
  etcd: { writer: true },
  network: { ...DEFAULT_CONFIG.network, latencyMin: 2 * MS, latencyMax: 2 * MS },
  topology: {
    names: ["a1", "a2", "b1", "b2", "c"],
    sites: [
      { name: "A", members: 2, latencies: [] },
      { name: "B", members: 2, latencies: [70 * MS] },
      { name: "C", members: 1, latencies: [30 * MS, 40 * MS] },
    ],
  },
};

/** A number is a time in seconds to run to. */
function traceOf(...steps: (Command | number)[]): TraceEvent[] {
  const trace: TraceEvent[] = [];
  const sim = new Simulator(ALL_SYSTEMS.sim({ seed: 1, config: CONFIG }), (event) => trace.push({ ...event }));
  const host = new InlineHost(ALL_SYSTEMS.build);
  for (const step of steps)
    if (typeof step === "number") sim.runInline(host, step * SECOND);
    else assert(sim.command(step, host) === null, step.type);
  return trace;
}

async function runOf(...steps: (Command | number)[]): Promise<Run> {
  const run = new Run({ seed: 1, config: CONFIG }, [], undefined, ALL_SYSTEMS);
  for (const step of steps)
    if (typeof step === "number") while (run.position.at < step * SECOND) await run.advance(step * SECOND);
    else assert(run.command(step) === null, step.type);
  return run;
}

const sentIn = (trace: TraceEvent[], since = 0) =>
  trace.flatMap(({ process, at, event }) =>
    event.type === "sent" && at >= since * SECOND ? { ...event, from: process!, at } : [],
  );

function leastLatencies(trace: TraceEvent[], since = 0): Record<string, number> {
  const least: Record<string, number> = {};
  for (const { from, to, at, arrivesAt } of sentIn(trace, since))
    least[`${from}>${to}`] = Math.min(least[`${from}>${to}`] ?? Infinity, (arrivesAt! - at) / MS);
  return least;
}

describe("latency", () => {
  it("is that of the two sites, for members and lettered clients, and the network's for the writer", () => {
    const trace = traceOf(5, { type: "transfer", to: N1 }, 6, { type: "transfer", to: N3 }, 8);
    expect(leastLatencies(trace)).toMatchObject({
      "n1>n2": 2,
      "n1>n3": 70,
      "n3>n1": 70,
      "n1>n5": 30,
      "n3>n5": 40,
      "writer>n1": 2,
      "writer>n5": 2,
      "c1>n1": 2,
      "c2>n2": 70,
    });
  });

  it("is no fault, and a repair restores it", async () => {
    const link = { from: N1, to: N3 };
    const slow = { ...CONFIG.network, latencyMin: 50 * MS, latencyMax: 50 * MS };
    const steps = [4, { type: "link", link, quality: slow }, { type: "network", quality: CONFIG.network }, 5] as const;
    expect(accountIn((await runOf(...steps)).keyframe()).account.cost.slowLinks).toEqual([]);
    expect(leastLatencies(traceOf(...steps, { type: "transfer", to: N1 }, 9), 5)["n1>n3"]).toBe(70);
  });
});

describe("a lost site", () => {
  const [LOSE, RESTORE] = [
    { type: "lose-site", site: 0 },
    { type: "restore-site", site: 0 },
  ] as const;

  it("takes its clients with it, and sends nothing, not even a reset", () => {
    const trace = traceOf(5, LOSE, 12);
    expect(trace.filter(({ event }) => event.type === "crashed").map(({ process }) => process)).toEqual([
      "n1",
      "n2",
      "c1",
    ]);
    const sent = sentIn(trace, 5.000_001);
    expect(sent.some(({ to, segment }) => to === N1 && segment !== null)).toBe(true);
    expect(
      sentIn(trace.slice(trace.findIndex(({ event }) => event.type === "command"))).filter(({ from }) =>
        ["n1", "n2", "c1"].includes(from),
      ),
    ).toEqual([]);
  });

  it("resets its old connections when it is back, so that the writer reaches it again", () => {
    const toWriter = sentIn(traceOf(5, LOSE, 12, RESTORE, 18), 12).filter(
      ({ from, to }) => from === N1 && to === "writer",
    );
    expect([...new Set(toWriter.map(({ segment }) => segment?.part))]).toEqual(["reset", "accept", "data"]);
  });

  it("is one fault and the election's cause, until one of its members runs again", async () => {
    const run = await runOf(5, { type: "transfer", to: N1 }, 6, LOSE, 10, { type: "restart", process: N2 }, 11);
    const { account } = accountIn(run.keyframe());
    expect(faultsAt(account, 9 * SECOND, account.servers)).toEqual([{ is: "site", site: "A" }]);
    expect(account.cost.causes.at(-1)?.obstacles).toMatchObject([{ kind: "crash", site: "A" }]);
    expect(faultsAt(account, 11 * SECOND, account.servers)).toEqual([{ is: "down", who: [N1] }]);
  });

  it("is not made of its members' own crashes", async () => {
    const crashes = [N1, N2].map((process): Command => ({ type: "crash", process }));
    const run = await runOf(5, { type: "transfer", to: N1 }, 6, ...crashes, 10);
    const { account } = accountIn(run.keyframe());
    expect(lostSitesAt(account, 9 * SECOND)).toEqual([]);
    expect(account.cost.causes.flatMap(({ obstacles }) => obstacles.flatMap(({ site }) => site ?? []))).toEqual([]);
    expect(run.command(LOSE)).toEqual({ rule: "site-down", site: "A" });
    expect(run.command({ type: "restore-site", site: 1 })).toEqual({ rule: "site-running", site: "B" });
    expect(run.command({ type: "lose-site", site: 3 })).toMatchObject({ rule: "invalid", field: "site" });
  });

  it("stays silent across a checkpoint", async () => {
    const run = await runOf(5, LOSE, 40);
    const { hash } = run;
    run.seek(25 * SECOND);
    run.seek(40 * SECOND);
    expect(run.hash).toEqual(hash);
  });
});
