import { beforeAll, expect, it } from "vitest";
import { MS } from "../../../../../engine/index.ts";
import { type Replay, serversAt } from "../../../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../../../engine/run/systems.ts";
import { recordReplay } from "../../../../../engine/story/record-replay.ts";
import { MEMBER_RESTART } from "../../../../../engine/story/scripts/etcd/member-restart.ts";
import { busiestAt, replayFacts, rowOf } from "./model.ts";

/** A put reaches n3. Then n2 crashes before its fsync and n3 after it, and both restart at 145 ms. */
let replay: Replay;

beforeAll(() => {
  replay = recordReplay(ALL_SYSTEMS, MEMBER_RESTART);
});

function factsOf(id: string, ms: number, store: Partial<Replay["store"]> = {}) {
  const server = serversAt(replay, ms * MS).find((one) => one.id === id)!;
  return replayFacts(server, { ...replay, store: { ...replay.store!, ...store } }, ms * MS);
}

it.each([
  ["n1", 60, { log: 2, durable: 2, commit: 1, revision: 1, keys: [], isStarting: false }],
  ["n1", 85, { log: 2, durable: 2, commit: 2, revision: 2, keys: ["shop/open=yes"], isStarting: false }],
  ["n3", 85, { log: 2, durable: 2, commit: 1, revision: 1, keys: [], isStarting: false }],
  ["n2", 150, { log: 1, durable: 1, commit: 1, revision: 1, keys: [], isStarting: true }],
  ["n3", 150, { log: 2, durable: 2, commit: 1, revision: 1, keys: [], isStarting: true }],
  ["n2", 290, { log: 4, durable: 4, commit: 4, revision: 2, keys: ["shop/open=yes"], isStarting: false }],
])("%s has its own log, disk and store at %i ms", (id, ms, expected) => {
  const facts = factsOf(id, ms);
  const keys = facts.keys?.map((key) => `${key.id}=${key.value}`);
  expect({ ...facts, log: facts.log.cells.length, keys }).toMatchObject(expected);
});

it.each([
  [[], "stdout", 0],
  [["received"], "stdout", 1],
  [["forwarded"], "stdout", 0],
  [["received", "forwarded"], "stdout", 1],
  [["received", "answered"], "stdout", 0],
  [["received", "refused"], "stdout", 0],
  [["received", "lost"], "stdout", 0],
  [["received"], "stderr", 0],
])("after the stages %j and output on %s, %i clients wait", (stages, stream, waiting) => {
  const way = stages.map((stage) => ({ stage, at: 0, process: "n3" }));
  const lines = ["typed", stream].map((one) => ({ stream: one, at: 0 }));
  expect(["n3", "n1"].map((id) => factsOf(id, 1, { way, lines } as never).waiting)).toEqual([waiting, 0]);
});

it("has a step for each time that a member applies the put, also after its restart", () => {
  const counts = [50, 100, 150, 200].map((ms) => factsOf("n3", ms, { way: [] }).steps.map(({ stage }) => stage));
  expect(counts).toEqual([[], ["applied"], ["applied"], ["applied", "applied"]]);
});

it.each([
  [1, []],
  [2, ["old"]],
  [3, ["new"]],
])("a member at revision %i has the value that the key had then", (revision, values) => {
  const changes = [
    { type: "put", revision: 2, value: "old" },
    { type: "put", revision: 3, value: "new" },
  ];
  const tables = { keys: { changed: [{ id: "k", changes }] }, members: { changed: [{ id: "n2", revision }] } };
  const [first] = replay.views!.deltas;
  const { fields, tables: own } = first!.parts!.etcd!;
  const deltas = [{ ...first, parts: { etcd: { fields, tables: { ...own, ...tables } } } }];
  const views = { ...replay.views, deltas } as unknown as NonNullable<typeof replay.views>;
  const facts = replayFacts(serversAt(replay, 30)[1]!, { ...replay, views }, 30);
  expect(facts.keys?.map(({ value }) => value)).toEqual(values);
});

it("puts the first leader between its followers", () => {
  expect(rowOf(replay, 0).map(({ id }) => id)).toEqual(["n2", "n1", "n3"]);
});

it.each([
  ["the client has yet to call it", 5, "n3"],
  ["it has fsynced the put", 60, "n1"],
  ["it has received the put", 43, "n3"],
  ["it has crashed", 75, "n2"],
  ["it has committed the put", 82, "n1"],
  ["it has answered", 95, "n3"],
])("a narrow frame opens a member when %s", (_, ms, id) => expect(busiestAt(replay, ms * MS)?.id).toBe(id));

it("a narrow frame opens the member of the latest step, or the one that is about to be called", () => {
  const way = [
    { process: "n1", at: 3 * MS },
    { process: "n2", at: 4 * MS },
  ];
  const stepped = { ...replay, store: { ...replay.store, way } } as unknown as typeof replay;
  expect([2, 3, 4].map((ms) => busiestAt(stepped, ms * MS)?.id)).toEqual(["n1", "n1", "n2"]);
});
