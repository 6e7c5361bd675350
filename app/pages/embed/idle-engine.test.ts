import { expect, it } from "vitest";
import { SECOND } from "../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { createCoordinator } from "../../../engine/worker/coordinator.ts";
import { storyNamed } from "../../playback/live/stories.ts";
import { IdleEngine } from "./idle-engine.ts";

it("starts with the system of its first run, and keeps that run when a call needs another system", async () => {
  const started: unknown[] = [];
  const { coordinator } = new IdleEngine(async (systems) => {
    started.push(systems);
    return {
      name: "systems",
      coordinator: createCoordinator(ALL_SYSTEMS, null),
      lastError: () => null,
      dispose() {},
      inPageBecause: null,
    };
  });
  await coordinator.open("run", storyNamed("redis-lock")!.spec, [], null);
  const { hash } = await coordinator.advance("run", SECOND, Infinity);
  await coordinator.commandsOf(storyNamed("redis-lock")!);
  expect(started).toEqual([["redis"]]);

  await coordinator.commandsOf(storyNamed("fair-lock")!);
  expect(started).toEqual([["redis"], ["redis", "etcd"]]);
  expect((await coordinator.recording("run")).hash).toBe(hash);
});
