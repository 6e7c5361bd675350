import { expect, it, onTestFinished, vi } from "vitest";
import { SECOND } from "../base/units.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../run/config.ts";
import { REGISTER_ONLY } from "../run/registry.ts";
import { Run } from "../run/run.ts";
import type { ProcessId } from "../bus/command.ts";
import { createCoordinator } from "./coordinator.ts";
import { WorkerHost } from "./worker-host.ts";

const SPEC: RunSpec = { seed: 5, config: DEFAULT_CONFIG };

/** The moment of a link, and a coordinator that has opened it with no time to replay it. */
async function onItsWay() {
  const run = new Run(SPEC);
  await run.advance(SECOND / 5);
  const { n, at } = run.position;
  const coordinator = createCoordinator(REGISTER_ONLY, null);
  const opened = await coordinator.open("w", SPEC, [], { n, at }, 0);
  return { coordinator, opened, hash: run.hash, goal: { n, at } };
}

it("a link loads within the page's time budget per call, up to its position and hash", async () => {
  const { coordinator, opened, hash, goal } = await onItsWay();
  expect(opened).toMatchObject({ goal, delta: { whole: true, n: 0 } });
  expect(await coordinator.load("w", 0)).toBeNull();
  const next = await coordinator.loaded("w");
  expect(next.headN).toBeGreaterThan(opened.headN);
  expect(next).toMatchObject({ goal, delta: { n: 0 }, furthest: { n: next.headN } });
  expect(await coordinator.load("w", Number.POSITIVE_INFINITY)).toBe(hash);
  expect(await coordinator.seek("w", goal.at)).toMatchObject({ goal: null, hash, delta: goal });
});

it("a link goes on loading while its run steps, plays past the loaded part, and seeks", async () => {
  const { coordinator, hash, goal } = await onItsWay();
  await coordinator.step("w", "event");
  await coordinator.advance("w", SECOND, Number.POSITIVE_INFINITY);
  expect(await coordinator.seek("w", 10)).toMatchObject({ goal });
  expect(await coordinator.load("w", Number.POSITIVE_INFINITY)).toBe(hash);
  expect(await coordinator.loaded("w")).toMatchObject({ goal: null, headAt: SECOND, delta: { at: 10 } });
});

it("a command ends the loading, and a refused one does not", async () => {
  const { coordinator, goal } = await onItsWay();
  await coordinator.advance("w", 10, Number.POSITIVE_INFINITY);
  const process = "n1" as ProcessId;
  expect((await coordinator.dispatch("w", { type: "restart", process })).update).toMatchObject({ goal });
  expect((await coordinator.dispatch("w", { type: "crash", process })).update).toMatchObject({ goal: null });
  expect(await coordinator.load("w", Number.POSITIVE_INFINITY)).toBeNull();
});

it("the members' workers start once, when playback does, and a failure to start them is reported", async () => {
  const warm = vi.spyOn(WorkerHost.prototype, "warm").mockResolvedValue(false);
  onTestFinished(() => warm.mockRestore());
  const coordinator = createCoordinator(REGISTER_ONLY, vi.fn<() => Worker>());
  await coordinator.open("w", SPEC, [], null);
  await coordinator.place("w", "workers");
  await coordinator.step("w", "event");
  expect(warm).not.toHaveBeenCalled();
  await coordinator.advance("w", SECOND, 0);
  expect(await coordinator.advance("w", SECOND, 0)).toMatchObject({ workers: false, placement: "inline" });
  expect(warm).toHaveBeenCalledOnce();
  await coordinator.close("w");
});
