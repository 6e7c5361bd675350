import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ENGINE_VERSION } from "../../../engine/index.ts";
import { encodeChallenge, type NamedChallenge } from "../../shared/challenge/file.ts";
import { builtIn } from "../../shared/challenge/open.ts";
import * as unsaved from "../../shared/unsaved.ts";
import { Desk } from "./desk.ts";
import * as judge from "./judge-break.ts";
import { deleteAllLists } from "./stored-lists.ts";

const namedBy = (id: string) => (builtIn(id) as { value: NamedChallenge }).value;
const NAMED = namedBy("leaderless");

class FakeStorage {
  [key: string]: unknown;
  getItem(key: string): unknown {
    return this[key];
  }
  setItem(key: string, value: string): void {
    this[key] = value;
  }
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

/** Opens the page in a tab, which is its session storage. Default: a new tab */
function visit(tab = new FakeStorage(), named = NAMED): Desk {
  vi.stubGlobal("sessionStorage", tab);
  return new Desk(named);
}

async function rowOf(name: string, on: string): Promise<string> {
  const link = await encodeChallenge(NAMED, [{ at: 0, do: "crash", on }]);
  return `${name},https://school.test/#${link.ok && link.value}\n`;
}

async function marksOf({ marking: { store } }: Desk): Promise<string[]> {
  await vi.waitUntil(() => !store.getState().isRunning, { interval: 1 });
  return store.getState().rows.map(({ name, verdict }) => `${name} ${verdict?.reason?.("zh-CN")} ${verdict?.faults}`);
}

const [ANN, BO] = [await rowOf("Ann", "n1"), await rowOf("Bo", "n2")];

beforeEach(() => {
  vi.stubGlobal("localStorage", new FakeStorage());
  vi.spyOn(unsaved, "setUnsaved").mockReturnValue();
  vi.spyOn(judge, "judgeBreak").mockResolvedValue({ outcome: "unsolved", faults: 1, reason: (lang) => lang });
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it("a new tab gets the challenge's marks, and runs only the answers that have none", async () => {
  const first = visit();
  first.marking.store.subscribe(({ rows, isRunning }) => isRunning && rows[0]?.verdict && first.marking.cancel());
  first.mark(ANN + BO);
  expect(await marksOf(first)).toEqual(["Ann zh-CN 1", "Bo undefined undefined"]);
  expect(await marksOf(visit())).toEqual(["Ann zh-CN 1", "Bo zh-CN 1"]);
  expect(judge.judgeBreak).toHaveBeenCalledTimes(2);
  expect(await marksOf(visit(undefined, namedBy("lose-a-write")))).toEqual([]);
});

it("another engine's verdicts are not trusted", async () => {
  const first = visit();
  first.mark(ANN);
  await marksOf(first);
  for (const [key, value] of Object.entries<string>(localStorage))
    localStorage.setItem(key, JSON.stringify({ ...JSON.parse(value), engine: ENGINE_VERSION - 1 }));
  expect(await marksOf(visit())).toEqual(["Ann zh-CN 1"]);
  expect(judge.judgeBreak).toHaveBeenCalledTimes(2);
});

it("two tabs keep their own classes", async () => {
  const [one, other] = [new FakeStorage(), new FakeStorage()];
  for (const [tab, text] of [
    [one, ANN],
    [other, BO],
  ] as const) {
    const desk = visit(tab);
    desk.type(text);
    desk.mark(text);
    await marksOf(desk);
  }
  expect(await marksOf(visit(one))).toEqual(["Ann zh-CN 1"]);
  expect(await marksOf(visit(other))).toEqual(["Bo zh-CN 1"]);
});

it("typing keeps one draft, and leaves another tab's alone", () => {
  const first = visit();
  for (const text of ["A", "An", "Ann"]) first.type(text);
  const second = visit();
  expect(second.store.getState()).toMatchObject({ pasted: { text: "Ann" }, marked: undefined });
  second.type("Bo");
  expect(
    second.store
      .getState()
      .kept.map(({ text }) => text)
      .toSorted(),
  ).toEqual(["Ann", "Bo"]);
});

it("a deleted list leaves storage and every tab", async () => {
  const first = visit();
  first.type(ANN);
  first.mark(ANN);
  const second = visit();
  second.delete(second.store.getState().kept[0]!);
  first.refresh();
  expect([await marksOf(first), await marksOf(second), Object.keys(localStorage)]).toEqual([[], [], []]);
  expect(first.store.getState().pasted).toBeUndefined();
  first.type(BO);
  deleteAllLists();
  expect(Object.keys(localStorage)).toEqual([]);
});

it("a full storage is reported at once, and the class is saved when there is room", async () => {
  const desk = visit();
  const full = vi.spyOn(FakeStorage.prototype, "setItem").mockThrow(new Error("Full"));
  desk.mark(ANN);
  desk.refresh();
  expect(desk.store.getState().isUnsaved).toBe(true);
  expect(unsaved.setUnsaved).toHaveBeenLastCalledWith(desk, true);
  await marksOf(desk);
  full.mockRestore();
  desk.refresh();
  expect(unsaved.setUnsaved).toHaveBeenLastCalledWith(desk, false);
  expect(await marksOf(visit())).toEqual(["Ann zh-CN 1"]);
});
