import { expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../scenario/config.ts";
import { REGISTER_ONLY } from "../scenario/registry.ts";
import { Run } from "../scenario/run.ts";
import { createCoordinator } from "./coordinator.ts";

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

it("a link is replayed within the page's time budget per call, up to its position and hash", async () => {
  const { coordinator, opened, hash, goal } = await onItsWay();
  expect(opened).toMatchObject({ goal, delta: { whole: true } });
  const next = await coordinator.replay("w", 0);
  expect(next.delta.n).toBeGreaterThan(opened.delta.n);
  expect(next.goal).toStrictEqual(goal);
  expect(await coordinator.replay("w", Number.POSITIVE_INFINITY)).toMatchObject({ goal: null, hash, delta: goal });
});

it("moving a run cancels its replay to a link's position", async () => {
  const { coordinator, opened, goal } = await onItsWay();
  expect(await coordinator.recording("w")).toMatchObject({ n: opened.delta.n });
  expect(await coordinator.replay("w", 0)).toMatchObject({ goal });
  const { update } = await coordinator.step("w", "event");
  expect(update.goal).toBeNull();
  expect(await coordinator.replay("w", Number.POSITIVE_INFINITY)).toMatchObject({ delta: { n: update.delta.n } });
});
