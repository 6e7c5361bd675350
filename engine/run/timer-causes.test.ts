/** The cause of a wake-up is the event that set the timer. */
import { describe, expect, it } from "vitest";
import { MS, type Micros, SECOND } from "../base/units.ts";
import { labOf, who } from "../labs/cases/parts.ts";
import type { TraceEvent } from "../bus/events.ts";
import { InlineHost } from "../bus/host.ts";
import { Simulator } from "../bus/simulator.ts";
import { DEFAULT_CONFIG, type RunConfig } from "./config.ts";
import { labRunConfig } from "./labs.ts";
import { ALL_SYSTEMS } from "./systems.ts";

type Traced = TraceEvent<{ readonly type: string }>;

function traceOf(config: RunConfig, until: Micros): Traced[] {
  const trace: Traced[] = [];
  const sim = new Simulator(ALL_SYSTEMS.sim({ seed: 7, config }), (traced) => trace.push({ ...traced }));
  sim.runInline(new InlineHost(ALL_SYSTEMS.build), until);
  return trace;
}

/** Each wake, with the event that it names. */
function wakes(trace: readonly Traced[]) {
  return trace.filter(({ event }) => event.type === "woke").map((woke) => ({ woke, set: trace[woke.cause - 1] }));
}

const WORK = 7_777 * MS;
const PARAMS = { ttl: 9 * SECOND, work: WORK, writes: [], beatFirst: SECOND, beatEvery: SECOND };
const LABS = (["etcd-fair", "zookeeper", "redis-token"] as const).map(
  (system) => [system, labRunConfig(labOf(system, "published", [who(0)], PARAMS))] as const,
);

describe("a timer wake-up", () => {
  it.each([["raft", DEFAULT_CONFIG], ["etcd", { ...DEFAULT_CONFIG, system: "etcd" }], ...LABS] as const)(
    "%s: is caused by an earlier event of its own process",
    (_, config) => {
      const all = wakes(traceOf(config, 8 * SECOND));
      expect(all.length).toBeGreaterThan(5);
      expect(all.filter(({ woke, set }) => set?.process !== woke.process || set.id >= woke.id)).toEqual([]);
    },
  );

  it("for the first election is caused by its member's boot", () => {
    expect(wakes(traceOf(DEFAULT_CONFIG, SECOND))[0]?.set?.event.type).toBe("booted");
  });

  it.each(LABS)("%s: at the end of the work is caused by its start, despite shorter timers in between", (_, config) => {
    const own = wakes(traceOf(config, 20 * SECOND)).filter(({ woke }) => woke.process === "c1");
    const longest = Math.max(...own.map(({ woke, set }) => woke.at - (set?.at ?? 0)));
    expect(longest / SECOND).toBeCloseTo(WORK / SECOND);
  });
});
