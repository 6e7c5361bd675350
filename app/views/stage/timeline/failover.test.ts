import { expect, it } from "vitest";
import { covers, spansAt } from "../../../../engine/index.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { bandsOf } from "./bar-bands.ts";

const FAILOVER = "run program=redis-token-published; at 0.6; cut n1 n2 s1; at 9";

it("says in the bar that a primary is replaced once its successor is down", async () => {
  const run = await ScriptedRun.of(FAILOVER);
  const now = () => bandsOf(accountFor(run.view), run.view.at + 1, "en")[1].find((band) => covers(band, run.view.at));
  expect(now()).toMatchObject({ look: "rival", wordings: ["n1, n2 are primaries", "n1, n2"] });
  await run.do("crash n2");
  expect(now()).toMatchObject({ look: "stale", wordings: ["n1 replaced", "n1"] });
});

it("calls only that one of two servers isolated which has lost the others too", async () => {
  const { view } = await ScriptedRun.of(FAILOVER);
  expect(spansAt(accountFor(view), view.at, "isolated").map(({ process }) => process)).toEqual(["n1"]);
});
