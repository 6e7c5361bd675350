import { expect, it } from "vitest";
import { covers, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { bandsOf } from "./bar-bands.ts";
import { lanesOf } from "./lanes.ts";

it("says that a leader is paused for just as long as it is, in its lane and in the bar", async () => {
  const { view, origin } = await ScriptedRun.of(
    "run; at 1; cut n1 n2 n3; at 1.1; pause n1; at 1.2; resume n1; at 1.3; heal; at 1.4; pause n1; at 1.5",
  );
  const account = accountFor(view);
  const labelsAt = (seconds: number, lang: Lang) => {
    const at = origin + seconds * SECOND;
    const { bands } = lanesOf(account, view.at, lang).find(({ of }) => of === "cluster")!;
    return [
      bands.find((band) => band.kind === "stale-leader" && covers(band, at))?.label,
      bandsOf(account, view.at, lang)[1].find((band) => covers(band, at))?.wordings[0],
    ];
  };
  const alone = ["n1 leads without quorum", "n1 without quorum"];
  const paused = ["n1 leads, but is paused", "n1 paused"];
  expect([1.05, 1.15, 1.25, 1.45].map((seconds) => labelsAt(seconds, "en"))).toEqual([alone, paused, alone, paused]);
  expect(labelsAt(1.45, "zh-CN")).toEqual(["n1：已停顿的领导者", "n1 已停顿"]);
});
