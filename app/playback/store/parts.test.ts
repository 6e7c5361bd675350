import { expect, it } from "vitest";
import { DEFAULT_CONFIG, type Delta, MS, type RecordedStory, SECOND } from "../../../engine/index.ts";
import { Run } from "../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordOf } from "../../../engine/story/record.ts";
import { applyDelta, EMPTY_MIRROR } from "../../shared/view/mirror.ts";

const cluster: RecordedStory = {
  spec: { seed: 3, config: { ...DEFAULT_CONFIG, system: "etcd", members: 3, etcd: { console: true } } },
  commands: [],
};

function throughJson(delta: Delta): Delta {
  const read = JSON.parse(JSON.stringify(delta)) as Delta;
  expect(read).toEqual(delta);
  return read;
}

it.each([
  ["an etcd cluster", cluster],
  ["a lab on etcd", recordOf("pause-fenced-write")],
  ["a lab on ZooKeeper", recordOf("pause-zookeeper")],
  ["a lab on Redis", recordOf("failover-forgets")],
])("the deltas of %s are plain JSON, and add up to its keyframe", async (_, { spec, commands }) => {
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  let view = applyDelta(EMPTY_MIRROR, throughJson(run.keyframe()));
  for (let at = 0; at < 15 * SECOND; at += 370 * MS) {
    await run.advance(at);
    view = applyDelta(view, throughJson(run.delta()));
  }
  const again = applyDelta(view, throughJson(run.keyframe()));
  expect(view.lab ?? view.etcd).not.toBeNull();
  expect(again.lab).toBe(view.lab);
  expect(again.etcd).toBe(view.etcd);
  expect(again.members).toBe(view.members);
});
