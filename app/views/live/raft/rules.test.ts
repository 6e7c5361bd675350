import { describe, expect, it } from "vitest";
import { DEFAULT_CONFIG, present, type RaftSettings } from "../../../../engine/index.ts";
import { languageOf } from "../../../i18n/language.ts";
import { specOf } from "../../../playback/live/open-url.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { type RaftRules, rulesOf } from "../../../shared/view/raft-rules.ts";
import { blamesCheckQuorum, electionsIn, explainIgnoredElection } from "../../stage/raft/tally-causes.ts";
import { explainVotes, latestElection } from "../../stage/raft/tally.ts";
import { describeStack, ScriptedRun } from "../../picture/testing.ts";

const SETTINGS: RaftSettings = { preVote: false, checkQuorum: true, readOnly: "safe", broken: [] };
const RUNS: Readonly<Record<RaftRules, string>> = { "check-quorum": "", paper: 'checkQuorum=false timerRule="paper"' };
const STEPPING_DOWN = /CheckQuorum|steps? down|stepped down|退位|卸任/;

it.each<[RaftRules, Partial<RaftSettings>, RaftRules | null]>([
  ["check-quorum", {}, "check-quorum"],
  ["check-quorum", { checkQuorum: false }, null],
  ["check-quorum", { preVote: true }, null],
  ["check-quorum", { readOnly: "lease-based" }, null],
  ["paper", { checkQuorum: false }, "paper"],
  ["paper", {}, null],
  ["paper", { checkQuorum: false, preVote: true }, null],
  ["paper", { checkQuorum: false, broken: ["forget-vote"] }, null],
])("a run that starts with the rules %s, and has the settings %j, follows %s", (rules, settings, name) => {
  expect(rulesOf(specOf({ rules }, 7).config, { ...SETTINGS, ...settings })).toBe(name);
});

it("a URL without `rules` keeps CheckQuorum, and the etcd sandbox ignores the parameter", () => {
  expect(JSON.stringify(specOf({}, 7).config)).toBe(JSON.stringify(DEFAULT_CONFIG));
  expect(specOf({ sandbox: "etcd", rules: "paper" }, 7)).toEqual(specOf({ sandbox: "etcd" }, 7));
});

/** The headline, the steps, the members and the tally, in both languages. */
function sentencesOf(view: Mirror): string {
  return (["en", "zh-CN"] as const)
    .flatMap((lang) => [
      ...describeStack(view, lang),
      ...latestElection(view.candidacies).flatMap((shown) => [
        ...explainVotes(languageOf(lang), shown, view),
        explainIgnoredElection(lang, shown, electionsIn(view)),
      ]),
    ])
    .join("\n");
}

const isOffered = (view: Mirror): boolean =>
  latestElection(view.candidacies).some((shown) => blamesCheckQuorum(shown, electionsIn(view)));

describe.each([3, 5].flatMap((members) => [7, 1, 2].map((seed) => [members, seed])))(
  "%i members, seed %i",
  (members, seed) => {
    async function elected(rules: RaftRules) {
      const run = await ScriptedRun.of(`run raft members=${members} seed=${seed} ${RUNS[rules]}; at 1`);
      expect(run.spec).toEqual(specOf({ members, rules }, present(seed, "a seed")));
      const leader = present(run.view.status.leader, "a leader");
      const follower = present(
        run.view.memberIds.find((id) => id !== leader),
        "a follower",
      );
      return { run, leader, follower, term: present(run.view.members.get(leader), "the leader").term };
    }

    it("under the paper's rules, a cut-off leader goes on leading", async () => {
      const { run, leader, term } = await elected("paper");
      await run.do(`split ${leader}`);
      await run.do(`write 1 ${leader}`);
      for (let ms = 1_050; ms <= 4_000; ms += 50) {
        await run.do(`at ${ms / 1_000}`);
        expect(run.view.members.get(leader)).toMatchObject({ role: "leader", term });
        expect(sentencesOf(run.view)).not.toMatch(STEPPING_DOWN);
      }
      expect([...run.view.members.values()].filter(({ role }) => role === "leader")).toHaveLength(2);
    });

    it("under the paper's rules, a follower that times out wins the next term", async () => {
      const { run, follower, term } = await elected("paper");
      await run.do(`time-out ${follower}`);
      for (let ms = 1_010; ms <= 1_200; ms += 10) {
        await run.do(`at ${ms / 1_000}`);
        expect(sentencesOf(run.view)).not.toContain("CheckQuorum");
        expect(isOffered(run.view)).toBe(false);
      }
      expect(run.view.members.get(follower)).toMatchObject({ role: "leader", term: term + 1 });
    });

    it("with CheckQuorum, the switch is offered exactly while the tally names that rule", async () => {
      const { run, follower } = await elected("check-quorum");
      await run.do(`time-out ${follower}`);
      await run.do("at 1.03");
      expect(isOffered(run.view)).toBe(true);
      for (let ms = 1_050; ms <= 2_000; ms += 50) {
        await run.do(`at ${ms / 1_000}`);
        expect(isOffered(run.view)).toBe(sentencesOf(run.view).includes("CheckQuorum"));
      }
    });
  },
);
