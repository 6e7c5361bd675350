import { expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, type ProcessId } from "../../../../engine/index.ts";
import type { CaseOutcome } from "../../../../engine/api/catalogue.ts";
import { emptyRunState, type RunState } from "../../../playback/store/run-state.ts";
import { etcdMirror } from "../../../playback/store/testing.ts";
import type { EmbedOptions } from "../options.ts";
import {
  consoleCommand,
  embedsStack,
  fullPagePath,
  isReplaced,
  marksOf,
  playsAfter,
  terminalsPanelOf,
} from "./model.ts";

const STORE: RunState = {
  ...emptyRunState("embed"),
  status: "open",
  spec: { seed: 1, config: { ...DEFAULT_CONFIG, system: "etcd" } },
  view: etcdMirror(),
};

const outcome = (overlaps: number[], more = {}) =>
  ({ endsAt: 9, account: { overlaps: overlaps.map((from) => ({ from })) }, ...more }) as unknown as CaseOutcome;

it.each([
  ["a run that is no case", null, { start: 0 }],
  ["a safe case", outcome([]), { start: 0, verdict: 9 }],
  ["a case with two overlaps", outcome([3, 5]), { start: 0, overlap: 3, verdict: 9 }],
  ["an endless case", outcome([], { isEndless: true }), { start: 0 }],
])("the marks of %s", (_, given, marks) => expect(Object.fromEntries(marksOf(given))).toStrictEqual(marks));

it.each<[Partial<RunState>, string | undefined, boolean]>([
  [{}, "lease", true],
  [{}, undefined, false],
  [{ story: "lease" }, "lease", false],
  [{ status: "opening" }, "lease", false],
])("whether a run with %o has replaced the story %s is %s", (state, story, expected) => {
  expect(isReplaced({ ...STORE, ...state }, story)).toBe(expected);
});

it.each<[string, Partial<RunState>, "crowded" | null, boolean]>([
  ["crash", {}, null, true],
  ["crash", { wasPaused: true }, null, false],
  ["crash", { wasPaused: true }, "crowded", true],
  ["crash", { isStack: true, focus: { isStepping: true } }, null, false],
  ["fence", {}, null, false],
])("whether %s plays a run with %o, which the embed paused for %s, is %s", (type, state, pausedBy, expected) => {
  expect(playsAfter({ type } as Command, { ...STORE, ...state }, pausedBy)).toBe(expected);
});

it.each<[Partial<RunState>, boolean, boolean]>([
  [{ status: "opening" }, true, true],
  [{ status: "opening" }, false, false],
  [{ isStack: false }, true, false],
  [{ isStack: true }, false, true],
])("whether a run with %o and stack=%s shows the whole stack is %s", (state, stack, expected) => {
  expect(embedsStack({ ...STORE, ...state }, { stack })).toBe(expected);
});

it.each([
  ["get a\nget b\n", undefined, "t1", { do: "submit", text: "get a\nget b" }],
  ["get a\r\n", 1, "t1", { do: "paste", text: "get a" }],
  ["txn\n\n", 2, "t2", { do: "paste", text: "txn\n" }],
  ["get a", 4, "t4", { do: "paste", text: "get a" }],
])("running %j in terminal %s drops one final line break, and goes to %s", (text, terminal, client, input) => {
  expect(consoleCommand(STORE.view, "t1" as ProcessId, text, terminal)).toEqual({ type: "console", client, input });
});

it.each<[EmbedOptions, string[][], string | null]>([
  [{ terminal: true }, [[]], "console"],
  [{ terminal: true }, [], null],
  [{ terminal: true, act: "play" }, [["OK"]], "output"],
  [{}, [[], ["OK"]], "output"],
  [{}, [[], []], null],
])("with %o, terminals with the lines %j are shown as %s", (options, screens, panel) => {
  const terminals = screens.map((lines) => ({ lines }));
  expect(terminalsPanelOf(options, terminals)).toBe(panel);
});

it.each<[EmbedOptions, string]>([
  [{ theme: "dark", terminal: true }, "?sandbox"],
  [{ story: "lease", stack: true }, "?story=lease&stack=true"],
  [{ sandbox: "etcd", services: false }, "?sandbox=etcd&services=false"],
  [{ seed: 0, members: 3, timing: "wide" }, "?seed=0&members=3&timing=wide"],
  [{ link: "https://a.example/#s=1.x", seed: 1 }, "#s=1.x"],
])("the full page for %o is %s", (options, path) => expect(fullPagePath(options)).toBe(path));
