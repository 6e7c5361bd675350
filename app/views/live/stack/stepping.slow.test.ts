/** Steps of a whole request, through the debugger's session and the real engine. */
import { assert, expect, it, vi } from "vitest";
import { clientName, type ProcessId } from "../../../../engine/index.ts";
import { DECLARED, usualProgramOf, withProgram } from "../../../../engine/api/lock-labs.ts";
import { inPageCoordinator } from "../../../../engine/worker/in-page-systems.ts";
import { linkOf } from "../../../playback/testing.ts";
import { LivePlayer } from "../../../playback/live/live-player.ts";
import { startStepping } from "../../../playback/live/stack.ts";
import { startLab } from "../../../playback/live/start-lab.ts";
import { startRun } from "../../../playback/live/start.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { isStepping, shownView } from "../../../playback/store/selectors.ts";
import { ETCD_PROGRAMS } from "../../picture/systems/etcd/programs.ts";
import { nextRequestOf } from "../../picture/model/next-request.ts";
import { stepRequest, undoRequest } from "../debugger/session.ts";
import { useStepNote } from "../debugger/step-note.ts";
import { currentStep } from "../../picture/model/chain.ts";
import { chainOf } from "../../picture/systems/etcd/chains.ts";
import { entryText } from "../../picture/systems/etcd/entry-text.ts";
import { namingOf } from "../../picture/systems/etcd/naming.ts";

const idOf = (name: string) => `c${"ABC".indexOf(name) + 1}` as ProcessId;
let runs = 0;

async function open(hash = "") {
  const coordinator = inPageCoordinator();
  let onFrame: ((nowMs: number) => void) | undefined;
  let nowMs = 0;
  const player = new LivePlayer(`stepping-${runs++}`, {
    connect: async (name) => ({ coordinator, name, inPageBecause: null, lastError: () => null, dispose: () => {} }),
    requestFrame: (callback) => {
      onFrame = callback;
      return () => {};
    },
    now: () => nowMs,
    isHidden: () => false,
    onVisibility: () => () => {},
    linkBase: () => "",
  });
  await startRun(player, { search: hash ? "" : "?story=lock-queue&stack", hash });
  if (!hash) await startStepping(player);
  const state = () => readRunState(player.runId);
  const lab = () => state().view.lab!;
  const entries = () => [...state().view.etcd!.entries.values()];
  return {
    player,
    state,
    lab,
    entries,
    log: () => entries().flatMap((entry) => entryText(entry, namingOf(state().view, "en"))?.join(" ") ?? []),
    next: (name: string, lang: "en" | "zh-CN" = "en") =>
      nextRequestOf(lab().clients["ABC".indexOf(name)]!, lab(), ETCD_PROGRAMS, lang),
    believers: () => lab().clients.flatMap(({ id, believes }) => (believes ? clientName(id) : [])),
    pick: (program: (typeof DECLARED)[number]) => startLab(player, withProgram(state().spec.config.lab!, program)),
    /** Shows a step in slow motion. @returns the seconds for which each of its numbered steps was the current one */
    stepSlowly: async (name: string, onEachFrame = () => {}) => {
      const seconds: Record<string, number> = {};
      const progress = { isOver: false };
      void stepRequest(player, idOf(name), true).then(() => (progress.isOver = true));
      while (!progress.isOver) {
        onFrame?.((nowMs += 20));
        await new Promise(setImmediate);
        if (!state().isShowingStep) continue;
        const chain = chainOf(shownView(state()), true);
        const step = (chain && currentStep(chain)?.name) ?? "none";
        seconds[step] = (seconds[step] ?? 0) + 0.02;
        onEachFrame();
      }
      return seconds;
    },
    step: async (names: string) => {
      for (const name of names) await stepRequest(player, idOf(name), false);
    },
  };
}

it("each step is one request or wait, and Step back undoes one", async () => {
  const { player, next, step, log } = await open();
  const seen = [];
  for (let i = 0; i < 9; i++) {
    seen.push(next("A"));
    await step("A");
  }
  expect(seen.join(", ")).toBe(
    "get a lease, put my key, check who is first, read the counter, do the work, write the counter, unlock, get a lease, put my key",
  );
  expect(log().join()).not.toMatch(/B|C/);
  for (const before of seen.toReversed()) {
    await undoRequest(player);
    expect(next("A")).toBe(before);
  }
  expect(log()).toEqual([]);
});

it("one comparison fails in a race for the transaction lock", async () => {
  const { pick, step, log, believers, state } = await open();
  await pick(usualProgramOf("etcd-txn"));
  await step("ABBA");
  expect([isStepping(state()), believers(), log().slice(2)]).toEqual([true, ["B"], ["B puts lock", "A fails on lock"]]);
});

it.each([...new Set(DECLARED.map(({ lock }) => lock.id))])("%s opens in a view that shows the lock", async (id) => {
  const { pick, state } = await open();
  await pick(usualProgramOf(id));
  expect(state().isStack).toBe(
    state().view.etcd !== null || ["zookeeper", "redis-timestamp", "redis-token"].includes(id),
  );
});

it("a paused holder's lease expires within a waiter's step, and nobody else moves", async () => {
  const { player, step, believers, next } = await open();
  await step("AAA");
  await player.dispatch({ type: "pause", process: idOf("A") });
  await step("BBBBB");
  expect([believers(), next("C")]).toEqual([["A", "B"], "get a lease"]);
});

it("a link restores the stepped run, and Play leaves stepping", async () => {
  const first = await open();
  await first.step("ACCC");
  const link = await linkOf(first.player);
  assert(link.ok);
  const { player, state, believers, next } = await open(`#${link.value}`);
  expect([isStepping(state()), believers(), state().hash]).toEqual([true, ["C"], first.state().hash]);
  await undoRequest(player);
  expect([believers(), next("C")]).toEqual([[], "check who is first"]);
  player.play();
  expect(isStepping(state())).toBe(false);
});

it("a slow step has Auto's pace, and ends where a quick one does", async () => {
  const [slow, quick] = [await open(), await open()];
  const expectTime = (seconds: Record<string, number>, steps: string[]) =>
    expect(
      steps.filter((step) => !(seconds[step]! >= 0.5)),
      JSON.stringify(seconds),
    ).toEqual([]);
  expectTime(await slow.stepSlowly("B"), ["asks", "copies", "commits"]);
  expectTime(await slow.stepSlowly("B"), ["asks", "copies", "commits", "changes"]);
  // A read has no chain, and the six seconds of work are shortened.
  for (let i = 0; i < 3; i++) expect((await slow.stepSlowly("B"))["none"]).toBeCloseTo(1.2, 0);
  await quick.step("BBBBB");
  expect([slow.state().hash, isStepping(slow.state())]).toEqual([quick.state().hash, true]);
});

it.each<[string, (player: LivePlayer) => unknown, string | undefined]>([
  ["the next step finishes", (player) => stepRequest(player, idOf("A"), false), undefined],
  ["Play interrupts", (player) => player.play(), "interrupted"],
  ["a seek interrupts", (player) => player.seek(0), "interrupted"],
])("%s a slow step", async (_, act, note) => {
  const { player, stepSlowly, log, state } = await open();
  await stepSlowly(
    "B",
    vi.fn().mockImplementationOnce(() => act(player)),
  );
  expect([useStepNote.getState()?.kind, state().isShowingStep]).toEqual([note ?? "done", false]);
  expect(log().includes("grant B’s lease")).toBe(note === undefined);
});

it("a crash within a slow step interrupts it before the put commits", async () => {
  const { player, step, stepSlowly, entries, state } = await open();
  await step("B");
  const crash = vi.fn().mockImplementationOnce(() => player.dispatch({ type: "crash", process: "n1" as ProcessId }));
  await stepSlowly("B", () => entries()[2]?.stage === "proposed" && crash());
  expect([entries()[2]!.stage, useStepNote.getState()?.kind]).toEqual(["proposed", "interrupted"]);
  await step("B");
  expect(state().view.status.leader).toMatch(/n[23]/);
});

it.each(DECLARED.filter(({ lock }) => ["etcd", "kubernetes"].includes(lock.system)))(
  "$id has words for its steps",
  async (program) => {
    const { pick, step, next, state, log } = await open();
    await pick(program);
    for (const name of "ABABABAAAAAABBBB") {
      const { n } = state().view;
      const what = next(name, "zh-CN");
      if (what === null) continue;
      expect(what).toMatch(/\p{Script=Han}/u);
      await step(name);
      expect(state().view.n > n || useStepNote.getState()?.kind === "stuck").toBe(true);
    }
    expect(log().length).toBeGreaterThan(1);
  },
);
