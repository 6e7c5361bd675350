import { expect, it } from "vitest";
import { present } from "../../../../engine/index.ts";
import { linearAxis } from "../../../shared/draw/lanes.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { type Labeller, layoutRow } from "./band-labels.ts";
import { bandsOf, stallsOf } from "./bar-bands.ts";

const widthOf = (label: string): number => 7 * label.length + 8;
const LABELLER: Labeller = { widthOf, nameOf: (wordings, _, room) => wordings.find((one) => widthOf(one) <= room) };

it("a stall says that nothing is written while it lasts, and then its length", async () => {
  const run = await ScriptedRun.of("run; at 2; crash n1; at 2.5");
  const labels = (end = run.view.at) =>
    (["en", "zh-CN"] as const).flatMap((lang) =>
      stallsOf(accountFor(run.view), end, lang).flatMap((one) => one.wordings),
    );
  const during = run.view.at;
  expect(labels()).toEqual(["no writes", "无法写入"]);
  await run.do("at 6");
  expect(labels()[0]).toMatch(/^[\d.]+\u00a0m?s$/);
  // A story does not give away the end of a stall that it has not shown yet.
  expect(labels(during)).toEqual(["no writes", "无法写入"]);
  expect(labels(run.origin)).toEqual([]);
});

it.each(["zookeeper-mended", "redis-token-published"])("%s has no stalls", async (program) => {
  const { view, spec } = await ScriptedRun.of(`run program=${program}; at 1; crash n1; at 5`);
  expect(program).toContain(spec.config.lab?.system);
  expect(stallsOf(accountFor(view), view.at, "en")).toEqual([]);
});

it.each(["crash n1", "pause n1", "split n1", "slow-disk n1 4", "crash n2; crash n3"])(
  "after %s, a stall takes no leader's label, and no labels overlap",
  async (fault) => {
    const { view, origin } = await ScriptedRun.of(`run writer=on; at 2; ${fault}; at 8`);
    const account = accountFor(view);
    const [[, leaders], stalls] = [bandsOf(account, view.at, "en"), stallsOf(account, view.at, "en")];
    for (const width of [200, 450, 900, 3_000]) {
      const axis = linearAxis({ from: origin, to: view.at }, 0, width);
      const row = layoutRow(leaders, stalls, axis, LABELLER);
      const alone = layoutRow(leaders, [], axis, LABELLER);
      expect(row.slice(0, alone.length)).toEqual(alone);
      const boxes = row
        .flatMap(({ x, indent, label }) => (label ? { left: x + indent, right: x + indent + widthOf(label) } : []))
        .sort((a, b) => a.left - b.left);
      expect(boxes.filter(({ right }, i) => right > (boxes[i + 1]?.left ?? width))).toEqual([]);
    }
    const wide = layoutRow(leaders, stalls, linearAxis({ from: origin, to: view.at }, 0, 3_000), LABELLER);
    expect(present(wide.at(-1), "a stall").label).toBeDefined();
  },
);
