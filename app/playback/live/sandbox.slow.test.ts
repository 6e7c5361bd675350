/** The player with the real engine, and frames that come when the test says so. */
import { assert, describe, expect, it } from "vitest";
import { type Account, BELIEFS, type Command, type ProcessId, SECOND, isFault } from "../../../engine/index.ts";
import { COMPARISONS, LAB_CASES, labRunConfig } from "../../../engine/api/lock-labs.ts";
import { isLock } from "../../../engine/labs/catalog.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { defaultLab } from "../../../engine/verify/search/default-search.ts";
import { fenceBefore, pauseBeforeWrite, resumeAfterRead } from "../../views/live/lock/guided-offer.ts";
import { type StaleWriteStep, staleWriteStep } from "../../views/live/lock/stale-write.ts";
import { etcdStack } from "../../views/picture/systems/etcd/stack.ts";
import { leaseFill } from "../../views/stage/timeline/bands.ts";
import { currentStep } from "../../views/picture/model/chain.ts";
import { chainOf } from "../../views/picture/systems/etcd/chains.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { linkOf } from "../testing.ts";
import { hasStoppedItself, originOf, shownView, subjectOf } from "../store/selectors.ts";
import { accountFor } from "../../shared/view/facts.ts";
import { readRunState } from "../store/run-state.ts";
import { LivePlayer } from "./live-player.ts";
import { focusOn } from "./stack.ts";
import { shownTimeOf } from "./lab-run.ts";
import { startLab } from "./start-lab.ts";
import { startRun } from "./start.ts";

const A = "c1" as ProcessId;
const N1 = "n1" as ProcessId;
const crash = (id: string): Command => ({ type: "crash", process: id as ProcessId });
const FRAME_MS = 50;
let runs = 0;
await loadLang("en");

async function open(search: string, hash = "") {
  const coordinator = inPageCoordinator();
  let onFrame: ((nowMs: number) => void) | undefined;
  let nowMs = 0;
  runs += 1;
  const player = new LivePlayer(`sandbox-${runs}`, {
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
  await startRun(player, { search, hash });
  const state = () => readRunState(player.runId);
  const instant = (second: number) => originOf(state()) + second * SECOND;
  return {
    player,
    state,
    instant,
    problems: () => state().problems.filter(({ kind }) => kind !== "no-workers"),
    runTo: (second: number) => player.jump((engine, key) => engine.advance(key, instant(second), Infinity)),
    link: async () => {
      const link = await linkOf(player);
      assert(link.ok);
      return `#${link.value}`;
    },
    /** Plays until the condition holds, and returns the viewer's seconds. */
    secondsUntil: async (isDone: () => boolean) => {
      const from = nowMs;
      while (!isDone() && nowMs - from < 120_000) {
        nowMs += 20;
        onFrame?.(nowMs);
        await new Promise(setImmediate);
      }
      return (nowMs - from) / 1_000;
    },
    /** Plays up to a second of the story: what time was slowed for, and how long each sentence stood. */
    watch: async (second: number) => {
      const stood = new Map<ReturnType<typeof state>["highlight"], number>();
      while (state().view.at < instant(second)) {
        player.play();
        nowMs += FRAME_MS;
        onFrame?.(nowMs);
        await new Promise(setImmediate);
        stood.set(state().highlight, (stood.get(state().highlight) ?? 0) + FRAME_MS / 1_000);
      }
      return [...stood].flatMap(([note, seconds]) => (note === null ? [] : [{ ...note, seconds }]));
    },
  };
}

it.each([
  ["?sandbox", "raft", "auto"],
  ["?sandbox=etcd&lang=zh", "etcd", 1],
  ["?sandbox=locks&speed=auto", "labs", "auto"],
  ["?sandbox=locks&speed=deserved", "labs", "auto"],
  ["?sandbox=locks&story=crash-the-leader", "raft", "auto"],
])("%s opens %s at speed %s", async (search, subject, speed) => {
  const { state, problems } = await open(search);
  expect([subjectOf(state()), state().speed, problems()]).toEqual([subject, speed, []]);
});

it("a speed chosen while a lock story loads is kept, but an earlier one is replaced by the story's", async () => {
  const { player, state } = await open("?sandbox");
  const opening = player.openStory("pause-open-write");
  player.setSpeed(0.01);
  await opening;
  expect(state().speed).toBe(0.01);
  await player.openStory("pause-open-write");
  expect(state().speed).toBe(1);
});

describe("a story with user actions", () => {
  it("still resumes A: directly, after seeking back, and from a link", async () => {
    const first = await open("?story=pause-open-write");
    const advanceReplay = async ({ player, runTo, state, instant }: typeof first, from: number, command: Command) => {
      await runTo(from);
      await player.seek(instant(from));
      await player.dispatch(command);
      await runTo(21);
      return state()
        .view.scenes.filter(isFault)
        .map(({ what }) => what);
    };
    expect(await advanceReplay(first, 10, crash("n2"))).toEqual(["paused", "crashed", "resumed"]);
    expect(await advanceReplay(first, 1, crash("n3"))).toEqual(["crashed", "paused", "resumed"]);
    const linked = await open("", await first.link());
    expect(await advanceReplay(linked, 9, crash("c2"))).toEqual(["crashed", "paused", "crashed", "resumed"]);
    expect(linked.problems()).toEqual([]);
  });

  it("reports a fault that no longer applies, and keeps the original story as one other branch", async () => {
    const { player, runTo, problems, state } = await open("?story=pause-open-write");
    await runTo(5);
    await player.dispatch(crash("n2"));
    await player.dispatch(crash(A));
    expect(problems()).toMatchObject([
      { kind: "left-out", faults: [{ fault: { action: { commands: [{ type: "resume" }] } } }] },
    ]);
    expect(state().branches).toBe(1);
    await player.switchBranch(0);
    expect(problems()).toEqual([]);
  });

  it.each([
    ["figure-8", "kept"],
    ["figure-8", undefined],
    ["pause-open-write", "fence"],
  ])("a link to %s has the steps of its branch %s", async (id, branch) => {
    const { player, state, link } = await open("");
    await player.openStory(id, branch);
    expect((await open("", await link())).state().loadedStory?.plot.steps).toEqual(state().loadedStory?.plot.steps);
  });
});

describe("Auto speed in a view without the picture", () => {
  const PLAIN = "?sandbox=etcd&services=0&speed=auto";

  it("leaves time to read each sentence of an election at 200 words a minute, and does not change the run", async () => {
    const { watch, link } = await open(PLAIN);
    const seen = await watch(3);
    expect(seen.map(({ what }) => what)).toEqual(["voted", "vote-refused", "became-leader", "committed"]);
    for (const { what, figures, process, seconds } of seen) {
      const words = languageOf("en")
        .translateText("note", what, { ...figures, process })
        .split(" ");
      expect(Math.round((60 * words.length) / seconds), what).toBeLessThanOrEqual(200);
    }
    const linked = await open("", await link());
    expect([linked.state().speed, linked.problems()]).toEqual(["auto", []]);
  });

  it("fast-forwards through a lease, and slows down for its expiry and the next holder", async () => {
    const seen = await (await open("?story=pause-open-write&speed=auto")).watch(17);
    const [pause, expiry, next] = seen.slice(seen.findIndex(({ what }) => what === "paused"));
    expect(pause?.seconds).toBeLessThan(10);
    expect([expiry?.what, next?.process]).toEqual(["lock-expired", "c2"]);
  });

  it("recomputes its lookahead after a user action", async () => {
    const { player, watch, state } = await open(PLAIN);
    await watch(3);
    await player.dispatch(crash(state().view.status.leader!));
    expect((await watch(6))[0]).toMatchObject({ what: "voted", figures: { term: 2 } });
  });
});

describe("the whole run", () => {
  const beliefsIn = ({ spans }: Account) => spans.filter(({ kind }) => BELIEFS.includes(kind));

  it("is kept after seeking back, and belongs to the displayed branch", async () => {
    const { player, runTo, state } = await open("");
    const marks = ({ scenes } = state().furthest) =>
      [...scenes.filter(isFault), ...scenes.filter(({ what }) => what === "election-started")]
        .toSorted((a, b) => a.at - b.at)
        .map(({ what }) => what);
    await runTo(1);
    await player.dispatch({ type: "partition", groups: [["n5"], ["n1", "n2", "n3", "n4"]] as ProcessId[][] });
    await runTo(1.3);
    await player.seek(0.5 * SECOND);
    expect(marks()).toEqual(["election-started", "cut-off", "election-started"]);
    await player.dispatch(crash("n1"));
    expect(marks()).toEqual(["election-started", "crashed"]);
    await player.switchBranch(0);
    expect(marks()).toEqual(["election-started", "cut-off", "election-started"]);
  });

  it("has no expiry and no false belief when every client releases the lock", async () => {
    const { runTo, state } = await open("?sandbox=locks");
    await runTo(state().loadedStory?.plot.endsAt ?? 0);
    const account = accountFor(state().furthest);
    expect(account.holds.map(({ ending }) => ending)).toEqual(["released", "released", "released"]);
    expect(beliefsIn(account).map(({ kind }) => kind)).toEqual(["holder", "holder", "holder"]);
  });

  it("does not mark a belief about a different lock as false", async () => {
    const { runTo, state } = await open("?story=neighbour-mended");
    await runTo(5);
    expect(beliefsIn(accountFor(state().furthest))[0]).toMatchObject({ process: A, kind: "other-lock" });
  });

  // A program that takes no lock has no hold.
  const takesLock = (id: string): boolean => LAB_CASES.some((story) => story.id === id && isLock(story.lab.system));
  it.each(COMPARISONS.find(({ id }) => id === "pause")?.stories.filter(takesLock) ?? [""])(
    "%s: A's hold drains and expires, and its belief is false from then on",
    async (id) => {
      const { runTo, state } = await open(`?story=${id}`);
      await runTo(state().loadedStory?.plot.endsAt ?? 0);
      const { lab } = state().furthest;
      assert(lab?.held[0] !== undefined);
      const [hold] = lab.held;
      expect(hold.ending).toBe("expired");
      expect(leaseFill(hold).levelAt(hold.to ?? 0)).toBe(0);
      expect(beliefsIn(accountFor(state().furthest))).toContainEqual(
        expect.objectContaining({ process: A, kind: "stale-holder", from: hold.to }),
      );
    },
  );
});

describe("what if", () => {
  it("omits one action and keeps the later ones; a link reproduces that branch", async () => {
    const { player, state, runTo, link, instant } = await open("?seed=7&autoplay=0");
    await runTo(1);
    await player.dispatch(crash("n5"));
    await runTo(2);
    await player.dispatch(crash("n1"));
    await runTo(3);
    await player.whatIf(instant(1));
    await player.whatIf(instant(1));
    expect(state()).toMatchObject({ branches: 1, compared: 0 });
    const other = await open("", await link());
    expect(other.state().branches).toBe(1);
    for (const one of [player, other.player]) {
      await one.switchBranch(0);
      await one.seek(instant(3));
    }
    expect((await player.recording())?.commands).toMatchObject([{ at: instant(2), command: crash("n1") }]);
    expect(other.state().hash).toBe(state().hash);
  });

  it("an invalid branch cannot be compared, and the run continues", async () => {
    const { player, state, runTo } = await open("?seed=7&autoplay=0");
    const run = { spec: state().spec, commands: [] };
    const unfit = { ...run, commands: [{ n: 40, at: 1, command: crash("n1") }] };
    await expect(player.compute((engine) => engine.compare([run, unfit], 0, SECOND))).rejects.toBeInstanceOf(Error);
    await runTo(1);
    expect(state().view.at).toBe(SECOND);
  });
});

it.each(["etcd-fair-mended", "zookeeper-mended", "redis-token-counted", "pg-row-mended", "redisson-fenced"])(
  "%s: the guided exercise leads from a lost increment to fenced reads",
  async (program) => {
    const { player, state, runTo, instant } = await open("?sandbox=locks");
    await player.restart({ seed: 1, config: labRunConfig(defaultLab(program, "off")) });
    const lab = () => state().view.lab!;
    /** Runs until the exercise offers this step. */
    const until = async <Is extends StaleWriteStep["is"]>(is: Is) => {
      for (let second = Math.ceil((state().view.at - instant(0)) / SECOND); second < 120; second += 0.5) {
        await runTo(second);
        const step = staleWriteStep(lab(), true);
        if (step?.is === is) return step as StaleWriteStep & { is: Is };
      }
      throw new Error(`the exercise never came to ${is}`);
    };
    await pauseBeforeWrite(player, (await until("pause")).client);
    const { client } = await until("resume");
    await player.dispatch({ type: "resume", process: client });
    await fenceBefore(player, lab().resource!, (await until("stale")).write);
    const gap = await until("gap");
    expect(lab().resource).toMatchObject({ lostUpdates: 0, refused: 1 });
    await resumeAfterRead(player, lab().resource!, gap.read, client, "writes");
    const unseen = await until("unseen");
    expect(lab().resource).toMatchObject({ lostUpdates: 1, refused: 0, fenced: true });
    await resumeAfterRead(player, lab().resource!, unseen.read, unseen.client, "reads");
    await until("refused");
    await runTo(180);
    expect(lab().resource).toMatchObject({ lostUpdates: 0, refused: 1, counter: { value: 2, accepted: 2 } });
  },
);

describe("the endless queue in the whole stack", () => {
  const QUEUE = "?story=lock-queue&stack";

  /** Plays until the condition holds, and lists the steps that were current meanwhile, each with its seconds. */
  async function stepsUntil({ state, secondsUntil }: Awaited<ReturnType<typeof open>>, isDone: () => boolean) {
    const seconds = new Map<string, number>();
    await secondsUntil(() => {
      const chain = chainOf(shownView(state()));
      const step = chain && currentStep(chain);
      if (step) seconds.set(`${chain.kind} ${step.name}`, (seconds.get(`${chain.kind} ${step.name}`) ?? 0) + 0.02);
      return isDone();
    });
    for (const [step, lasted] of seconds) expect(lasted, step).toBeGreaterThanOrEqual(0.5);
    return [...seconds.keys()].join(", ");
  }

  it("fast-forwards while a paused holder's lease runs out, and no longer", async () => {
    const { state, secondsUntil, player } = await open(QUEUE);
    const lab = () => state().view.lab!;
    await player.dispatch({ type: "pause", process: lab().clients[0]!.id });
    const left = (lab().queue[0]!.expiresAt! - state().view.at) / 1e6;
    expect(await secondsUntil(() => state().speedChange === "slowed")).toBeLessThan(0.6 * left);
    await secondsUntil(() => lab().overlaps.length > 0);
    const { at } = state().view;
    expect(await secondsUntil(() => state().view.at > at + 4e6)).toBeGreaterThanOrEqual(4);
  });

  it("opens with a full queue, and hands the lock over at least every 14 s", async () => {
    const { state, secondsUntil, player } = await open(QUEUE);
    const lab = () => state().view.lab!;
    expect(lab().clients.map(({ standing }) => standing)).toEqual(["holder", "waiting", "waiting"]);
    expect([lab().queue.length, state().speed]).toEqual([3, "auto"]);
    for (const holds of [2, 3, 4, 5, 6, 7]) {
      const seconds = await secondsUntil(() => lab().believed.length === holds);
      expect(seconds).toBeGreaterThan(9);
      expect(seconds).toBeLessThanOrEqual(14);
    }
    expect(player.position().isOver).toBe(false);
  });

  it("gives each step of each client's handover half a second", async () => {
    const opened = await open(QUEUE);
    for (const holds of [2, 3, 4])
      expect(await stepsUntil(opened, () => opened.state().view.lab!.believed.length === holds)).toBe(
        "write asks, write copies, write commits, write changes, write wakes",
      );
  });

  it.each([
    [crash("n1"), 2.5, "election silence, election timer, election campaigns, election votes, election leads"],
    [
      { type: "pause", process: A } as const,
      10,
      "expiry asks, expiry copies, expiry commits, expiry changes, expiry wakes",
    ],
  ])("gives each step half a second after %j", async (fault, until, steps) => {
    const opened = await open(QUEUE);
    await opened.player.dispatch(fault);
    expect(await stepsUntil(opened, () => opened.state().view.at > opened.instant(until))).toBe(steps);
  });

  it("holds a deletion back from the lock and the store during its beat, and a pause ends the beat", async () => {
    const { state, secondsUntil, player } = await open(QUEUE);
    const facts = ({ lab, etcd, members }: Mirror) => [lab!.queue.length, etcd!.revision, members.get(N1)!.commit];
    await secondsUntil(() => shownView(state()).isInBeat === true);
    expect(facts(shownView(state()))).toEqual([3, 4, 8]);
    player.toggle();
    await player.settle();
    const paused = shownView(state());
    expect([facts(paused), paused.isInBeat, player.clock()]).toEqual([
      [2, 5, 8],
      undefined,
      { at: paused.at, rate: 0 },
    ]);
    await player.seek(0);
    await player.seek(paused.at);
    const dataOf = (view: Mirror) => {
      const { cards, keys, marks, chain, steps, lanes, store } = etcdStack(view, languageOf("en"));
      return [
        cards,
        keys,
        marks,
        chain,
        steps,
        lanes.members(chain),
        lanes.logs(1, lanes.last),
        store.status,
        store.content(view.lab!, chain),
      ];
    };
    expect(dataOf(shownView(state()))).toEqual(dataOf(paused));
  });

  it.each([0.5, 1.3, 2.9, 7.2, 8.6, 14])("shows an election for 4 to 8 s, after a crash at %d s", async (second) => {
    const { state, secondsUntil, player, runTo } = await open(QUEUE);
    await runTo(second);
    await player.dispatch(crash("n1"));
    const seconds = await secondsUntil(() => state().view.status.leader !== null);
    expect(seconds).toBeGreaterThanOrEqual(4);
    expect(seconds).toBeLessThanOrEqual(8);
  });

  it.each([0.5, 2.1, 5.9])("ends the lease of a holder paused at %d s within 12 s", async (second) => {
    const { state, secondsUntil, player, runTo } = await open(QUEUE);
    await runTo(second);
    await player.dispatch({ type: "pause", process: A });
    expect(await secondsUntil(() => state().view.lab!.held[0]!.ending === "expired")).toBeLessThan(12);
  });

  it("keeps its speed when the lab changes, and starts at once", async () => {
    const { state, player } = await open(QUEUE);
    await startLab(player, { ...state().spec.config.lab!, servers: 5 });
    expect([state().speed, state().playing, state().view.at - originOf(state())]).toEqual(["auto", true, 0]);
    expect(state().view.status.leader).not.toBeNull();
  });

  it("shows no time before 0 while another lab's servers warm up", async () => {
    const { state, player } = await open(QUEUE);
    const times = new Set<number>();
    const unsubscribe = player.subscribe(() => times.add(shownTimeOf(state()) - originOf(state())));
    await startLab(player, { ...state().spec.config.lab!, servers: 5 });
    unsubscribe();
    expect(Math.min(...times)).toBe(0);
  });

  it("has links that keep what was followed, and whose store was shown", async () => {
    const { player, link } = await open(QUEUE);
    const focus = { followed: { kind: "client", id: "c2" }, member: "n3" as ProcessId } as const;
    focusOn(player, focus);
    const opened = await open("", await link());
    expect([opened.state().focus, opened.problems()]).toEqual([focus, []]);
  });
});

it("a fault resumes a run that stopped by itself, but not one that the user paused", async () => {
  const { state, player } = await open("?sandbox=locks");
  player.pause();
  await player.dispatch(crash("n2"));
  expect(state().playing).toBe(false);
  await player.stop();
  await player.dispatch(crash("n2"));
  expect([state().playing, hasStoppedItself(state())]).toEqual([false, true]);
  await player.dispatch(crash("n1"));
  expect([state().playing, hasStoppedItself(state())]).toEqual([true, false]);
});
