import { expect, it } from "vitest";
import { Index } from "./search.ts";

const ENTRIES = [
  { id: "pause-long", name: "A pause", text: "A heartbeat is lost after 18 s; the fence blocks it. 进程停顿" },
  { id: "old-3.4", name: "One heartbeat lost 丢失一次心跳", text: "etcd 3.4.23" },
  { id: "pause", name: "Figure 8 图 8", text: "etcd’s lock" },
];

it.each([
  ["LOST heartbeats", ["old-3.4", "pause-long"]],
  ["pause", ["pause", "pause-long"]],
  ["fencing", ["pause-long"]],
  ["the fig", ["pause"]],
  ["8", ["pause"]],
  ["3.4", ["old-3.4"]],
  ["lock", ["pause"]],
  ["etcd's lock", ["pause"]],
  ["心跳丢失", ["old-3.4"]],
  ["图８", ["pause"]],
  ["heartbeat停顿", ["pause-long"]],
  ["heartbeat paxos", []],
  ["(.*", []],
  ["<img src=x>", []],
  ["haertbeat lost", ["old-3.4", "pause-long"]],
  ["what is a fence?", ["pause-long"]],
  ["GC", ["pause-long"]],
])("%s finds %j", (query, ids) => {
  expect(new Index(ENTRIES).search(query).map(({ id }) => id)).toEqual(ids);
});

it("offers the entries with some of the words, if none has all", () => {
  expect(new Index(ENTRIES).nearest("figure paxos").map(({ id }) => id)).toEqual(["pause"]);
});

it("adds the entry that explains a question's topic, but not that of a list of keywords", () => {
  const index = new Index([...ENTRIES, { id: "watch", name: "Events", text: "" }]);
  const idsFor = (query: string) => index.withExplanations(query, index.search(query)).map(({ id }) => id);
  expect([idsFor("how does a watch work"), idsFor("watch paxos")]).toEqual([["watch"], []]);
});
