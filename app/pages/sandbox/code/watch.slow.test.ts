/** What the page shows of a failing run of a user's program, with the real engine and frames on demand. */
import { outgoingRun } from "../../../playback/outgoing.ts";
import { expect, it } from "vitest";
import { chartOf } from "../../../../engine/chart/testing.ts";
import { ChartReader } from "../../../../engine/api/explain.ts";
import { labOfText } from "../../../../engine/guest/testing.ts";
import { sample } from "../../../../e2e/fixtures/own-locks/samples.ts";
import { type Micros, present, type ProcessId, SECOND } from "../../../../engine/index.ts";
import type { LabTrialRun } from "../../../../engine/api/fault-search.ts";
import { labRunConfig } from "../../../../engine/api/lock-labs.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { notableEvents } from "../../../../engine/story/notable.ts";
import { runTrial } from "../../../../engine/verify/search/lab/trial.ts";
import type { LabFault } from "../../../../engine/verify/search/lab-types.ts";
import { inPageCoordinator } from "../../../../engine/worker/in-page-systems.ts";
import { factsOf } from "../../../features/branches/facts.ts";
import { MESSAGES } from "../../../features/branches/messages.ts";
import { nameOf } from "../../../features/branches/names.ts";
import { Narrator } from "../../../features/why/text/narrator.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { LivePlayer } from "../../../playback/live/live-player.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { stepBack } from "../../../views/live/debugger/session.ts";
import { useSession } from "../../../views/live/debugger/session-state.ts";
import { valueText } from "../../../views/live/debugger/value-text.ts";
import { cardModel, clientRows } from "../../../views/stage/lock/card-model.ts";
import { clientFault } from "../../../views/live/lock/client-fault.ts";
import { entryName } from "../../../views/live/lock/queue.tsx";
import { lanesOf } from "../../../views/stage/timeline/lanes.ts";
import { liveLanes } from "../../../views/live/timeline/live-lanes.ts";
import { watchRun } from "./watch.ts";

await loadLang("en");
const EN = languageOf("en");
const BRANCHES = MESSAGES.en;
const A = "c1" as ProcessId;
const FRAME_MS = 50;
const REDIS = sample("redis-get-then-set.js");
let players = 0;

/** Injects the fault at A's call of the counter. */
function trial(text: string, fault: Partial<LabFault>, call = "read"): LabTrialRun {
  const line = text.split("\n").findIndex((one) => one.includes(`counter.${call}(`)) + 1;
  const site = { client: A, program: "", step: `${line} ${call}`, nth: 1, after: 0, request: `resource-${call}` };
  return runTrial(ALL_SYSTEMS, {
    spec: { seed: 1, config: labRunConfig(labOfText(text)) },
    faults: [{ ...site, kind: "delayed-request", target: "client", duration: 5 * SECOND, ...fault }],
  });
}

const lossIn = ({ failures }: LabTrialRun): Micros =>
  present(
    failures.find(({ kind }) => kind === "stale-write"),
    "a lost increment",
  ).at;

async function watch(run: LabTrialRun, at: Micros) {
  const coordinator = inPageCoordinator();
  let onFrame: ((nowMs: number) => void) | undefined;
  players += 1;
  const player = new LivePlayer(`watch-${players}`, {
    connect: async (name) => ({ coordinator, name, inPageBecause: null, lastError: () => null, dispose: () => {} }),
    requestFrame: (callback) => {
      onFrame = callback;
      return () => {};
    },
    isHidden: () => false,
    onVisibility: () => () => {},
    linkBase: () => "",
  });
  const view = () => readRunState(player.runId).view;
  const watching = watchRun(player, run, { at, client: A }).then(() => true);
  let playedMs = 0;
  let wasOver = false;
  while (!(await Promise.race([watching, new Promise<void>((resolve) => void setImmediate(resolve))]))) {
    const { lab } = view();
    const isOver = lab !== null && verdictOf(lab).is === "over";
    // The page does this too.
    if (isOver && !wasOver) player.pause();
    wasOver = isOver;
    if (player.connection.pending > 0) continue;
    playedMs += FRAME_MS;
    onFrame?.(playedMs);
  }
  return { player, view, playedMs, lab: () => present(view().lab, "a lab") };
}

it.each<[Partial<LabFault>, string, string, string]>([
  [{ kind: "delayed-request" }, "request delayed", "A’s request is delayed by 5 s.", "A’s request delayed by 5 s"],
  [{ kind: "lost-reply" }, "reply lost", "A reply to A is lost.", "a reply to A lost"],
  [
    { kind: "clock-jump", duration: -7 * SECOND },
    "clock changed",
    "A’s clock jumps back by 7 s.",
    "A’s clock set back by 7 s",
  ],
  [
    { kind: "clock-jump", target: "leader" },
    "clock changed",
    "n1’s clock jumps forward by 5 s.",
    "n1’s clock set forward by 5 s",
  ],
  [{ kind: "pause" }, "paused", "A is paused.", "A paused"],
  [{ kind: "crash" }, "crashed", "A crashes.", "A crashed"],
  [{ kind: "partition" }, "isolated", "A is isolated.", "A isolated"],
  [{ kind: "leader-crash", target: "leader" }, "crashed", "n1 crashes.", "n1 crashed"],
])("%o is named on the timeline, in a caption and by Why", async (fault, label, caption, cause) => {
  const run = trial(REDIS, fault);
  const { account, recording } = run;
  const { spec, commands, at } = recording;
  const lane = lanesOf(account, at, "en").find(({ of }) => of === (fault.target ? "cluster" : A));
  expect(lane?.bands.map((band) => band.label)).toContain(label);
  const { view } = await watch(run, present(run.injected[0], "a fault").at + SECOND);
  // A band without a length has no room for its label.
  const bands = liveLanes(view(), view().at, EN).flatMap((one) => one.bands);
  expect(bands.flatMap((band) => (band.to > band.from + 1 ? band.label : [])).join()).toContain(label);
  expect(notableEvents({ account }, { from: 0, to: at }, 8).map(({ heading }) => heading[0])).toContain(caption);
  const narrator = new Narrator(new ChartReader(chartOf({ spec, commands, around: 0, until: at })), EN, 0);
  const answer = narrator.faults({ needed: [0], redundant: [], isComplete: true, commands });
  expect(answer.replaceAll("\u00a0", " ")).toContain(cause);
});

it.each([
  ["delayed-request", "request delayed"],
  ["lost-reply", "reply lost"],
  ["clock-jump", "clock changed"],
] as const)("the card names a %s", (kind, label) => {
  const { account } = trial(REDIS, { kind });
  expect(clientFault(account, A, EN)?.label).toBe(label);
  expect(clientFault(account, "c2" as ProcessId, EN)).toBeNull();
});

it("pauses at the lost increment, and steps back through the times at which the lines ran", async () => {
  const run = trial(sample("etcd-writes-fenced.ts"), { duration: 4.95 * SECOND });
  const { player, view, lab } = await watch(run, lossIn(run));
  expect(player.position()).toMatchObject({ at: lossIn(run), playing: false });
  expect(lab().resource?.writes.at(-1)?.count).toMatchObject({ value: 1, expected: 2 });
  expect(entryName("etcd", lab().lock, lab().held[0]?.identity ?? "")).toBe("job");
  const { replay } = await outgoingRun(player).scenes({ from: 0, to: 7 * SECOND });
  expect(replay.messages.find(({ from }) => from === A)).toMatchObject({ isRead: true });
  const facts = factsOf({ replays: [replay, replay], broken: [null, null] }, 0, lossIn(run) - lab().startsAt, BRANCHES);
  expect(facts[1]).toMatchObject({ name: "the counter", is: "1", remark: "should be 2" });

  const stops = [];
  for (let i = 0; i < 4; i += 1) {
    await stepBack(player, A);
    const { report } = useSession.getState();
    const line = report?.kind === "back" ? Number(report.line) + 1 : null;
    const hasRead = lab().clients[0]?.variables.some(({ name }) => name === "n");
    stops.push([line, ((view().at - lab().startsAt) / SECOND).toFixed(1), hasRead]);
  }
  // The sleep at line 32 is not in the trace, because the program’s main function has returned by then.
  expect(stops).toEqual([
    [33, "6.0", true],
    [26, "4.9", false],
    [31, "0.1", false],
    [23, "0.1", false],
  ]);
});

it("gets through an hour in seconds, although every client has finished before the damage", async () => {
  const text = REDIS.replace("critical(increment)", "critical(() => Promise.race([increment(), sleep(2000)]))");
  const run = trial(text, { duration: 3_600 * SECOND }, "write");
  const { player, playedMs } = await watch(run, lossIn(run));
  expect(lossIn(run)).toBeGreaterThan(3_600 * SECOND);
  expect(player.position()).toMatchObject({ at: lossIn(run), playing: false });
  expect(playedMs).toBeLessThan(15_000);
});

it("says that a restarted client waits behind its own old key, until that expires", async () => {
  const run = trial(REDIS, { kind: "crash", duration: SECOND });
  const crashedAt = present(run.injected[0], "a crash").at;
  const { player, view, lab } = await watch(run, crashedAt + 2 * SECOND);
  const card = cardModel(EN, lab(), accountFor(view()), present(clientRows(lab())[0], "a row"), null);
  expect(card.text[1]).toBe("Its old lock blocks it.");
  await player.runTo(crashedAt + 6 * SECOND);
  expect(lab().clients[0]?.leftBehind).toEqual([]);
});

it("names a branch after its fault, and not after the debugger's steps before it", () => {
  const { spec, commands } = trial(REDIS, { kind: "crash" }).recording;
  const step = { ...present(commands[0], "a crash"), command: { type: "hold-back", client: A, on: true } } as const;
  const crashed = { spec, commands: [step, ...commands] };
  const delayed = trial(REDIS, {}).recording;
  expect(nameOf(crashed, delayed, 0, BRANCHES)).toMatch(/^A crashes at/);
  expect(nameOf(delayed, crashed, 0, BRANCHES)).toMatch(/^A message is delayed at/);
});

it.each([
  ["4878.650999999999", "4878.651"],
  ["{left: -0.30000000000000004}", "{left: -0.3}"],
  ['"0.30000000000000004"', '"0.30000000000000004"'],
  ["1700000000123.456", "1700000000123.456"],
  ["0.0000012", "0.0000012"],
])("shows the value %s as %s", (value, text) => {
  expect(valueText(value)).toBe(text);
});
