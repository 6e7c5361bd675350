import { describe, expect, it } from "vitest";
import { rngFor } from "../base/rng.ts";
import { MS, SECOND } from "../base/units.ts";
import { EffectList, type ProcessInput } from "../bus/process.ts";
import type { LabEvent } from "./events.ts";
import { LabClient, type LabClientConfig } from "./lab-client.ts";
import { LAB_REGISTRY } from "./processes.ts";
import { type AnyProgram, type LockParams, NEW_LOCALS, type StepAction } from "./program.ts";
import { A, labOf, who } from "./cases/parts.ts";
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

describe("a client that starts at 100 ms, with a program that opens two watches, closes watch 1 and sleeps for 200 ms", () => {
  const step = (to: string | null, act: AnyProgram["steps"][string]["act"], set = {}) => ({
    act,
    then: () => ({ to, set }),
  });
  const watch = (): StepAction<object> => ({ do: "watch", request: {} });
  const program: AnyProgram = {
    id: "sleeper",
    threads: { main: "first" },
    gaveUp: "sleep",
    begin: () => NEW_LOCALS,
    variables: () => ({}),
    steps: {
      first: step("second", watch, { identity: "key" }),
      second: step("close", watch),
      close: step("sleep", () => ({ do: "unwatch", watch: 1 })),
      sleep: step(null, (_, { mono }) => ({ do: "sleep", until: mono + 200 * MS })),
    },
  };

  /** Wakes the client whenever it asks, for 1.2 s. @returns what happened, with the times in milliseconds */
  function logOf(params: Partial<LockParams>, boot = { at: 0, incarnation: 1 }): string[] {
    const lab = labOf("etcd-fair", "mended", [who(0)], { limit: null, ...params });
    const config = { params: lab.params, startAt: 100 * MS, stepTime: 0 } as LabClientConfig;
    const log: string[] = [];
    let now = boot.at;
    let wakeAt: number | null = null;
    let watches = 0;
    const note = (text: string) => log.push(`${now / MS} ${text}`);
    const driver = {
      on: () => [],
      take: () => [],
      timers: () => [],
      watch: () => ++watches,
      unwatch: (id: number) => note(`unwatch ${id}`),
    };
    const out = {
      emit: (event: LabEvent) => {
        if (event.type === "lock-identity") note(`identity ${event.identity}`);
        if (event.type === "program-failed") note(event.error);
      },
      wake: (at: number | null) => {
        wakeAt = at;
      },
    };
    const client = new LabClient(config, program, driver as never, { id: A, rng: rngFor(1, A), out } as never);
    for (let wakes = 0; wakes < 20 && now <= 1_200 * MS; wakes++) {
      const stamp = { mono: now, awake: now, wall: now };
      client.step((wakes === 0 ? { type: "boot", ...boot } : { type: "wake" }) as ProcessInput, stamp);
      client.flush(stamp);
      now = wakeAt ?? Number.POSITIVE_INFINITY;
    }
    return log;
  }

  it("runs it once by default, and leaves the other watch open", () => {
    expect(logOf({})).toEqual(["100 identity key", "100 unwatch 1"]);
  });

  it.each([null, 400 * MS])("with `again` and the limit %s, cleans up and starts afresh after 500 ms", (limit) => {
    expect(logOf({ again: true, limit })).toEqual([
      "100 identity key",
      "100 unwatch 1",
      "300 unwatch 2",
      "800 identity null",
      "800 identity key",
      "800 unwatch 1",
      "1000 unwatch 3",
      "1000 unwatch 4",
    ]);
  });

  it.each([
    [50, 100],
    [700, 700],
  ])("restarted at %i ms, starts at %i ms", (restart, start) => {
    expect(logOf({}, { at: restart * MS, incarnation: 2 })[0]).toBe(`${start} identity key`);
  });
});
