import { expect, it } from "vitest";
import type { Coordinator } from "../../../engine/index.ts";
import { type Connect, EngineFailure } from "./engine.ts";
import { computeOn } from "./loader.ts";

function engines(failingStarts: number) {
  const counts = { started: 0, disposed: 0 };
  const start: Connect = async (name) => {
    counts.started += 1;
    if (counts.started <= failingStarts) throw new Error("offline");
    const dispose = () => void (counts.disposed += 1);
    return { name, coordinator: {} as Coordinator, inPageBecause: null, lastError: () => null, dispose };
  };
  return { counts, compute: computeOn(start) };
}

it("tries again after a failed start, and then keeps the engine", async () => {
  const { counts, compute } = engines(1);
  await expect(compute(async () => 1)).rejects.toThrow("offline");
  expect([await compute(async () => 2), await compute(async () => 3), counts.started]).toEqual([2, 3, 2]);
});

it("replaces an engine that stopped answering, but not one whose task failed", async () => {
  const { counts, compute } = engines(0);
  await expect(compute(() => Promise.reject(new Error("bad input")))).rejects.toThrow("bad input");
  await expect(compute(() => Promise.reject(new EngineFailure("no answer")))).rejects.toThrow("no answer");
  await compute(async () => null);
  expect(counts).toEqual({ started: 2, disposed: 1 });
});
