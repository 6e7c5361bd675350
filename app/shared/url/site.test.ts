import { afterEach, describe, expect, it, vi } from "vitest";
import { parseParams } from "./location.ts";
import { isHomeUrl, isLocal, LANG_PARAMETER, routeOf, siteUrl, storyPath } from "./site.ts";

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
  const local = ["localhost", "localhost.", "app.localhost", "127.1", "127.10.0.1", "0.0.0.0", "[::1]", "[::]"];
  const remote = ["localhost.example.com", "127.example.com", "notlocalhost"];
  expect([...local, ...remote].filter((host) => isLocal(`http://${host}:80/`))).toEqual(local);
});

it.each([
  ["?control=pause", undefined, { page: "control", id: "pause" }],
  ["?control=pause&present", undefined, { page: "talk" }],
  ["?present&story=unknown,first", undefined, { page: "talk" }],
  ["?stack", undefined, { page: "sandbox" }],
  ["?story=a-case", undefined, { page: "sandbox" }],
  ["?story=first&seed=1", "second", { page: "story", id: "second" }],
])("%s on the page of %s is routed to %o", (search, own, route) => {
  expect(routeOf(parseParams(search), STORIES, own)).toEqual(route);
});

describe("the current page", () => {
  function visit(path: string, story?: string): void {
    vi.stubGlobal("location", new URL(path, "https://a.example/site/"));
    vi.stubGlobal("document", { documentElement: { dataset: { story } } });
  }

  afterEach(() => void vi.unstubAllGlobals());

  it.each(["", "?lang=zh-CN&theme=dark", "?utm_source=chat"])("is the home page at “%s”", (path) => {
    visit(path);
    expect(isHomeUrl()).toBe(true);
  });

  it.each([
    "#s=1.x",
    "?sandbox",
    "?members=3",
    "?timing=etcd",
    "?seed=1",
    "?speed=1",
    "?stack",
    "?autoplay=0",
    "?story=first",
    "?scene=2",
    "?stop=2",
    "?present",
    "?minutes=5",
    "?play",
    "?annotate",
    "?control=pause",
    "?value=1",
    "?challenge=leaderless",
    "?mark",
    "?find",
    "?program=pg",
    "?debug",
    "?lang=en&edit",
  ])("is not the home page at %s", (path) => {
    visit(path);
    expect(isHomeUrl()).toBe(false);
  });

  it("is not the home page if it was built for a story", () => {
    visit("story/first/", "first");
    expect(isHomeUrl()).toBe(false);
  });

  it.each([
    ["index.html?seed=1&theme=dark", undefined],
    ["story/first/?scene=2&theme=dark", "first"],
  ])("links from %s to the site's root, and keeps the theme", (path, story) => {
    visit(path, story);
    expect(siteUrl("?sandbox=etcd")).toBe("https://a.example/site/?sandbox=etcd&theme=dark");
  });
});

it("a story has a page for each language", () => {
  expect([storyPath("first", "en"), storyPath("first", "zh-CN")]).toEqual(["story/first/", "story/first/zh.html"]);
});

it("the language is automatic, English or Chinese, with any region", () => {
  const valid = ["auto", "en", "en-GB", "ZH-cn"];
  expect([...valid, "fr", "automatic", "english", "fr-en"].filter((lang) => LANG_PARAMETER.test(lang))).toEqual(valid);
});
