import "./open-story.ts"; // with all stories: fetched by a test, it would take that one's time
import { deflateRawSync } from "node:zlib";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import {
  type Command,
  type Coordinator,
  DEFAULT_CONFIG,
  ENGINE_VERSION,
  type Goal,
  HASH_RECIPE,
  isProcessId,
  type ProcessId,
  SECOND,
  type RunSpec,
  type RunUpdate,
} from "../../../engine/index.ts";
import { labOf, who } from "../../../engine/labs/cases/parts.ts";
import { labRunConfig } from "../../../engine/api/lock-labs.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { decodeLink, encodeLink } from "../../shared/link/link.ts";
import { type Engine, EngineFailure } from "../engine/engine.ts";
import { outgoingRun } from "../outgoing.ts";
import { linkOf } from "../testing.ts";
import { patchRunState, readRunState, type RunState, runsStore } from "../store/run-state.ts";
import { hasStoppedItself } from "../store/selectors.ts";
import { type Environment, LivePlayer } from "./live-player.ts";
import { focusOn, startStepping } from "./stack.ts";
import { startLab } from "./start-lab.ts";
import { startRun } from "./start.ts";

const SPEC: RunSpec = { seed: 3, config: DEFAULT_CONFIG };
const HASH = "00000000000000ff";
const N1: string = "n1";

function n1(): ProcessId {
  if (!isProcessId(N1)) throw new Error("n1 is an id");
  return N1;
}

/** A coordinator whose runs hold nothing but a clock; it notes what it was asked. */
class Scripted implements Coordinator {
  readonly asked: string[] = [];
  readonly at = new Map<string, number>();
  /** Virtual time that one advance manages within its budget. */
  reach = Number.POSITIVE_INFINITY;
  /** When a rule is broken. */
  breaksAt = Number.POSITIVE_INFINITY;
  hash = HASH;
  failing: Error | null = null;
  refuse = false;
  placement: "workers" | "inline" = "workers";
  /** The moments of links that are not yet reached. */
  readonly goals = new Map<string, Goal>();
  /** How far those links have loaded. */
  readonly heads = new Map<string, number>();
  /** What a record does not fit with, once the run has come to it. */
  misfitAt = Number.POSITIVE_INFINITY;

  async outlook() {
    return { legs: [], alarms: [] };
  }

  #update(runId: string, at: number): RunUpdate {
    if (this.failing !== null) throw this.failing;
    this.at.set(runId, at);
    const broken = { rule: "election-safety", event: 9, at: this.breaksAt, process: null, figures: {} };
    const violation = at >= this.breaksAt ? broken : null;
    const delta = {
      whole: true,
      violation,
      at,
      n: at,
      members: [],
      logs: {},
      clients: [],
      flights: [],
      cuts: [],
      notes: [],
    };
    return {
      delta,
      hash: this.hash,
      headAt: Math.max(at, this.heads.get(runId) ?? 0),
      headN: Math.max(at, this.heads.get(runId) ?? 0),
      placement: this.placement,
      workers: true,
      branches: 0,
      breakpointHit: null,
      goal: this.goals.get(runId) ?? null,
    };
  }
  /** @returns whether the head has reached the goal */
  #towards(runId: string, goal: Goal): boolean {
    const at = Math.min(goal.at, (this.heads.get(runId) ?? 0) + this.reach);
    if (at >= this.misfitAt) throw new Error("a command does not fit");
    this.heads.set(runId, at);
    if (at < goal.at) this.goals.set(runId, goal);
    else this.goals.delete(runId);
    return at === goal.at;
  }
  async nextHighlight() {
    return null;
  }
  async debug(): Promise<never> {
    throw new Error("these runs have no lock clients");
  }
  async setBreakpoints(runId: string, labels: readonly string[]) {
    this.asked.push(`breakpoints ${runId} ${labels.join(" ")}`);
  }
  #now(runId: string): number {
    return this.at.get(runId) ?? 0;
  }
  async open(runId: string, _spec: RunSpec, _commands: unknown, goal: Goal | null) {
    this.asked.push(`open ${runId}`);
    return this.#update(runId, goal !== null && this.#towards(runId, goal) ? goal.at : 0);
  }
  async load(runId: string) {
    this.asked.push(`load ${runId}`);
    await settle();
    const goal = this.goals.get(runId);
    return goal !== undefined && this.#towards(runId, goal) ? this.hash : null;
  }
  async loaded(runId: string) {
    return this.#update(runId, this.#now(runId));
  }
  async stopLoading(runId: string) {
    this.goals.delete(runId);
    return this.#update(runId, this.#now(runId));
  }
  budgetMs = 0;
  async advance(runId: string, to: number, budgetMs: number) {
    this.budgetMs = budgetMs;
    const from = this.#now(runId);
    this.asked.push(`advance ${to - from}`);
    return this.#update(runId, Math.min(to, from + this.reach));
  }
  async dispatch(runId: string) {
    this.asked.push("dispatch");
    const refused = this.refuse ? ({ rule: "no-leader" } as const) : null;
    return { refused, update: this.#update(runId, this.#now(runId)) };
  }
  async step(runId: string, kind: string) {
    this.asked.push(`step ${kind}`);
    return { found: true, update: this.#update(runId, this.#now(runId) + 1) };
  }
  async commandsOf() {
    this.asked.push("commandsOf");
    return [];
  }
  async stepBack(runId: string, kind: string) {
    this.asked.push(`back ${kind}`);
    return this.#update(runId, this.#now(runId) - 1);
  }
  async seek(runId: string, at: number) {
    this.asked.push(`seek ${at}`);
    return this.#update(runId, at);
  }
  async place(runId: string, placement: "workers" | "inline") {
    this.asked.push(`place ${placement}`);
    this.placement = placement;
    return this.#update(runId, this.#now(runId));
  }
  async setBranches(runId: string) {
    return this.#update(runId, this.#now(runId));
  }
  async switchBranch(runId: string, branch: number) {
    this.asked.push(`branch ${branch}`);
    return this.#update(runId, this.#now(runId));
  }
  async recording(runId: string) {
    const at = this.#now(runId);
    return { spec: SPEC, commands: [], at, n: at, hash: this.hash };
  }
  async search() {
    return {};
  }
  async disks() {
    return [];
  }
  async close(runId: string) {
    this.asked.push(`close ${runId}`);
    this.at.delete(runId);
  }
}

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** A browser whose frames come when the test says so. */
function setup(runId: string, part: Partial<Environment> = {}) {
  const coordinator = new Scripted();
  let callback: ((nowMs: number) => void) | null = null;
  let nowMs = 1_000;
  const visibility = new Set<() => void>();
  const state = { hidden: false, disposed: 0 };
  const player = new LivePlayer(runId, {
    connect: async () => ({
      coordinator,
      name: "register" as const,
      inPageBecause: null,
      lastError: () => null,
      dispose: () => {
        state.disposed += 1;
      },
    }),
    requestFrame: (wanted) => {
      callback = wanted;
      return () => {
        callback = null;
      };
    },
    isHidden: () => state.hidden,
    onVisibility: (listener) => {
      visibility.add(listener);
      return () => visibility.delete(listener);
    },
    linkBase: () => "https://example.org/",
    ...part,
  });
  return {
    coordinator,
    player,
    state,
    settle,
    /** Whether the player asked for a frame. */
    awake: () => callback !== null,
    show: (hidden: boolean) => {
      state.hidden = hidden;
      for (const listener of visibility) listener();
    },
    frame: async (dtMs = 16) => {
      nowMs += dtMs;
      const due = callback;
      callback = null;
      due?.(nowMs);
      await settle();
    },
  };
}

afterEach(() => vi.useRealTimers());

describe("stories and branches", () => {
  it("a story is recorded, opened at its start, and plays", async () => {
    const { player, coordinator } = setup("story");
    await player.restart(SPEC);
    expect(await player.openStory("crash-the-leader")).toBe(true);
    expect(coordinator.asked).toStrictEqual(["open story.1", "commandsOf", "open story.2", "close story.1"]);
    expect(readRunState("story")).toMatchObject({ playing: true, spec: { seed: 7 }, view: { at: 0 } });
  });

  it("switching to another branch pauses playback", async () => {
    const { player, coordinator } = setup("futures");
    await player.restart(SPEC);
    player.play();
    await player.switchBranch(0);
    expect(coordinator.asked.at(-1)).toBe("branch 0");
    expect(readRunState("futures").playing).toBe(false);
  });
});

describe("the frame loop", () => {
  it("requests virtual time equal to the elapsed wall time multiplied by the speed", async () => {
    const { player, coordinator, frame } = setup("pace");
    await player.restart(SPEC);
    player.play();
    await frame();
    await frame(16);
    player.setSpeed(1);
    await frame(10);
    expect(coordinator.asked).toStrictEqual(["open pace.1", "advance 1600", "advance 10000"]);
    expect(readRunState("pace").view.at).toBe(11_600);
  });

  it("at a thousandth of real time, fractions of a microsecond are not lost", async () => {
    const { player, frame } = setup("slow");
    await player.restart(SPEC);
    player.setSpeed(0.001);
    player.play();
    await frame();
    for (let i = 0; i < 10; i += 1) await frame(1.5);
    expect(readRunState("slow").view.at).toBe(15);
  });

  it("counts a late frame as 100 ms", async () => {
    const { player, frame } = setup("late");
    await player.restart(SPEC);
    player.setSpeed(1);
    player.play();
    await frame();
    await frame(60_000);
    expect(readRunState("late").view.at).toBe(100_000);
  });

  it("when the budget runs out, virtual time waits for the engine instead of building a backlog", async () => {
    const { player, coordinator, frame } = setup("budget");
    await player.restart(SPEC);
    coordinator.reach = 1_000;
    player.setSpeed(1);
    player.play();
    await frame();
    await frame(16);
    await frame(16);
    await frame(16);
    expect(coordinator.asked.slice(1)).toStrictEqual(["advance 16000", "advance 16000", "advance 16000"]);
  });

  it.each([
    [1, 12],
    [0.01, 37.5],
    ["max", 200],
  ] as const)("at speed %s, the engine may work for %d ms in a frame", async (speed, budgetMs) => {
    const { player, coordinator, frame } = setup(`budget at ${speed}`);
    await player.restart(SPEC);
    await player.seek(1_000);
    player.setSpeed(speed);
    player.play();
    await frame();
    await frame();
    expect(coordinator.budgetMs).toBe(budgetMs);
  });

  it("pauses at an invariant violation, and resumes on request", async () => {
    const { player, coordinator, frame } = setup("broken");
    await player.restart(SPEC);
    coordinator.breaksAt = 1_000;
    player.play();
    await frame();
    await frame(16);
    expect(readRunState("broken")).toMatchObject({ playing: false, view: { at: 1_600, violation: { event: 9 } } });
    player.play();
    await frame();
    await frame(16);
    expect(readRunState("broken")).toMatchObject({ playing: true, view: { at: 3_200 } });
  });

  it("seeks back to an invariant violation after overshooting it", async () => {
    const { player, coordinator, frame } = setup("overshot");
    await player.restart(SPEC);
    coordinator.breaksAt = 10_000;
    player.setSpeed(1);
    player.play();
    await frame();
    await frame(90);
    expect(coordinator.asked).toStrictEqual(["open overshot.1", "advance 90000", "seek 10000"]);
    expect(readRunState("overshot")).toMatchObject({ playing: false, view: { at: 10_000 } });
  });

  it("requests no frame while paused and unchanged", async () => {
    const { player, awake, frame } = setup("idle");
    await player.restart(SPEC);
    await frame();
    expect(awake()).toBe(false);
    player.play();
    await frame();
    expect(awake()).toBe(true);
    player.pause();
    await frame();
    await frame();
    expect(awake()).toBe(false);
  });

  it("stops while the page is hidden, and resumes without a time jump", async () => {
    const { player, awake, frame, show } = setup("hidden");
    await player.restart(SPEC);
    player.play();
    await frame();
    show(true);
    await frame(50);
    expect(awake()).toBe(false);
    show(false);
    await frame(5_000);
    await frame(10);
    expect(readRunState("hidden").view.at).toBe(1_000);
  });

  it("calls its listeners once per changed frame, with the store's current state", async () => {
    const { player, frame } = setup("draw");
    const drawn: number[] = [];
    const off = player.onFrame((view, nowUs) => {
      expect(view).toBe(readRunState("draw").view);
      drawn.push(nowUs);
    });
    await player.restart(SPEC);
    await frame();
    await player.step("event");
    await frame();
    await frame();
    off();
    await player.step("event");
    await frame();
    expect(drawn).toStrictEqual([0, 1]);
  });
});

describe("maximum speed", () => {
  it("moves the members into one thread, and back on slowing down", async () => {
    const { player, coordinator, frame, settle } = setup("max");
    await player.restart(SPEC);
    coordinator.reach = 5_000;
    player.setSpeed("max");
    player.play();
    await settle();
    await frame();
    await frame();
    expect(readRunState("max")).toMatchObject({ placement: "inline", view: { at: 10_000 } });
    player.setSpeed(1);
    await settle();
    expect(readRunState("max").placement).toBe("workers");
    expect(coordinator.asked.filter((asked) => asked.startsWith("place"))).toStrictEqual([
      "place inline",
      "place workers",
    ]);
  });

  it("moves the members into one thread from 10× speed upwards", async () => {
    const { player, coordinator, settle } = setup("quick");
    await player.restart(SPEC);
    for (const speed of [1, 10, "max", 10, 1] as const) {
      player.setSpeed(speed);
      await settle();
    }
    expect(coordinator.asked).toStrictEqual(["open quick.1", "place inline", "place workers"]);
  });

  it("when slowed down while the engine is far ahead, continues at once from where the engine stops", async () => {
    const { player, coordinator, frame, settle } = setup("slowed");
    await player.restart(SPEC);
    coordinator.reach = 5_000_000;
    player.setSpeed("max");
    player.play();
    await settle();
    const running = frame();
    player.setSpeed(1);
    await running;
    await settle();
    const { at } = readRunState("slowed").view;
    expect(at).toBe(5_000_000);
    await frame(16);
    await frame(16);
    expect(readRunState("slowed").view.at).toBeGreaterThan(at);
  });

  it("when slowed down during a frame, continues from the time requested at the previous speed", async () => {
    const { player, frame, settle } = setup("slowed-there");
    await player.restart(SPEC);
    player.setSpeed(10);
    player.play();
    await frame();
    const running = frame(100);
    player.setSpeed(0.01);
    await running;
    await settle();
    expect(readRunState("slowed-there").view.at).toBe(1_000_000);
    await frame(16);
    expect(readRunState("slowed-there").view.at).toBe(1_000_160);
  });
});

describe("stepping, seeking and commands", () => {
  it("a step pauses first, and playback continues from the new position", async () => {
    const { player, coordinator, frame } = setup("step");
    await player.restart(SPEC);
    player.play();
    await player.step("role");
    expect(readRunState("step").playing).toBe(false);
    await player.stepBack("message");
    player.play();
    await frame();
    await frame(1);
    expect(coordinator.asked).toStrictEqual(["open step.1", "step role", "back message", "advance 100"]);
  });

  it("only the latest of several pending seeks is executed", async () => {
    const { player, coordinator } = setup("seek");
    await player.restart(SPEC);
    await Promise.all([1, 2, 3, 4.7, -5, 9.2].map((at) => player.seek(at)));
    expect(coordinator.asked).toStrictEqual(["open seek.1", "seek 9"]);
    await player.seek(4);
    expect(readRunState("seek").view.at).toBe(4);
  });

  it("a rejection is returned and stored, a repeat counts as a new one, and an accepted command clears it", async () => {
    const { player, coordinator } = setup("refuse");
    await player.restart(SPEC);
    coordinator.refuse = true;
    const command = { type: "crash", process: n1() } as const;
    expect(await player.dispatch(command)).toStrictEqual({ rule: "no-leader" });
    expect(readRunState("refuse").refused).toMatchObject({ serial: 1, command });
    await player.dispatch(command);
    expect(readRunState("refuse").refused?.serial).toBe(2);
    coordinator.refuse = false;
    expect(await player.dispatch(command)).toBeNull();
    expect(readRunState("refuse").refused).toBeNull();
  });

  it("calls run one at a time, in request order", async () => {
    const { player, coordinator } = setup("order");
    await Promise.all([player.restart(SPEC), player.step("event"), player.dispatch({ type: "heal" }), player.seek(2)]);
    expect(coordinator.asked).toStrictEqual(["open order.1", "step event", "dispatch", "seek 2"]);
  });
});

describe("links", () => {
  const run = { spec: SPEC, commands: [], at: 77, n: 77, hash: HASH };
  async function linkWith(part: object): Promise<string> {
    const link = await encodeLink({ ...run, ...part });
    return link.ok ? link.value : "";
  }

  it("a shared run reopens paused at its position", async () => {
    const { player } = setup("share");
    await player.restart(SPEC);
    await player.seek(77);
    const link = await linkOf(player);
    if (!link.ok) throw new Error(link.problem.why);
    const other = setup("share-2");
    expect(await other.player.loadLink(`#${link.value}`)).toBeNull();
    expect(readRunState("share-2")).toMatchObject({ status: "open", playing: false, view: { at: 77 }, problems: [] });
  });

  it("reports a hash mismatch, and keeps the run open", async () => {
    const { player, coordinator } = setup("diverge");
    coordinator.hash = "1111111111111111";
    expect(await player.loadLink(await linkWith({}))).toBeNull();
    const { problems, status } = readRunState("diverge");
    expect(status).toBe("open");
    expect(problems).toMatchObject([{ kind: "diverged", n: 77, expected: HASH, actual: "1111111111111111" }]);
  });

  it("reports an invalid link, and keeps the current run", async () => {
    const { player, coordinator, frame } = setup("bad-link");
    await player.restart(SPEC);
    player.play();
    await frame();
    expect(await player.loadLink("#s=1.AAAAAAAA")).toStrictEqual({ why: "damaged" });
    await frame(10);
    expect(readRunState("bad-link")).toMatchObject({ playing: true, view: { at: 1_000 } });
    expect(readRunState("bad-link").problems).toStrictEqual([{ kind: "link", link: { why: "damaged" }, kept: true }]);
    expect(coordinator.asked).toStrictEqual(["open bad-link.1", "advance 1000"]);
  });

  it("a link that the engine cannot replay leaves the current run unchanged", async () => {
    const { player, coordinator } = setup("no-replay");
    await player.restart(SPEC);
    coordinator.failing = new Error("command 3 makes no sense");
    expect(await player.loadLink(await linkWith({}))).toMatchObject({ why: "not-replayable" });
    coordinator.failing = null;
    await player.step("event");
    expect(readRunState("no-replay")).toMatchObject({ status: "open", view: { at: 1 } });
  });
});

describe("links, with the real engine", () => {
  const connect: Environment["connect"] = async (name) => ({
    name,
    coordinator: inPageCoordinator(),
    inPageBecause: null,
    lastError: () => null,
    dispose: () => undefined,
  });
  const forge = (part: object): string => {
    const body = { v: ENGINE_VERSION, ...SPEC, commands: [], at: 0, n: 0, hash: HASH, ...part };
    return `#s=1.${deflateRawSync(JSON.stringify(body)).toString("base64url")}`;
  };
  const problemsOf = (runId: string) => readRunState(runId).problems.filter(({ kind }) => kind !== "no-workers");

  it("does not compare a hash computed with another hash recipe", async () => {
    const { player } = setup("recipe", { connect });
    await player.loadLink(forge({ recipe: HASH_RECIPE }));
    expect(problemsOf("recipe")).toMatchObject([{ kind: "diverged" }]);
    await player.loadLink(forge({ recipe: HASH_RECIPE + 1 }));
    expect(problemsOf("recipe")).toStrictEqual([]);
  });

  it("replays an older engine's commands by time, and shows a notice until another run opens", async () => {
    const { player } = setup("older", { connect });
    const crash = { n: 999, at: 400_000, command: { type: "crash", process: N1 } };
    expect(await player.loadLink(forge({ v: 7, commands: [crash, crash], n: 1_000, at: 500_000 }))).toBeNull();
    const { at, members } = readRunState("older").view;
    expect([at, members.get(n1())?.liveness]).toStrictEqual([500_000, "crashed"]);
    expect(problemsOf("older")).toMatchObject([
      { kind: "retold", by: "older", leftOut: [{ why: { rule: "already-down" } }] },
    ]);
    await player.restart(SPEC);
    expect(problemsOf("older")).toStrictEqual([]);
  });

  it("a link identifies the message that a command drops", async () => {
    const { player } = setup("marks", { connect });
    await player.restart(SPEC);
    await player.step("message");
    await player.dispatch({ type: "drop", message: 1 });
    const link = await linkOf(player);
    const commands = [{ mark: { kind: "RequestVote", after: 0, count: 1 } }];
    expect(link.ok && decodeLink(`#${link.value}`)).toMatchObject({ value: { commands } });
  });

  it("a link omits later commands if they exceed a limit", async () => {
    const { player } = setup("future", { connect });
    await player.restart(SPEC, [{ n: 3_000_000, at: 9e9, command: { type: "heal" } }]);
    const link = await linkOf(player);
    expect(link.ok && decodeLink(`#${link.value}`)).toMatchObject({ value: { commands: [] } });
  });
});

describe("a link to a long run", () => {
  const link = async (): Promise<string> => {
    const made = await encodeLink({ spec: { ...SPEC, seed: 4 }, commands: [], at: 50, n: 50, hash: HASH });
    return made.ok ? made.value : "";
  };

  const onItsWay = (runId: string): Promise<void> =>
    new Promise((resolve) => {
      const off = runsStore.subscribe(() => {
        if (readRunState(runId).goal === null) return;
        off();
        resolve();
      });
    });

  it("shows progress while loading, and plays from its position if asked to", async () => {
    const { player, coordinator } = setup("long");
    coordinator.reach = 20;
    const seen: (readonly [number, number | undefined])[] = [];
    const off = runsStore.subscribe(() => {
      const { headAt, goal } = readRunState("long");
      seen.push([headAt, goal?.at]);
    });
    expect(await player.loadLink(await link(), true)).toBeNull();
    off();
    expect(seen).toContainEqual([20, 50]);
    expect(seen).toContainEqual([40, 50]);
    expect(readRunState("long")).toMatchObject({ goal: null, playing: true, view: { at: 50 }, problems: [] });
    expect(coordinator.asked).toStrictEqual(["open long.1", "load long.1", "load long.1", "seek 50"]);
  });

  it("stays at a position chosen while loading, and still checks the hash", async () => {
    const { player, coordinator } = setup("long-left");
    coordinator.reach = 1;
    coordinator.hash = "1111111111111111";
    const opening = player.loadLink(await link(), true);
    await onItsWay("long-left");
    await settle();
    await player.step("event");
    expect(await opening).toBeNull();
    expect(readRunState("long-left")).toMatchObject({
      goal: null,
      playing: false,
      headAt: 50,
      view: { at: 1 },
      problems: [{ kind: "diverged" }],
    });
  });

  it("runs a command that is typed while it loads at its position", async () => {
    const { player, coordinator } = setup("long-typed");
    coordinator.reach = 10;
    const opening = player.loadLink(await link());
    await onItsWay("long-typed");
    await player.dispatch({ type: "console", client: n1(), input: { do: "line", text: "put a 1" } });
    expect(await opening).toBeNull();
    expect(coordinator.asked.slice(-2)).toStrictEqual(["seek 50", "dispatch"]);
  });

  it("says how much was loaded if it is cancelled", async () => {
    const { player, coordinator } = setup("long-cancelled");
    coordinator.reach = 1;
    const opening = player.loadLink(await link(), true);
    await onItsWay("long-cancelled");
    await player.stopLoading();
    expect(await opening).toBeNull();
    const { headAt, playing, problems } = readRunState("long-cancelled");
    expect(playing).toBe(false);
    expect(problems).toStrictEqual([{ kind: "partly-loaded", loaded: headAt, of: 50 }]);
    expect(headAt).toBeLessThan(50);
  });

  it("restores the previous run if the link does not match its record", async () => {
    const { player, coordinator, frame } = setup("long-misfit");
    await player.restart(SPEC);
    player.play();
    await frame();
    await frame(10);
    coordinator.reach = 20;
    coordinator.misfitAt = 50;
    expect(await player.loadLink(await link())).toMatchObject({ why: "not-replayable" });
    const runId = readRunState("long-misfit");
    expect(runId).toMatchObject({ goal: null, playing: true, spec: SPEC, view: { at: 1_000 } });
    expect(runId.problems).toMatchObject([{ kind: "link", kept: true }]);
    expect(coordinator.asked.at(-1)).toBe("close long-misfit.2");
  });

  it("is superseded by a run that is requested while it loads", async () => {
    const { player, coordinator } = setup("long-other");
    coordinator.reach = 1;
    const opening = player.loadLink(await link(), true);
    await onItsWay("long-other");
    expect(await player.restart(SPEC)).toBe(true);
    expect(await opening).toBeNull();
    expect(readRunState("long-other")).toMatchObject({ goal: null, playing: false, spec: SPEC, view: { at: 0 } });
  });
});

describe("starting from a URL", () => {
  it("plays a run configured by the URL parameters, and reports invalid values", async () => {
    const { player } = setup("address");
    await startRun(player, { search: "?members=3&speed=1&seed=x", hash: "#top" });
    const runId = readRunState("address");
    expect(runId).toMatchObject({ playing: true, speed: 1, spec: { seed: 7, config: { members: 3 } } });
    expect(runId.problems).toStrictEqual([{ kind: "parameter", name: "seed", value: "x" }]);
  });

  it("opens a story by id; an unknown id is reported, and the default run plays", async () => {
    const { player } = setup("story-address");
    await startRun(player, { search: "?story=leader-dies&speed=10", hash: "" }, false);
    expect(readRunState("story-address")).toMatchObject({ story: "leader-dies", playing: false, speed: 10 });

    const lost = setup("no-story");
    await startRun(lost.player, { search: "?story=none", hash: "" });
    const { playing, spec, problems } = readRunState("no-story");
    expect({ playing, seed: spec?.seed }).toStrictEqual({ playing: true, seed: 7 });
    expect(problems).toStrictEqual([{ kind: "parameter", name: "story", value: "none", nearest: expect.any(String) }]);
  });

  it("opens a Raft story with its safety rule off, unless another run is requested meanwhile", async () => {
    const { player, coordinator } = setup("raft-story");
    await startRun(player, { search: "?story=figure-8", hash: "" });
    expect(coordinator.asked).toStrictEqual(["commandsOf", "open raft-story.1"]);
    expect(readRunState("raft-story")).toMatchObject({ story: "figure-8", playing: true });

    const quicker = setup("quicker-than-story");
    const starting = startRun(quicker.player, { search: "?story=figure-8", hash: "" });
    await quicker.player.restart({ ...SPEC, seed: 5 });
    await starting;
    expect(readRunState("quicker-than-story")).toMatchObject({ spec: { seed: 5 }, problems: [], story: undefined });
  });

  it("a run requested before the URL is read takes precedence", async () => {
    const { player } = setup("quicker");
    const starting = startRun(player, { search: "?seed=9", hash: "" });
    await player.restart({ ...SPEC, seed: 5 });
    await starting;
    expect(readRunState("quicker").spec?.seed).toBe(5);
  });

  it("a run requested while a story is being recorded takes precedence", async () => {
    const { player } = setup("restless");
    await player.restart(SPEC);
    const storyOpening = player.openStory("figure-8");
    const opened = player.restart({ ...SPEC, seed: 5 });
    expect(await Promise.all([storyOpening, opened])).toStrictEqual([false, true]);
    expect(readRunState("restless").spec?.seed).toBe(5);
  });

  it("a run without autoplay stays paused, unless the URL has autoplay=1", async () => {
    await startRun(setup("waits").player, { search: "", hash: "" }, false);
    await startRun(setup("plays").player, { search: "?autoplay=1", hash: "" }, false);
    await startRun(setup("asked").player, { search: "?autoplay=0", hash: "" });
    expect(["waits", "plays", "asked"].map((id) => readRunState(id).playing)).toStrictEqual([false, true, false]);
  });

  it("a link overrides the parameters, which apply if the link cannot be opened", async () => {
    const link = await encodeLink({ spec: SPEC, commands: [], at: 5, n: 5, hash: HASH });
    if (!link.ok) throw new Error(link.problem.why);
    await startRun(setup("linked").player, { search: "?seed=9", hash: `#${link.value}` });
    expect(readRunState("linked")).toMatchObject({ playing: false, spec: { seed: 3 }, view: { at: 5 } });
    await startRun(setup("unlinked").player, { search: "?seed=9", hash: "#s=1.AAAAAAAA" });
    const runId = readRunState("unlinked");
    expect(runId).toMatchObject({ playing: true, spec: { seed: 9 }, problems: [{ kind: "link", kept: false }] });
  });
});

describe("real failures", () => {
  it("reports a missing engine, and can start once an engine is available", async () => {
    let broken = true;
    const coordinator = new Scripted();
    const { player } = setup("no-engine", {
      connect: async () => {
        if (broken) throw new EngineFailure("workers are forbidden");
        return {
          name: "register" as const,
          coordinator,
          inPageBecause: "forbidden",
          lastError: () => null,
          dispose: () => undefined,
        };
      },
    });
    expect(await player.restart(SPEC)).toBe(false);
    expect(readRunState("no-engine")).toMatchObject({
      status: "failed",
      problems: [{ kind: "engine-start", detail: "EngineFailure: workers are forbidden" }],
    });
    broken = false;
    expect(await player.restart(SPEC)).toBe(true);
    expect(readRunState("no-engine").status).toBe("open");
  });

  it("an engine that throws stops the run and is discarded, and a restart gets a new one", async () => {
    const { player, coordinator, state, frame } = setup("throws");
    await player.restart(SPEC);
    player.play();
    coordinator.failing = new Error("assertion");
    await frame();
    await frame();
    expect(readRunState("throws")).toMatchObject({ status: "failed", playing: false });
    expect(readRunState("throws").problems).toStrictEqual([{ kind: "engine-failed", detail: "Error: assertion" }]);
    expect(state.disposed).toBe(1);
    expect(await player.dispatch({ type: "heal" })).toBeNull();
    coordinator.failing = null;
    expect(await player.restart(SPEC)).toBe(true);
    expect(readRunState("throws").status).toBe("open");
  });

  it("keeps the current run when a new run's engine bundle cannot be fetched", async () => {
    const coordinator = new Scripted();
    const { player } = setup("unfetched", {
      connect: async (name) => {
        if (name !== "register") throw new TypeError("Failed to fetch");
        return { coordinator, name, inPageBecause: null, lastError: () => null, dispose: () => undefined };
      },
    });
    await player.restart(SPEC);
    player.play();
    expect(await player.restart({ ...SPEC, config: { ...DEFAULT_CONFIG, system: "etcd" } })).toBe(false);
    expect(await player.openStory("leader-dies")).toBe(false);
    expect(readRunState("unfetched")).toMatchObject({
      status: "open",
      playing: true,
      spec: SPEC,
      problems: [{ kind: "engine-start" }],
    });
  });

  it("sends no more requests to the shared engine when closed while a run is opening", async () => {
    const { player, coordinator } = setup("closed");
    await Promise.all([player.restart(SPEC), player.close(), player.placeInline()]);
    expect(coordinator.asked).toStrictEqual(["open closed.1", "close closed.1"]);
  });

  it("does not open a story when closed while that story is being recorded", async () => {
    const { player, coordinator } = setup("closed-early");
    await Promise.all([player.openStory("leader-dies"), player.close()]);
    expect(coordinator.asked).toStrictEqual(["commandsOf"]);
  });

  it("detects an unresponsive engine", async () => {
    vi.useFakeTimers();
    const { player, coordinator } = setup("silent");
    await player.restart(SPEC);
    coordinator.step = () => new Promise<never>(() => undefined);
    const step = player.step("event");
    await vi.advanceTimersByTimeAsync(60_000);
    expect(readRunState("silent"), "slow is not broken").toMatchObject({ status: "open", problems: [] });
    await vi.advanceTimersByTimeAsync(60_000);
    await step;
    expect(readRunState("silent")).toMatchObject({ status: "failed", problems: [{ kind: "engine-failed" }] });
  });

  it("reports the same problem only once until it is dismissed", async () => {
    const { player } = setup("twice");
    player.report({ kind: "parameter", name: "seed", value: "x" });
    player.report({ kind: "parameter", name: "seed", value: "x" });
    const [problem] = readRunState("twice").problems;
    expect(readRunState("twice").problems).toHaveLength(1);
    if (problem !== undefined) player.dismissProblem(problem);
    expect(readRunState("twice").problems).toStrictEqual([]);
  });
});

const LAB = labOf("etcd-fair", "mended", [who(0)]);
const LAB_SPEC: RunSpec = { seed: 3, config: labRunConfig(LAB) };
const HEAL: Command = { type: "heal" };

/** A player that is closed after the test, with an engine of any bundle that it asks for. */
function temporary(engine: Partial<Engine> = {}) {
  const bundles: string[] = [];
  const page = setup("temporary", {
    connect: async (name) => {
      const { coordinator } = page;
      bundles.push(name);
      return { name, coordinator, inPageBecause: null, lastError: () => null, dispose: () => undefined, ...engine };
    },
  });
  onTestFinished(() => page.player.close());
  return { ...page, bundles, read: () => readRunState("temporary") };
}

describe("a run that has stopped by itself", () => {
  it.each<[string, Command, boolean, boolean]>([
    ["an action", HEAL, false, true],
    ["a rejected action", HEAL, true, false],
    ["a change of settings", { type: "settings" } as Command, false, false],
    ["a change of fencing", { type: "fence" } as Command, false, false],
  ])("plays on only if there are consequences to watch: %s", async (_, command, isRefused, playing) => {
    const { player, coordinator, read } = temporary();
    await player.restart(SPEC);
    await player.stop(5);
    coordinator.refuse = isRefused;
    await player.dispatch(command);
    expect(read()).toMatchObject({ playing, stoppedAt: playing ? undefined : 5 });
  });

  it.each<[string, (player: LivePlayer) => unknown]>([
    ["a seek", (player) => player.seek(1)],
    ["a new run", (player) => player.restart(SPEC)],
    ["playing and pausing", (player) => [player.play(), player.pause()]],
    [
      "playing during a stop",
      (player) => {
        const stopped = player.stop();
        player.play();
        return stopped.then(() => player.pause());
      },
    ],
  ])("counts as paused by the user after %s, so that an action does not start it", async (_, act) => {
    const { player, read } = temporary();
    await player.restart(SPEC);
    await player.stop();
    await act(player);
    await player.dispatch(HEAL);
    expect(read().playing).toBe(false);
  });

  it("has stopped where the pending calls leave it", async () => {
    const { player, read } = temporary();
    await player.restart(SPEC);
    await Promise.all([player.seek(9), player.stop()]);
    expect(read().stoppedAt).toBe(9);
  });

  it.each<[string, Partial<RunState>, number, number]>([
    ["the end of a plan", {}, Number.POSITIVE_INFINITY, 80_000],
    ["a violation", {}, 10_000, 10_000],
    ["a violation that is overshot by only 20 ms", {}, 60_000, 80_000],
    ["a violation beyond the record", { recordEndsAt: 0 }, 10_000, 80_000],
  ])("is the result of %s", async (_, state, breaksAt, at) => {
    const { player, coordinator, frame, read } = temporary();
    await player.restart(SPEC);
    patchRunState(player.runId, { speed: 1, ...state });
    coordinator.breaksAt = breaksAt;
    player.playPlan([{ to: breaksAt > SECOND ? 80_000 : SECOND, factor: 1 }]);
    await frame();
    await frame(80);
    expect([read().playing, read().view.at, hasStoppedItself(read())]).toEqual([false, at, true]);
  });
});

describe("a run that opens at a recorded moment", () => {
  async function opening(engine: Partial<Engine> = {}) {
    const page = temporary(engine);
    const update = await new Scripted().seek("", 77);
    const opened = page.player.openAt({
      story: "s",
      spec: LAB_SPEC,
      speed: 1,
      commands: [],
      update,
    } as never);
    return { ...page, opened };
  }

  it("is shown before the engine has loaded, and a repeated click counts once until then", async () => {
    const { player, coordinator, opened, read } = await opening();
    expect(read()).toMatchObject({ status: "open", story: "s", spec: LAB_SPEC, view: { at: 77 } });
    await Promise.all([
      player.dispatch(HEAL),
      player.dispatch(HEAL),
      player.dispatch({ type: "crash", process: n1() }),
    ]);
    await opened;
    expect(coordinator.asked).toEqual(["open temporary.1", "dispatch", "dispatch"]);
    await player.dispatch(HEAL);
    await player.dispatch(HEAL);
    expect([read().actionTimes, player.latestRequest]).toEqual([[77, 77, 77, 77], 1]);
  });

  describe("with a recorded answer", () => {
    const crash = { type: "crash", process: n1() } as const;

    async function answering() {
      const page = temporary();
      const [update, crashed] = [await new Scripted().seek("", 77), await new Scripted().seek("", 78)];
      const answer = { command: crash, recording: { commands: [{ n: 0, at: 77, command: crash }] }, update: crashed };
      const opened = page.player.openAt({ spec: LAB_SPEC, speed: 1, commands: [], update, answer } as never);
      return { ...page, opened };
    }

    it("shows that at once, and does not send its command", async () => {
      const { player, coordinator, opened, read } = await answering();
      void player.dispatch(crash);
      expect(read()).toMatchObject({
        view: { at: 78 },
        isEdited: true,
        actionTimes: [78],
        recording: { commands: [{ command: crash }] },
      });
      await opened;
      expect(coordinator.asked).toEqual(["open temporary.1"]);
    });

    it.each([
      ["another command", (player: LivePlayer) => player.dispatch(HEAL)],
      ["a step", (player: LivePlayer) => player.step("event")],
    ])("sends the command if %s waits before it", async (_, act) => {
      const { player, coordinator, opened, read } = await answering();
      const done = Promise.all([act(player), player.dispatch(crash), opened]);
      expect(read().view.at).toBe(77);
      await done;
      expect(coordinator.asked.at(-1)).toBe("dispatch");
    });
  });

  it("keeps the home page's engine for another etcd lab, but not for diagrams", async () => {
    const { player, bundles, opened } = await opening();
    await opened;
    await player.restart(LAB_SPEC);
    expect([bundles, player.ownEngine()]).toEqual([["etcd"], null]);
    await player.restart(SPEC);
    expect(player.ownEngine()?.name).toBe("register");
  });

  it("loads the console for the first run that has one, and keeps that engine", async () => {
    const { player, bundles, opened } = await opening();
    await opened;
    await player.restart({ ...SPEC, config: { ...SPEC.config, system: "etcd", etcd: { console: true } } });
    await player.restart(LAB_SPEC);
    expect([bundles, player.ownEngine()]).toEqual([["etcd", "etcd-console"], null]);
  });

  it("reports an engine that fails to open it", async () => {
    const { opened, read } = await opening({
      coordinator: Object.assign(new Scripted(), { failing: new Error("no") }),
    });
    await opened;
    expect(read()).toMatchObject({ status: "failed", problems: [{ detail: "Error: no" }] });
  });
});

describe("the recording", () => {
  it("arrives in the state before a command's call returns", async () => {
    const { player, coordinator, read } = temporary();
    await player.restart(SPEC);
    const recording = { spec: SPEC, commands: [{ n: 1, at: 1, command: HEAL }] };
    Object.assign(coordinator, { recording: () => settle().then(() => recording) });
    await player.dispatch(HEAL);
    expect(read().recording).toBe(recording);
  });

  it("is not kept for a run with real clients, whose requests may contain passwords", async () => {
    const { player, read } = temporary();
    await player.restart(SPEC);
    expect(read().recording).toBeDefined();
    await player.restart({ ...SPEC, config: { ...SPEC.config, system: "etcd", etcd: { outside: { ports: [] } } } });
    await player.dispatch(HEAL);
    expect(read().recording).toBeUndefined();
  });
});

it("an engine on the main thread gets a short budget even at maximum speed", async () => {
  const { player, coordinator, frame } = temporary({ inPageBecause: "no workers" });
  await player.restart(SPEC);
  patchRunState(player.runId, { speed: "max" });
  player.play();
  await frame();
  expect(coordinator.budgetMs).toBe(12);
});

describe("the whole stack", () => {
  /** Every view has an etcd part and a client that is held back. */
  async function stack(state: Partial<RunState> = {}) {
    const page = temporary();
    const { player, coordinator } = page;
    const show = player.show.bind(player);
    const lab = { fields: { clients: [{ held: true, liveness: "running" }] } };
    player.show = (update) =>
      show({
        ...update,
        delta: { ...update.delta, parts: { etcd: { fields: { revision: 1 } }, lab } },
      } as unknown as RunUpdate);
    player.debug = async (request) => {
      coordinator.asked.push(request.do);
      return null;
    };
    await player.restart(LAB_SPEC);
    patchRunState(player.runId, { isStack: true, ...state });
    coordinator.asked.length = 0;
    return page;
  }

  it("pauses and rewinds for stepping, which ends on play and leaves the rest of the focus", async () => {
    const { player, coordinator, read } = await stack({ playing: true, focus: { member: n1() } });
    await startStepping(player);
    expect([coordinator.asked, read().playing]).toEqual([["restart"], false]);
    expect(player.info().view).toMatchObject({ stack: true, focus: { member: N1, isStepping: true } });
    player.play();
    expect(read().focus).toEqual({ member: N1 });
  });

  it.each([
    ["event", undefined, ["release"]],
    ["event", true, []],
    ["stage:1/2", true, []],
    ["lock", true, ["release"]],
    ["step:c1", true, ["release"]],
  ] as const)("releases held clients if a step needs them: %s, stepping: %s", async (kind, isStepping, before) => {
    const { player, coordinator } = await stack({ focus: { isStepping } });
    await player.step(kind);
    expect(coordinator.asked).toEqual([...before, `step ${kind}`]);
  });

  it.each([
    [true, { playing: false, focus: { isStepping: true } }],
    [undefined, { playing: true, focus: undefined }],
  ] as const)(
    "starts another lab after its warm-up, with the same seed; stepping: %s",
    async (isStepping, expected) => {
      const { player, read } = await stack({ focus: { isStepping, member: n1() } });
      const lab = { ...LAB, variant: "published" };
      await startLab(player, lab);
      expect(read()).toMatchObject({ spec: { seed: 3, config: { lab } }, view: { at: lab.warmUp } });
      expect({ playing: read().playing, focus: read().focus }).toEqual(expected);
    },
  );

  it.each([true, undefined] as const)(
    "leaves the stack for a lock that has no picture; stepping: %s",
    async (isStepping) => {
      const { player, read } = await stack({ speed: "auto", focus: { isStepping } });
      await startLab(player, { ...LAB, system: "redlock" });
      expect(read()).toMatchObject({ isStack: false, speed: 1, playing: !isStepping });
    },
  );

  it("leaves the run alone if the other lab does not open", async () => {
    const { player, coordinator, read } = await stack();
    coordinator.open = () => Promise.reject(new Error("no"));
    await startLab(player, LAB);
    expect(read()).toMatchObject({ playing: false, view: { at: 0 } });
  });

  it.each([
    [true, { from: 38 * SECOND, to: 58 * SECOND }],
    [false, undefined],
  ])("if shown (%s), is exported, from 2 s before an action to 18 s after it", async (isStack, proposed) => {
    const loadedStory = { plot: { startsAt: 10 * SECOND } } as RunState["loadedStory"];
    const { player, coordinator } = await stack({ isStack, loadedStory, headAt: 100 * SECOND });
    const recordExcerpt = vi.fn<() => void>();
    const span = { from: 0, to: 90 * SECOND };
    Object.assign(coordinator, { recordExcerpt });
    patchRunState(player.runId, { actionTimes: [50 * SECOND] });
    expect(player.info()).toMatchObject({ span, proposed });
    await outgoingRun(player).scenes(span);
    expect(recordExcerpt).toHaveBeenCalledWith(expect.anything(), {
      ...span,
      origin: 10 * SECOND,
      hasStack: isStack,
      hasViews: true,
    });
  });

  it.each([
    ["key", undefined, true],
    ["key", {}, false],
    ["lease", {}, true],
  ] as const)("shares a followed %s unless it may be a real client's key (%j)", async (kind, outside, isShared) => {
    const { player } = await stack({ spec: { seed: 3, config: { ...LAB_SPEC.config, etcd: { outside } } } as RunSpec });
    const followed = { kind, id: "secret" };
    focusOn(player, { followed, member: n1() });
    expect(player.info().view.focus).toEqual({ member: N1, ...(isShared && { followed }) });
  });

  it("shares no focus while it is hidden", async () => {
    const { player, read } = await stack({ isStack: false, focus: { member: n1() } });
    expect(player.info().view).toEqual({ speed: read().speed });
  });
});

describe("opening a link", () => {
  const source = { text: "x", runtime: { runtime: "1" }, holder: "key", hasFixedWork: false, addresses: [] } as const;
  const own = labRunConfig({ ...labOf("own-redis", "program", [who(0)], {}, { servers: 1 }), source });

  function linkTo(part: object): string {
    const body = { v: ENGINE_VERSION, ...SPEC, commands: [], at: 0, n: 0, hash: HASH, recipe: HASH_RECIPE, ...part };
    return `#s=1.${deflateRawSync(JSON.stringify(body)).toString("base64url")}`;
  }

  it("restores the focus of the whole stack", async () => {
    const { player, read } = temporary();
    await player.loadLink(linkTo({ view: { stack: true, focus: { member: N1 } } }));
    expect(read()).toMatchObject({ isStack: true, focus: { member: N1 } });
  });

  it.each<[string, object, boolean, object]>([
    ["a newer engine", { v: ENGINE_VERSION + 1 }, false, { kind: "retold", by: "newer" }],
    ["a program that diverges on this runtime", { config: own }, true, { kind: "retold", by: "older" }],
    ["a program that still fits", { config: own }, false, { kind: "diverged" }],
  ])("compares hashes only in an exact replay: %s", async (_, part, diverges, problem) => {
    const { player, coordinator, read } = temporary();
    const rerunCommands = async () => ({ leftOut: [] });
    Object.assign(coordinator, { hash: "other", rerunCommands, divergesOnThisRuntime: async () => diverges });
    await player.loadLink(linkTo(part));
    expect(read().problems).toMatchObject([problem]);
  });

  it.each([
    ["too-large", async () => null],
    ["not-replayable", () => Promise.reject(new Error("no"))],
  ])("reports an approximate replay that is %s", async (why, rerunCommands) => {
    const { player, coordinator } = temporary();
    Object.assign(coordinator, { rerunCommands });
    expect(await player.loadLink(linkTo({ v: 7 }))).toMatchObject({ why });
  });
});
