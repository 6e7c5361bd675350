import { beforeAll, expect, it } from "vitest";
import { MS, present } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { blamesCheckQuorum, electionsIn, explainIgnoredElection, explainLateVotes, isLate } from "./tally-causes.ts";
import { explainVotes, latestElection } from "./tally.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

it.each([7, 1, 2])("with a latency of 150–200 ms, seed %i blames late votes and never CheckQuorum", async (seed) => {
  const run = await ScriptedRun.of(`run raft seed=${seed}; at 1`);
  const quality = { ...run.view.network, latencyMin: 150 * MS, latencyMax: 200 * MS };
  await run.player.dispatch({ type: "network", quality });
  let last: string | null = null;
  for (let ms = 1_200; ms <= 4_000; ms += 100) {
    await run.advance(ms * MS);
    const elections = electionsIn(run.view);
    for (const shown of latestElection(elections.candidacies)) {
      expect(blamesCheckQuorum(shown, elections)).toBe(false);
      for (const lang of ["zh-CN", "en"] as const) {
        last = explainLateVotes(lang, shown, elections);
        expect(last).toContain("150–300\u00a0ms");
        const votes = explainVotes(languageOf(lang), shown, run.view, undefined, !isLate(shown, elections));
        expect([...votes, explainIgnoredElection(lang, shown, elections)].join()).not.toContain("CheckQuorum");
      }
    }
  }
  expect(last).toBe("Votes come back later than the election timeout (150–300\u00a0ms).");
});

it("an ignored election that did not depose the leader is not mentioned", async () => {
  const { view } = await ScriptedRun.of(
    "run raft seed=7; at 1; cut n1 n5; time-out n1; at 1.04; crash n1; crash n5; at 2",
  );
  const elections = electionsIn(view);
  const shown = present(latestElection(view.candidacies)[0], "a candidacy");
  const ignored = present(
    view.candidacies.find(({ candidate }) => candidate === "n1"),
    "n1's candidacy",
  );
  expect(blamesCheckQuorum(ignored, elections)).toBe(true);
  // A split vote would have given the next election a later term.
  expect(
    explainIgnoredElection("en", { ...shown, term: ignored.term + 1 }, { ...elections, candidacies: [ignored] }),
  ).toBeNull();
  expect(explainLateVotes("en", shown, elections)).toBeNull();
});
