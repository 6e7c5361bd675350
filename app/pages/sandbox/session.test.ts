import { deflateRawSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { DEFAULT_CONFIG, type RunRecording, type RunSpec } from "../../../engine/index.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import {
  forgetRunState,
  patchRunState,
  readRunState,
  type RunState,
  runsStore,
} from "../../playback/store/run-state.ts";
import { etcdMirror, labView } from "../../playback/store/testing.ts";
import type { HistoryEntry } from "../../shared/url/history.ts";
import { useEditorState } from "./editor-state.ts";
import type { Opening } from "../../playback/live/opening.ts";
import { forgetRuns, KEPT_MAX, loadRun, type Place, rememberRun, storeRun } from "./saved-runs.ts";
import { editParameter, sandboxNamedAlone, urlOf, withStack } from "./session-urls.ts";
import { switchRules } from "./switch-rules.ts";

const SITE = "https://a.example/";
const RUN = "session-test";
const HOME = { story: "lock-queue", speed: "auto" } as Opening;
const LOCK = { seed: 1, config: { ...DEFAULT_CONFIG, system: "etcd", lab: {} } } as RunSpec;
const PATIENCE = { interval: 1, timeout: 5_000 };

const listeners = new Map<string, () => void>();
const cleanups: (() => void)[] = [];
const stored = new Map<string, string>();
/** The player's calls that open, play or restart a run. */
let calls: string[] = [];
let player: LivePlayback;

const state = (): RunState => readRunState(RUN);
const change = (part: Partial<RunState>): void => patchRunState(RUN, part);
const recordingOf = (spec: RunSpec, commands: unknown[] = []) => ({ spec, commands }) as unknown as RunRecording;
const path = (): string => location.href.slice(SITE.length);

function visit(url: string, entry: HistoryEntry | null = null): void {
  const write = (next: unknown, _: string, to = ""): void => {
    Object.assign(history, { state: next });
    location.href = new URL(to, location.href).href;
  };
  vi.stubGlobal("location", new URL(url, SITE));
  vi.stubGlobal("history", { state: entry, pushState: write, replaceState: write, back: () => calls.push("back") });
}

/** Opens every run at once, without an engine. A link or a saved run is a lock, and the file "damaged" fails. */
function fakePlayer(): LivePlayback {
  const open = (call: string, spec: RunSpec, story?: string): boolean => {
    calls.push(call);
    fake.latestRequest += 1;
    const view = etcdMirror({}, { lab: spec.config.lab ? labView() : null });
    change({ status: "open", spec: { ...spec }, story, view, recording: recordingOf(spec) });
    return true;
  };
  const fake = {
    runId: RUN,
    latestRequest: 0,
    subscribe: (listener: () => void) => cleanups.push(runsStore.subscribe(listener)),
    info: () => ({ view: {} }),
    openAt: async ({ story }: Opening) => open(`opening ${story}`, LOCK, story),
    openStory: async (id: string) => open("story", LOCK, id),
    restart: async (spec: RunSpec) => open("new", spec),
    async loadLink(link: Blob | string) {
      const text = typeof link === "string" ? link : await link.text();
      if (text === "damaged") {
        change({ problems: [{ kind: "link" }, { kind: "parameter" }] as unknown as RunState["problems"] });
        return {};
      }
      open(text.startsWith("{") ? "saved" : text, LOCK);
      return null;
    },
    debug: async (request: { do: string }) => calls.push(request.do),
    report: ({ why }: { why: string }) => calls.push(`lost: ${why}`),
    dismissProblem: (problem: object) => change({ problems: state().problems.filter((other) => other !== problem) }),
    setSpeed: (speed: RunState["speed"]) => change({ speed }),
    play: () => change({ playing: true }),
    pause: () => change({ playing: false }),
  };
  return fake as unknown as LivePlayback;
}

/** These modules read the URL as they load, so they are imported once there is one. */
const loadPanels = async () => (await import("./panel-state.ts")).usePanelState;

async function start(url: string, entry: HistoryEntry | null = null, hasHome = true) {
  const { Session } = await import("./session.ts");
  visit(url, entry);
  player = fakePlayer();
  const session = new Session(player, hasHome ? { home: HOME } : {});
  await session.openEntry();
  return session;
}

function saveRun(place: Place, file: string): void {
  for (const save of [rememberRun, storeRun]) save(place, { key: "old", file, playing: false });
}
const saveLock = (file = "earlier run"): void => saveRun("labs", file);

beforeEach(() => {
  const addEventListener = (type: string, listener: () => void) => listeners.set(type, listener);
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  vi.stubGlobal("addEventListener", addEventListener);
  vi.stubGlobal("document", { addEventListener, documentElement: { dataset: {} } });
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  vi.stubGlobal("sessionStorage", {
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: stored.set.bind(stored),
  });
  visit("");
});

afterEach(async () => {
  const panels = await loadPanels();
  for (const cleanup of cleanups.splice(0)) cleanup();
  panels.setState(panels.getInitialState(), true);
  useEditorState.setState(useEditorState.getInitialState(), true);
  forgetRunState(RUN);
  forgetRuns();
  stored.clear();
  listeners.clear();
  calls = [];
  vi.runAllTimers().useRealTimers().unstubAllGlobals();
});

describe("a sandbox's URL", () => {
  it.each([
    ["?sandbox", "raft"],
    ["?sandbox=raft&edit", "raft"],
    ["?sandbox=etcd&edit&lang=en", "etcd"],
    ["?sandbox=locks&stack", "labs"],
    ["?sandbox=locks&debug", "labs"],
    ["?sandbox=locks&edit", "editor"],
    ["?sandbox=other", undefined],
  ])("%s continues the last run of %s", (url, slot) => {
    visit(url);
    expect(sandboxNamedAlone()).toBe(slot);
  });

  it.each([
    "&story=lease",
    "&members=3",
    "&timing=etcd",
    "&rules=paper",
    "&seed=1",
    "&speed=1",
    "&services=0",
    "&autoplay=0",
    "&stack&debug",
    "&edit=redlock",
    "#s=1.x",
  ])("names a run of its own with %s", (ending) => {
    visit(`?sandbox=locks${ending}`);
    expect(sandboxNamedAlone()).toBeUndefined();
  });

  it.each([
    ["?edit=redlock", "redlock"],
    ["?edit=redlock#s=1.x", null],
  ])("%s has the starting point %s", (url, id) => {
    visit(url);
    expect(editParameter()).toBe(id);
  });

  it("keeps the theme, and drops the previous run's parameters", () => {
    visit("?seed=3&theme=dark");
    expect([urlOf("labs"), urlOf("editor")]).toEqual(["?sandbox=locks&theme=dark", "?sandbox=locks&edit&theme=dark"]);
  });

  it.each([
    ["?sandbox=locks&edit", true, "?sandbox=locks&edit&stack"],
    ["?stack=0&debug#s=1.x", true, "?stack&debug#s=1.x"],
    ["?stack&edit", false, "?edit"],
  ])("%s with the whole stack set to %s is %s", (url, isStack, result) => {
    expect(withStack(url, isStack)).toBe(SITE + result);
  });
});

describe("a page", () => {
  const OWN = { sandbox: "labs", runKey: "old" };
  const OTHER = { sandbox: "labs", runKey: "other" };

  it.each<[string, HistoryEntry | null, string, boolean]>([
    ["", null, "opening lock-queue", true],
    ["", { isStack: false }, "opening lock-queue", false],
    ["", OTHER, "opening lock-queue", true],
    ["", OWN, "earlier run", true],
    ["", { ...OWN, isStack: false }, "earlier run", false],
    ["?sandbox=raft", null, "new", false],
    ["?sandbox=locks", null, "earlier run", false],
    ["?sandbox=locks&stack", OTHER, "earlier run", true],
    ["?sandbox=locks&stack=0", null, "earlier run", false],
    ["?sandbox=locks&stack=false", null, "earlier run", false],
    ["?story=lease", null, "story", false],
    ["?story=lease", OTHER, "story", false],
    ["?story=lease", OWN, "earlier run", false],
    ["?stack#s=1.x", OWN, "earlier run", false],
    ["#s=1.x", null, "#s=1.x", false],
  ])("at “%s” in the entry %j opens “%s”, and the whole stack is %s", async (url, entry, opened, isStack) => {
    saveLock();
    await start(url, entry);
    expect([calls, state().isStack ?? false]).toEqual([[opened], isStack]);
  });

  it("without a home run opens a new cluster at the site's root", async () => {
    const session = await start("", null, false);
    expect([calls, session.isHome, session.url]).toEqual([["new"], false, "?sandbox=raft"]);
  });

  it.each([
    ["{", "damaged"],
    ['{"key":"old","file":"damaged"}', "damaged"],
    ['{"key":"old","lost":"passwords"}', "passwords"],
  ])("reports the stored run %s as lost, and opens its URL", async (record, why) => {
    stored.set("lockstep-run-labs", record);
    await start("?story=lease", OWN);
    expect(calls).toEqual(["story", `lost: ${why}`]);
  });

  it("withdraws the link error of a damaged run, and no other problem", async () => {
    saveLock("damaged");
    await start("?sandbox=locks");
    expect(state().problems).toEqual([{ kind: "parameter" }]);
  });

  it.each([
    ["?sandbox=locks&stack&debug", true],
    ["?sandbox=locks&stack", false],
    ["?sandbox=locks&debug", false],
    ["?sandbox=etcd&stack&debug", false],
    ["?stack&debug#s=1.x", false],
  ])("at %s steps through the whole stack: %s", async (url, isStepping) => {
    await start(url);
    expect(state().focus?.isStepping ?? false).toBe(isStepping);
  });
});

describe("the home page", () => {
  it.each([false, true])("has Auto speed, and is paused if reduced motion is %s", async (isReduced) => {
    vi.stubGlobal("matchMedia", (query: string) => ({ matches: isReduced && query.includes("motion: reduce") }));
    change({ playing: isReduced });
    await start("");
    expect(state()).toMatchObject({ speed: "auto", playing: !isReduced });
  });

  it.each([
    ["", {}, false],
    ["", { isEdited: true }, true],
    ["", { story: undefined }, true],
    ["", { isEdited: true, goal: {} }, false],
    ["?story=lock-queue", {}, false],
    ["?story=lock-queue", { isEdited: true }, true],
    ["?story=three-clients-counter", {}, true],
  ])("at “%s” after %j replaces the lock sandbox's last run: %s", async (url, part, isSaved) => {
    saveLock();
    await start(url);
    change(part as Partial<RunState>);
    listeners.get("pagehide")?.();
    expect(loadRun("labs")?.key).toBe(isSaved ? history.state.runKey : "old");
  });

  it("plays the whole stack again after Reset", async () => {
    const session = await start("");
    change({ playing: false, isStack: false });
    await session.reset();
    expect(state()).toMatchObject({ playing: true, isStack: true });
  });

  it("is left for the lock sandbox's last run, although it shows a lock", async () => {
    saveLock();
    await (await start("")).switchTo("labs");
    expect([path(), calls.at(-1), state().isStack]).toEqual(["?sandbox=locks", "earlier run", false]);
  });
});

describe("a case that was only viewed", () => {
  it.each([
    ["labs", LOCK.config],
    ["raft", DEFAULT_CONFIG],
    ["etcd", { ...DEFAULT_CONFIG, system: "etcd" }],
  ] as const)("is left for the last run of %s, and Back continues it", async (kind, config) => {
    saveRun(kind, "earlier run");
    const session = await start("?story=lease");
    change({ spec: { seed: 1, config } });
    change({ recording: recordingOf(state().spec) });
    const entry: HistoryEntry = history.state;
    await session.switchTo(kind);
    visit("?story=lease", entry);
    await session.openEntry();
    expect([entry.sandbox, calls]).toEqual([kind, ["story", "earlier run", "saved"]]);
  });

  it("does not replace the run from whose panel it was opened", async () => {
    saveLock();
    await start("?sandbox=locks");
    await player.openStory("lease");
    await vi.advanceTimersByTimeAsync(0);
    expect(history.state.runKey).not.toBe("old");
    expect([loadRun("labs")?.key, loadRun("labs-case")?.key]).toEqual(["old", history.state.runKey]);
  });
});

describe("a switch of Raft's rules", () => {
  const keptRuns = (): string[] => [...stored.keys()].filter((name) => name.startsWith("lockstep-run-kept-"));

  it("keeps the cluster, and names it in the URL", async () => {
    const session = await start("?sandbox=raft&members=3&timing=wide&seed=9");
    const { config } = state().spec;
    await switchRules(session, player, "paper");
    expect(state().spec).toStrictEqual({ seed: 9, config: { ...config, checkQuorum: false, timerRule: "paper" } });
    expect([path(), state().playing]).toEqual(["?sandbox=raft&rules=paper&members=3&timing=wide&seed=9", true]);
    await switchRules(session, player, "check-quorum");
    expect(state().spec).toStrictEqual({ seed: 9, config });
  });

  it("keeps typed logs with their labels, and waits for the first timeout", async () => {
    const session = await start("?sandbox=raft");
    const initialLogs = [[1], [1, 2]];
    change({ spec: { seed: 1, config: { ...DEFAULT_CONFIG, members: 2, initialLogs } }, labels: ["a", "b"] });
    await switchRules(session, player, "paper");
    expect(state()).toMatchObject({ spec: { config: { initialLogs } }, labels: ["a", "b"], playing: false });
  });

  it("leaves each run to its own history entry, also after a reload", async () => {
    const session = await start("?sandbox=raft");
    const entries: [string, HistoryEntry][] = [];
    for (const rules of ["paper", "check-quorum", "paper"] as const) {
      entries.push([path(), history.state]);
      await switchRules(session, player, rules);
    }
    for (const [url, entry] of entries) {
      for (const cleanup of cleanups.splice(0)) cleanup();
      forgetRuns();
      await start(url, entry);
      expect([calls.at(-1), history.state.runKey]).toEqual(["saved", entry.runKey]);
    }
  });

  it("keeps only the latest runs", async () => {
    const methods = {
      getItem: (name: string) => stored.get(name) ?? null,
      setItem: stored.set.bind(stored),
      removeItem: stored.delete.bind(stored),
    };
    const listed = {
      ownKeys: () => [...stored.keys()],
      getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
    };
    vi.stubGlobal("sessionStorage", new Proxy(methods, listed));
    const session = await start("?sandbox=raft");
    for (let i = 0; i < KEPT_MAX + 3; i++) await switchRules(session, player, "paper");
    expect(keptRuns()).toHaveLength(KEPT_MAX);
  });

  it.each([
    [false, "?sandbox=raft&rules=paper"],
    [true, "?sandbox=raft"],
  ])("is kept by Reset unless CheckQuorum is on again (%s)", async (checkQuorum, after) => {
    const session = await start("?sandbox=raft&rules=paper&seed=3");
    change({ view: { ...state().view, settings: { preVote: false, checkQuorum, readOnly: "safe", broken: [] } } });
    await session.reset();
    expect(path()).toBe(after);
  });
});

describe("the user", () => {
  it.each([
    ["", "", "lock-queue"],
    ["?sandbox=etcd&seed=3", "?sandbox=etcd", undefined],
  ])("resets “%s” to “%s”", async (url, after, story) => {
    await (await start(url)).reset();
    expect([path(), state().story, calls[1]]).toEqual([after, story, story ? "story" : "new"]);
  });

  it.each([
    ["labs", "open", "?story=lease&stack", ["story"]],
    ["labs", "opening", "?sandbox=locks", ["story", "saved"]],
    ["etcd", "open", "?sandbox=etcd&stack", ["story", "new"]],
  ] as const)("switches to %s from a lock that is %s, and arrives at %s", async (kind, status, after, opened) => {
    const session = await start("?story=lease&stack");
    change({ status, isEdited: true });
    await session.switchTo(kind);
    expect([path(), calls]).toEqual([after, opened]);
  });

  it.each([
    ["", false, "", 1],
    ["?sandbox=locks", true, "?sandbox=locks&stack", 1],
    ["?sandbox=locks", false, "?sandbox=locks", undefined],
  ])("at “%s” sets the whole stack to %s, and arrives at “%s”", async (url, isStack, after, depth) => {
    (await start(url)).setStack(isStack);
    expect([path(), state().isStack, history.state.depth]).toEqual([after, isStack, depth]);
  });

  it.each([
    ["?sandbox=locks", true, false, true],
    ["?sandbox=locks", true, true, false],
    ["?sandbox=locks", false, false, false],
    ["?sandbox=etcd", true, false, false],
    ["?sandbox=locks&stack", true, false, false],
  ])("switches the view at %s (debugging %s, playing %s), and steps: %s", async (url, isDebugging, playing, steps) => {
    const session = await start(url);
    (await loadPanels()).setState({ isDebugging });
    change({ playing });
    session.setStack(!state().isStack);
    expect(state().focus?.isStepping ?? false).toBe(steps);
  });

  it("returns to the previous entry after declining to leave a run", async () => {
    const session = await start("?sandbox=etcd");
    Object.assign(player, { restart: async () => false });
    await session.switchTo("raft");
    expect(calls).toEqual(["new", "back"]);
  });

  it.each(["", "?stack#s=1.x"])("undoes a switch of the view at “%s” with Back, and keeps the run", async (url) => {
    const session = await start(url);
    const pushState = history.pushState.bind(history);
    history.pushState = (...entry) => {
      const left = history.state;
      history.back = () => visit(url, left);
      pushState(...entry);
    };
    session.setStack(false);
    expect(history.state.isStack).toBe(false);
    history.back();
    listeners.get("popstate")?.();
    await vi.advanceTimersByTimeAsync(0);
    expect([state().isStack, calls.length]).toEqual([true, 1]);
  });

  it("enters a story's link, which plays on the story page", async () => {
    const hash = `#s=1.${deflateRawSync('{"story":{}}').toString("base64url")}`;
    const replace = vi.fn();
    await start("?sandbox=etcd");
    visit(hash);
    vi.stubGlobal("window", { location: Object.assign(location, { replace }) });
    listeners.get("popstate")?.();
    await vi.waitFor(() => expect(replace).toHaveBeenCalledWith(`${SITE}?play${hash}`), PATIENCE);
  });

  it.each([
    ["#s=1.x", null, "#s=1.x"],
    ["#s=1.x", { sandbox: "labs", runKey: "old" }, "earlier run"],
    ["?sandbox=locks", null, "earlier run"],
  ])("moves to %s in the entry %j, which opens “%s”", async (url, entry, opened) => {
    saveLock();
    await start("?sandbox=etcd");
    visit(url, entry);
    vi.stubGlobal("window", { location });
    listeners.get("popstate")?.();
    await vi.waitFor(() => expect(calls).toEqual(["new", opened]), PATIENCE);
  });
});
