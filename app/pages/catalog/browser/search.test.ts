import { expect, it } from "vitest";
import { search } from "./search.ts";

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
])("%s finds %j", (query, ids) => {
  expect(search(ENTRIES, query).map(({ id }) => id)).toEqual(ids);
});
