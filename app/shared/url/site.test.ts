import { expect, it } from "vitest";
import { parseParams } from "./location.ts";
import { isLocal, routeOf } from "./site.ts";

const STORIES = ["first", "second"];

function storyAt(search: string): string | null {
  const route = routeOf(parseParams(search), STORIES, undefined);
  return route.page === "story" ? route.id : null;
}

it.each([
  ["first", ["", "?lang=zh-CN&theme=dark", "?utm_source=chat"]],
  ["second", ["?story=second", "?story=second&autoplay=0"]],
  [
    null,
    [
      "?members=3",
      "?timing=etcd",
      "?seed=1",
      "?speed=1",
      "?autoplay=1",
      "?present",
      "?story=a-case",
      "?story=second&sandbox",
    ],
  ],
])("these URLs open the story %s, or another page for null", (story, addresses) => {
  for (const search of addresses) expect([search, storyAt(search)]).toEqual([search, story]);
});

it.each([
  ["?present&story=second,first", undefined, "talk"],
  ["?present", "first", "talk"],
  ["?present&story=without-scenes", undefined, "sandbox"],
  ["?present&sandbox&story=first", undefined, "sandbox"],
])("%s on the page of %s opens a %s", (search, own, page) => {
  expect(routeOf(parseParams(search), STORIES, own)).toEqual({ page });
});

it("a URL is local if it names this computer", () => {
  const hosts = ["localhost", "app.localhost", "127.1", "0.0.0.0", "[::1]", "localhost.example.com", "127.example.com"];
  expect(hosts.filter((host) => !isLocal(`http://${host}:80/`))).toEqual(["localhost.example.com", "127.example.com"]);
});
