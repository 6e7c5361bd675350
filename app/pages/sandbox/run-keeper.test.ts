import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { DEFAULT_CONFIG, type RunRecording } from "../../../engine/index.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { forgetRunState, patchRunState, readRunState } from "../../playback/store/run-state.ts";
import type { Problem } from "../../shared/problem.ts";
import { CHANGED_RUNS_MAX, changedRuns } from "./changed-runs.ts";
import { type Mask, RunKeeper } from "./run-keeper.ts";
import { forgetRuns, loadRun, type SavedRun } from "./saved-runs.ts";

const RUN = "keeper-test";
const SPEC = { seed: 1, config: DEFAULT_CONFIG };
const asksBeforeLeaving = new Set<unknown>();
let isFull = false;

function storage() {
  const items: Record<string, string> = {};
  return Object.setPrototypeOf(items, {
    getItem: (name: string) => items[name] ?? null,
    removeItem: (name: string) => delete items[name],
    setItem(name: string, value: string) {
      if (isFull) throw new Error("full");
      items[name] = value;
    },
  });
}

beforeEach(() => {
  vi.stubGlobal("localStorage", storage());
  vi.stubGlobal("sessionStorage", storage());
  vi.stubGlobal("addEventListener", (_: string, listener: unknown) => asksBeforeLeaving.add(listener));
  vi.stubGlobal("removeEventListener", (_: string, listener: unknown) => asksBeforeLeaving.delete(listener));
});

afterEach(() => {
  forgetRunState(RUN);
  forgetRuns();
  vi.unstubAllGlobals();
});

const recordingOf = (lines: readonly string[]) =>
  ({
    spec: SPEC,
    commands: lines.map((text, n) => ({
      n,
      at: text.length,
      command: { type: "console", input: { do: "line", text } },
    })),
  }) as unknown as RunRecording;

const replacePassword: Mask = async (run) => JSON.parse(JSON.stringify(run).replace("hunter2", "masked-1"));
const problems = () => readRunState(RUN).problems;
const stored = () => JSON.stringify([localStorage, sessionStorage]);
const lastLines = (): string[] => changedRuns().map(({ file }) => JSON.parse(file).commands.at(-1).command.input.text);

/** @returns a function that saves the tab's run with these lines */
function openTab(mask: Mask = replacePassword, restored?: SavedRun, opened: readonly string[] = [], spec = SPEC) {
  const player = {
    runId: RUN,
    info: () => ({ view: {} }),
    report: (problem: Problem) => patchRunState(RUN, { problems: [problem] }),
    dismissProblem: () => patchRunState(RUN, { problems: [] }),
  };
  const keeper = new RunKeeper(player as unknown as LivePlayback, mask);
  patchRunState(RUN, { spec });
  keeper.onOpened(recordingOf(opened), restored);
  return (...lines: string[]): void => {
    patchRunState(RUN, { recording: recordingOf(lines) });
    keeper.save("key", "etcd", ["etcd"]);
  };
}

it("keeps a run beyond its tab only once it has changed, and then only its latest state", () => {
  const save = openTab(undefined, undefined, ["get a"]);
  save("get a");
  expect(changedRuns()).toEqual([]);
  save("get a", "put user alice");
  save("get a", "put user alice", "get b");
  expect(lastLines()).toEqual(["get b"]);
});

it("keeps both results if two tabs go on with one run", () => {
  openTab()("get a");
  const [run] = changedRuns();
  const [one, other] = [openTab(undefined, run, ["get a"]), openTab(undefined, run, ["get a"])];
  one("get a", "get one");
  other("get a", "get other");
  one("get a", "get one", "get more");
  expect(lastLines().toSorted()).toEqual(["get more", "get other"]);
});

it("keeps the latest runs", () => {
  const now = vi.spyOn(Date, "now");
  for (let i = 0; i <= CHANGED_RUNS_MAX; i += 1) {
    now.mockReturnValue(i);
    openTab()(`get ${i}`);
  }
  now.mockRestore();
  expect([lastLines().length, lastLines().at(-1)]).toEqual([CHANGED_RUNS_MAX, "get 1"]);
});

it("never stores a password, and asks before leaving until the masked run is stored", async () => {
  const save = openTab();
  save("user add root:hunter2");
  save("user add root:hunter2", "get a");
  expect([asksBeforeLeaving.size, stored().includes("user add")]).toEqual([1, false]);
  await vi.waitFor(() => expect(asksBeforeLeaving.size).toBe(0));
  expect(changedRuns()).toMatchObject([{ hasMasks: true, file: expect.stringMatching(/root:masked-1.*get a/) }]);
  expect(stored()).not.toContain("hunter2");
  // Back within the page returns to the real passwords.
  expect(loadRun("etcd")).toMatchObject({ hasMasks: false, file: expect.stringContaining("hunter2") });
});

it.each([
  ["storage", "get a"],
  ["passwords", "user add root:hunter2"],
])("reports a run that is not saved because of its %s, and asks before leaving", async (why, line) => {
  const save = openTab(() => Promise.reject(new Error("differs")));
  isFull = why === "storage";
  save(line);
  await vi.waitFor(() => expect(problems()).toEqual([{ kind: "not-saved", why }]));
  expect([asksBeforeLeaving.size, changedRuns().length, stored().includes("hunter2")]).toEqual([1, 0, false]);
  isFull = false;
  save("get b");
  expect([asksBeforeLeaving.size, problems()]).toEqual([0, []]);
});

it("keeps a cluster that the user has described, even before any action", () => {
  vi.stubGlobal("location", { hash: "" });
  const topology = { names: ["a"], sites: [{ name: "east", members: 5, latencies: [] }] };
  openTab(replacePassword, undefined, [], { ...SPEC, config: { ...DEFAULT_CONFIG, topology } })();
  expect(changedRuns()).toHaveLength(1);
});
