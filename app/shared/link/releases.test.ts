import { deflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { type BuildInfo, releaseUrl } from "./releases.ts";

const SITE: BuildInfo = { releases: [7, 8], single: false };
const SINGLE: BuildInfo = { releases: [7, 8], single: true };

function linkOf(engine: number): string {
  const body = { v: engine, seed: 1, config: { members: 3 }, commands: [], at: 0, n: 0, hash: "0" };
  return `s=1.${deflateRawSync(JSON.stringify(body)).toString("base64url")}`;
}
const OLD = linkOf(7);

describe("a link of an older engine whose page is in this build", () => {
  it.each([
    ["the page", SITE, "https://a.example/", "https://a.example/v7/"],
    ["with its file's name", SITE, "https://a.example/index.html", "https://a.example/v7/index.html"],
    ["in a folder", SITE, "http://a.example/x/", "http://a.example/x/v7/"],
    ["with parameters", SITE, "https://a.example/?lang=zh-CN&speed=1", "https://a.example/v7/?lang=zh-CN&speed=1"],
    ["the embed", SINGLE, "https://a.example/x/embed.html", "https://a.example/x/v7/embed.html"],
    ["the embed, by a short name", SINGLE, "https://a.example/embed", "https://a.example/v7/embed.html"],
    [
      "the embed, with parameters",
      SINGLE,
      "https://a.example/embed.html?autoplay=1",
      "https://a.example/v7/embed.html?autoplay=1",
    ],
  ])("goes to that page: %s", (_name, build, url, there) => {
    expect(releaseUrl(`${url}#${OLD}`, build)?.href).toBe(`${there}#${OLD}`);
  });

  it("goes there without the text that surrounds a pasted link", () => {
    expect(releaseUrl(`https://a.example/#${OLD}.)`, SITE)?.href).toBe(`https://a.example/v7/#${OLD}`);
  });
});

describe("a link that the current page opens itself", () => {
  it.each([
    ["a link of an engine whose page is not in this build", `https://a.example/#${linkOf(9)}`],
    ["a link that is to be told anew", `https://a.example/#anew&${OLD}`],
    ["a link that was cut short: that is for today's page to say", `https://a.example/#${OLD.slice(0, -20)}`],
    ["an address without a link", "https://a.example/?story=figure-8"],
    ["a single file on somebody's disk", `file:///home/a/embed.html#${OLD}`],
  ])("%s", (_name, url) => {
    expect(releaseUrl(url, SINGLE)).toBeNull();
  });
});
