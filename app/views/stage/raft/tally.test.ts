import { beforeAll, expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, MS, present, type ProcessId } from "../../../../engine/index.ts";
import { REGISTER_ONLY } from "../../../../engine/run/registry.ts";
import { createCoordinator } from "../../../../engine/worker/coordinator.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { linksOf } from "../faults.ts";
import { liveLanes } from "../../live/timeline/live-lanes.ts";
import { logRows } from "../log/rows.ts";
import { electionsIn, explainIgnoredElection } from "./tally-causes.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { explainVotes, latestElection, slotsOf, votesMissing } from "./tally.ts";

const ids = (names: string) => names.split(" ") as ProcessId[];
const [N1, N5, C1] = ids("n1 n5 c1") as [ProcessId, ProcessId, ProcessId];

beforeAll(() => loadLang("en"));

/** Runs commands, and advances to times in ms, after n5 has been elected. */
async function play(...steps: readonly (Command | number)[]) {
  const run = createCoordinator(REGISTER_ONLY, null);
  let view = applyDelta(EMPTY_MIRROR, (await run.open("run", { seed: 7, config: DEFAULT_CONFIG }, [], null)).delta);
  for (const step of [800, ...steps]) {
    const update =
      typeof step === "number"
        ? await run.advance("run", step * MS, Number.POSITIVE_INFINITY)
        : (await run.dispatch("run", step)).update;
    view = applyDelta(view, update.delta);
  }
  const candidacy = present(latestElection(view.candidacies)[0], "a candidacy");
  const states = slotsOf(candidacy, candidacy.halves.flat(), view).map(({ state }) => state);
  return { view, candidacy, states, sentences: explainVotes(languageOf("en"), candidacy, view) };
}

it("the tally stays after the election", async () => {
  const { candidacy, states } = await play();
  expect(candidacy).toMatchObject({ candidate: N5, term: 1, outcome: "won" });
  expect(states).toEqual(["self", "granted", "granted", "granted", "granted"]);
});

it("a member with a stale log that times out is denied, with the reason", async () => {
  const { view, states, sentences } = await play(
    { type: "settings", settings: { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] } },
    { type: "crash", process: N1 },
    { type: "write", client: C1, member: N5, value: "x=1" },
    1_000,
    { type: "restart", process: N1 },
    { type: "time-out", process: N1 },
    1_080,
  );
  expect(states).toEqual(["self", "denied", "denied", "denied", "denied"]);
  expect(sentences.join()).toMatch(
    /voted no: the voter’s log \(term 1, index 2\) is more up to date than n1’s \(term 1, index 1\)/,
  );
  const kinds = liveLanes(view, view.at, languageOf("en")).map(({ bands }) => bands.map(({ kind }) => kind));
  expect([kinds[0], kinds[2]]).toEqual([["accepted"], ["vote-granted", "vote-denied"]]);
});

it("a pre-vote that is ignored because of the leader's lease says so", async () => {
  const settings = { preVote: true, checkQuorum: true, readOnly: "safe", broken: [] } as const;
  const { candidacy, sentences } = await play({ type: "settings", settings }, { type: "time-out", process: N1 }, 850);
  expect(candidacy).toMatchObject({ candidate: N1, term: 2, pre: true });
  expect(sentences.join()).toContain("ignored the request: n5 had been heard from as the leader");
});

it("an election that CheckQuorum made the voters ignore is still explained during the next one", async () => {
  const settings = { preVote: false, checkQuorum: true, readOnly: "safe", broken: [] } as const;
  const steps = [
    { type: "settings", settings },
    { type: "time-out", process: N1 },
  ] as const;
  expect((await play(...steps, 830)).states).toEqual(["self", "ignored", "ignored", "ignored", "ignored"]);
  const { view, candidacy } = await play(...steps, 1_500);
  expect(explainIgnoredElection("en", candidacy, electionsIn(view))).toMatch(/^n2, n3.* ignored n1 in term 2/);
});

it("the log's rows say why they differ from the leader's, and what a repair overwrote", async () => {
  const rowOfN5 = async (...steps: readonly (Command | number)[]) =>
    logRows((await play(...steps)).view, languageOf("en"), 1).find(({ id }) => id === N5);
  const links = linksOf(N5, ids("n1 n2 n3 n4"));
  const isolate = [{ type: "write", client: C1, member: N5, value: "x=1" }, { type: "cut", links }, 2_000] as const;
  expect(await rowOfN5(...isolate)).toMatchObject({
    note: expect.stringMatching(/^conflicts with n[1-4]$/),
    progress: { match: 0, next: 2 },
  });
  expect((await rowOfN5(...isolate, { type: "mend", links }, 3_500))?.note).toMatch(/was x=1$/);
});

it("a leader that is told to time out says why it does not", async () => {
  const { view } = await play({ type: "time-out", process: N5 }, 801);
  expect(view.notes.find(({ what }) => what === "campaign-refused")?.figures).toEqual({ rule: "already-leader" });
});

it("a joint configuration needs a majority of both halves", async () => {
  const { candidacy } = await play();
  const votes = { n1: { at: 0, answer: "granted", counted: true, reason: null } } as const;
  expect(votesMissing({ ...candidacy, votes, halves: [ids("n1 n2 n3"), ids("n1 n4 n5")] })).toBe(2);
  expect(votesMissing({ ...candidacy, votes, halves: [ids("n1 n2 n3"), ids("n1 n2 n5")] })).toBe(1);
});

it("of two rivals, the tally shows the one with more votes, and then the winner", async () => {
  const N2 = "n2" as ProcessId;
  const settings = { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] } as const;
  const steps = [
    { type: "settings", settings },
    { type: "cut", links: linksOf(N1, ids("n2 n3 n4 n5")) },
    { type: "time-out", process: N1 },
    { type: "time-out", process: N2 },
  ] as const;
  expect((await play(...steps, 820)).candidacy).toMatchObject({ candidate: N2, outcome: "open" });
  expect((await play(...steps, 860)).candidacy).toMatchObject({ candidate: N2, outcome: "won" });
});

it("a candidate that is still saving its own vote has asked nobody", async () => {
  const quality = { ...DEFAULT_CONFIG.disk, fsyncMin: 4_000 * MS, fsyncMax: 4_000 * MS };
  const { states } = await play({ type: "disk", process: N1, quality }, { type: "time-out", process: N1 }, 900);
  expect(states).toEqual(["saving", "unasked", "unasked", "unasked", "unasked"]);
});

it("a campaign for an old term does not displace the election that a majority has heard of", async () => {
  const { candidacy: won } = await play();
  const current = { ...won, id: 1, term: 8, from: 10, to: null, outcome: "open" } as const;
  const late = { ...current, id: 2, candidate: N1, term: 4, from: 20, votes: {} };
  expect(latestElection([current, late])).toEqual([current]);
  expect(latestElection([{ ...current, votes: {} }, late])).toEqual([late]);
});

it("a winner's tally counts no vote that waits for its voter's disk, or that a crash has lost", async () => {
  const run = await ScriptedRun.of("run raft seed=7; at 1; slow-disk n1 4; crash n5; at 1.5");
  const stateOfN1 = () => {
    const won = run.view.candidacies.findLast(({ outcome }) => outcome === "won")!;
    return slotsOf(won, won.halves.flat(), run.view).find(({ id }) => id === "n1")?.state;
  };
  expect(stateOfN1()).toBe("saving");
  await run.do("crash n1");
  expect(stateOfN1()).toBe("no-reply");
});
