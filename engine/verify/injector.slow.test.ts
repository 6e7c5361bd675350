import { describe, expect, it } from "vitest";
import { rngFor } from "../base/rng.ts";
import { type Micros, MS, SECOND } from "../base/units.ts";
import { readFaults } from "../gateway/faults/file.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../run/config.ts";
import { REGISTER_ONLY } from "../run/registry.ts";
import { Run } from "../run/run.ts";
import { type LinkQuality, linkKey, type ProcessId } from "../bus/command.ts";
import { pick } from "../bus/commands/random-fault.ts";
import type { TraceEvent } from "../bus/events.ts";
import { TraceHash } from "../trace/hash.ts";
import { Simulation } from "./simulation.ts";

const SPEC: RunSpec = { seed: 3, config: { ...DEFAULT_CONFIG, members: 3, clients: 0, timing: "etcd" } };
const ORIGIN = 4 * SECOND;
const MEMBERS = ["n1", "n2", "n3"] as ProcessId[];

/** A Raft cluster under fault lines, with its network and disks as the trace shows them. */
class Cluster {
  readonly cuts = new Set<string>();
  readonly links = new Map<string, LinkQuality>();
  readonly fsync = new Map<ProcessId | null, Micros>();
  readonly hash = new TraceHash();
  readonly simulation: Simulation;

  constructor(...lines: string[]) {
    const faults = readFaults(lines.join("\n"), SPEC.config);
    this.simulation = new Simulation(
      REGISTER_ONLY,
      { spec: SPEC, startsAt: ORIGIN, faults },
      { listener: (one) => this.#add(one) },
    );
  }

  at(seconds: number): this {
    this.simulation.runUntil(ORIGIN + Math.round(seconds * SECOND));
    return this;
  }

  get log(): string[] {
    return this.simulation.injector.events.map(
      ({ at, phase, targets }) => `${(at - ORIGIN) / SECOND} ${phase} ${targets.join()}`,
    );
  }

  get statuses(): string {
    return this.simulation.state.members.map(({ status }) => status).join(" ");
  }

  isCut(from: string, to: string): boolean {
    return this.cuts.has(linkKey({ from: from as ProcessId, to: to as ProcessId }));
  }

  link(from: string, to: string): LinkQuality {
    return this.links.get(linkKey({ from: from as ProcessId, to: to as ProcessId })) ?? SPEC.config.network;
  }

  #add(traced: TraceEvent): void {
    const { process, event } = traced;
    this.hash.add(traced);
    if (event.type === "cut") for (const link of event.links) this.cuts.add(linkKey(link));
    if (event.type === "mended") for (const link of event.links) this.cuts.delete(linkKey(link));
    if (event.type === "link") this.links.set(linkKey(event.link), event.quality);
    if (event.type === "disk") this.fsync.set(process, event.quality.fsyncMax);
    if (event.type === "network")
      for (const from of MEMBERS) for (const to of MEMBERS) this.links.set(linkKey({ from, to }), event.quality);
  }
}

describe("overlapping faults", () => {
  it("a link stays cut while any fault cuts it", () => {
    const cluster = new Cluster("at 0s, isolate n1 for 10s", "at 1s, isolate n2 for 1s");
    expect([cluster.at(3).isCut("n1", "n2"), cluster.isCut("n2", "n3")]).toEqual([true, false]);
    expect(cluster.at(10).cuts.size).toBe(0);
  });

  it("heal ends every cut, and the healed fault's timer does not end a later one", () => {
    const cluster = new Cluster(
      "at 0s, isolate n1 for 3s",
      "at 0s, isolate n2",
      "at 1s, heal",
      "at 2s, isolate n1 for 5s",
    );
    expect(cluster.at(1).cuts.size).toBe(0);
    expect([cluster.at(4).isCut("n1", "n2"), cluster.at(7).cuts.size]).toEqual([true, 0]);
  });

  it("message loss and a slow link apply together, and each outlasts the other", () => {
    const cluster = new Cluster(
      "at 0s, delay n1 by 200ms for 2s",
      "at 1s, drop 10% of messages for 3s",
      "at 3s, delay n1 by 300ms",
    );
    expect(cluster.at(1.5).link("n1", "n2")).toMatchObject({ latencyMax: 200 * MS, lossPerMillion: 100_000 });
    expect(cluster.at(2.5).link("n1", "n2")).toEqual({ ...SPEC.config.network, lossPerMillion: 100_000 });
    expect(cluster.at(4.5).link("n2", "n1")).toMatchObject({ latencyMax: 300 * MS, lossPerMillion: 0 });
  });

  it("a crash inside a pause leaves the member paused", () => {
    const cluster = new Cluster("at 0s, pause n1 for 5s", "at 1s, crash n1 for 1s");
    expect([1.5, 3, 5].map((time) => cluster.at(time).statuses.split(" ")[0])).toEqual(["down", "paused", "running"]);
  });

  it("a fault that a repair ends early is logged as ended then", () => {
    const cluster = new Cluster(
      "at 0s, isolate n1 for 5s",
      "at 1s, heal",
      "at 2s, pause n2 for 5s",
      "at 3s, restart n2",
    );
    expect(cluster.at(8).log).toEqual(["0 start n1", "1 start ", "1 end n1", "2 start n2", "3 start n2", "3 end n2"]);
  });

  it("a crash during a slow fsync leaves a record that replays", () => {
    const cluster = new Cluster(
      "slow the disk of every member to 10s",
      "restart the leader",
      "at 3s, crash every member",
      "at 20s, restart n1",
    );
    const { commands, sim } = cluster.at(21).simulation;
    const run = new Run(SPEC, commands);
    run.replay(sim.n, sim.now);
    expect(run.hash).toBe(cluster.hash.digits());
  });

  it("repeating a permanent fault is not an injection", () => {
    expect(new Cluster("every 1s, crash n1", "every 1s, isolate n2").at(4).log).toEqual(["1 start n1", "1 start n2"]);
  });

  it.each(Array.from({ length: Number(process.env["INJECTOR_SEEDS"] ?? 12) }, (_, i) => i))(
    "the state is the sum of the active faults, and replays: seed %i",
    (seed) => {
      const rng = rngFor(seed, "overlap");
      const KINDS = [
        "crash #",
        "pause #",
        "isolate #",
        "delay # by @ms",
        "slow the disk of # to @ms",
        "drop @% of messages",
      ];
      const faults = Array.from({ length: 14 }, () => ({
        kind: pick(rng, KINDS),
        member: pick(rng, MEMBERS),
        size: rng.between(30, 90),
      })).map((one) => ({
        ...one,
        line: `at ${rng.below(6)}s, ${one.kind.replace("#", one.member).replace("@", String(one.size))} for ${rng.between(1, 4)}s`,
      }));
      const cluster = new Cluster(...faults.map(({ line }) => line));
      const { injector, commands, sim } = cluster.simulation;
      for (let time = 0.5; time < 16; time += 1) {
        cluster.at(time);
        const active = faults.filter((_, i) => {
          const start = injector.events.find(({ fault, phase }) => fault === injector.faults[i] && phase === "start");
          return start !== undefined && sim.now < start.at + (start.fault.duration ?? 0);
        });
        const worst = (kind: string, ...members: ProcessId[]): number =>
          Math.max(
            0,
            ...active.flatMap((one) => (one.kind.startsWith(kind) && members.includes(one.member) ? [one.size] : [])),
          );
        const status = (id: ProcessId): string =>
          worst("crash", id) > 0 ? "down" : worst("pause", id) > 0 ? "paused" : "running";
        expect(cluster.statuses).toBe(MEMBERS.map(status).join(" "));
        for (const [i, from] of MEMBERS.entries()) {
          const to = MEMBERS[(i + 1) % 3] as ProcessId;
          expect(cluster.isCut(from, to)).toBe(worst("isolate", from, to) > 0);
          expect(cluster.link(from, to).latencyMax).toBe(
            worst("delay", from, to) * MS || SPEC.config.network.latencyMax,
          );
          expect(cluster.link(to, from).lossPerMillion).toBe(worst("drop", ...MEMBERS) * 10_000);
          const usual = SPEC.config.disk.fsyncMax;
          expect(cluster.fsync.get(from) ?? usual).toBe(worst("slow", from) * MS || usual);
        }
      }
      expect([injector.untriggered, injector.healedAt === null]).toEqual([[], false]);
      const run = new Run(SPEC, commands);
      run.replay(sim.n, sim.now);
      expect(run.hash).toBe(cluster.hash.digits());
    },
  );
});

describe("triggers", () => {
  it("`later` fires once for each injection, even while an earlier one is pending", () => {
    const cluster = new Cluster("every 1s, delay n1 by 20ms for 10ms", "2500ms later, delay n2 by 20ms for 10ms");
    expect(cluster.at(6).log.filter((line) => line.endsWith("start n2"))).toEqual([
      "3.5 start n2",
      "4.5 start n2",
      "5.5 start n2",
    ]);
  });

  it("a condition must hold without interruption for its time", () => {
    const cluster = new Cluster(
      "at 0s, pause n1 for 1s",
      "at 2s, pause n1 for 3s",
      "when n1 is paused for 2500ms, crash n2",
    );
    expect(cluster.at(6).log).toContain("4.5 start n2");
  });

  it("`when` fires once, and `whenever` each time its condition becomes true", () => {
    const cluster = new Cluster(
      "every 2s, pause n1 for 1s",
      "when n1 is paused, delay n2 by 9ms",
      "whenever n1 is paused, delay n3 by 9ms for 1ms",
    );
    expect(cluster.at(5).log.filter((line) => /start n[23]/.test(line))).toEqual([
      "2 start n2",
      "2 start n3",
      "4 start n3",
    ]);
  });

  it("a condition that holds at the start fires at the start, and not during the warm-up", () => {
    expect(new Cluster("when there is a leader, crash n1").at(1).log).toEqual(["0 start n1"]);
  });

  it("a fault waits for its target, and hits a new leader at the instant of its election", () => {
    const cluster = new Cluster("at 0s, pause the leader for 100s", "at 0s, crash the leader").at(10);
    const [first, second] = cluster.simulation.injector.events;
    expect(second?.at).toBeGreaterThan(ORIGIN + 500 * MS);
    expect([second?.targets[0] === first?.targets[0], second?.targets]).toEqual([
      false,
      [cluster.simulation.state.lastElected],
    ]);
  });

  it("faults that trigger each other do not stop the clock", () => {
    const cluster = new Cluster("whenever n1 is running, pause n1", "whenever n1 is paused, resume n1");
    expect(cluster.at(0.05).log.length).toBeGreaterThan(50);
  });
});

describe("repairs", () => {
  it.each([
    ["crash the leader", "restart the leader"],
    ["pause the leader", "resume the leader"],
    ["crash a follower", "restart a follower"],
    ["pause the followers", "resume the followers"],
  ])("%j is undone by %j, whoever leads by then", (fault, repair) => {
    const cluster = new Cluster(fault, `5s later, ${repair}`).at(5.1);
    const [first, second] = cluster.simulation.injector.events;
    expect([second?.targets, cluster.statuses]).toEqual([first?.targets, "running running running"]);
  });

  it("restarting a running member crashes it first", () => {
    const { commands } = new Cluster("restart the leader").at(1).simulation;
    expect(commands.map(({ command }) => command.type)).toEqual(["crash", "restart"]);
  });

  it("a group keeps its own links when it is partitioned from the other members", () => {
    const cluster = new Cluster("partition n1 and n2 from the other members").at(0);
    expect([cluster.isCut("n1", "n2"), cluster.isCut("n3", "n1"), cluster.isCut("n2", "n3")]).toEqual([
      false,
      true,
      true,
    ]);
  });
});
