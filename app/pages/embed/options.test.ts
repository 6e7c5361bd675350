import { deflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import {
  canType,
  type EmbedOptions,
  isHostsFile,
  isOwnStory,
  readOptions,
  startOf,
  wantsLive,
  wantsScenes,
  wantsStack,
  withLinkBody,
} from "./options.ts";

const linkTo = (body: object): string => `#s=1.${deflateRawSync(JSON.stringify(body)).toString("base64url")}`;
const PLAIN = linkTo({ view: {} });
const STACK = linkTo({ view: { stack: true } });
const STORY = linkTo({ story: { title: "Outage" } });
const file = new Blob([]);

const read = (fragment: string, isLink = false) => readOptions({ search: "", hash: `#${fragment}` }, isLink);

describe("a parameter", () => {
  it.each<[string, EmbedOptions]>([
    ["terminal&services=0&stack=1", { terminal: true, services: false, stack: true }],
    ["terminal=0&services=true", { terminal: false, services: true }],
    ["anew&story=figure-8.", { story: "figure-8" }],
    ["control=pause&value=12", { control: "pause", value: 12 }],
    ["src=a.json&challenge=leaderless", { src: "a.json", challenge: "leaderless" }],
    ["at=scene:12&until=3600", { at: "step:12", until: 3_600 }],
    ["show=title,+play", { show: ["title", "play"] }],
  ])("%s is read", (fragment, options) => expect(read(fragment)).toEqual({ options, invalidOptions: [] }));

  it.each([
    ["terminal", [0, 1]],
    ["services", [0, 1]],
    ["stack", [0, 1]],
    ["autoplay", [0, 1]],
    ["start", ["poster", "still", "visible", "now"]],
    ["show", ["title", "caption", "play", "timeline", "transport", "steps", "open", "none"]],
    ["act", ["all", "play", "none"]],
    ["size", ["auto", "talk"]],
    ["keys", ["host", "own", "slide"]],
    ["lang", ["auto", "en", "zh-CN"]],
    ["theme", ["auto", "light", "dark"]],
    ["sandbox", ["raft", "etcd", "locks"]],
    ["members", ["1…9"]],
    ["at", ["0…3600", "start", "poster", "overlap", "verdict", "scene:N"]],
  ])("%s lists its values when it has another", (name, allowed) => {
    expect(read(`${name}=x`)).toEqual({ options: {}, invalidOptions: [{ given: `${name}=x`, allowed }] });
  });

  it.each(["value=1x", "value=x1", "at=restart", "at=starts", "src="])("%s is reported", (given) => {
    expect(read(given).invalidOptions).toMatchObject([{ given }]);
  });

  it("is quoted with at most 60 characters", () => {
    expect(read(`act=${"x".repeat(99)}`).invalidOptions[0]?.given).toHaveLength(60);
  });

  it("may be unknown beside a link", () => {
    expect(read("s=1.x&ref=mail", true)).toEqual({ options: { link: "#s=1.x&ref=mail" }, invalidOptions: [] });
  });
});

describe.each<[string, (options: EmbedOptions) => boolean, EmbedOptions[], EmbedOptions[]]>([
  [
    "runs live",
    wantsLive,
    [{ terminal: true }, { sandbox: "" }, { stack: false }, { seed: 0 }, { members: 3 }, { speed: 1 }],
    [{ story: "lease" }, { terminal: false }, { theme: "dark" }],
  ],
  [
    "lets the reader type",
    canType,
    [{ terminal: true }, { terminal: true, act: "all" }],
    [{}, { terminal: false }, { terminal: true, act: "play" }, { terminal: true, act: "none" }],
  ],
  [
    "shows the whole stack",
    wantsStack,
    [{ stack: true }, { link: STACK }],
    [{}, { link: PLAIN }, { link: STACK, stack: false }],
  ],
  [
    "is the author's story",
    isOwnStory,
    [{ file }, { link: STORY }],
    [{}, { link: PLAIN }, { link: STORY, sandbox: "" }],
  ],
  ["comes from the host site", isHostsFile, [{ src: "a.json", file }], [{ src: "a.json" }, { file }]],
  [
    "needs scenes",
    wantsScenes,
    [{ size: "talk" }, { link: PLAIN, at: "start" }, { link: PLAIN, start: "poster" }],
    [{ link: PLAIN }, { at: "start" }, { link: STACK, at: "start" }, { size: "talk", terminal: true }],
  ],
])("an embed %s", (_, decide, accepted, rejected) => {
  it.each(accepted)("with %o", async (options) => expect(decide(await withLinkBody(options))).toBe(true));
  it.each(rejected)("but not with %o", async (options) => expect(decide(await withLinkBody(options))).toBe(false));
});

it.each<["story" | "slider" | "live run", EmbedOptions, string]>([
  ["story", {}, "poster"],
  ["story", { size: "talk" }, "still"],
  ["story", { autoplay: true }, "now"],
  ["story", { autoplay: true, start: "visible" }, "visible"],
  ["slider", { story: "lease" }, "still"],
  ["live run", {}, "still"],
  ["live run", { story: "lease" }, "poster"],
  ["live run", { story: "lease", stack: false, autoplay: false }, "poster"],
  ["live run", { story: "lease", stack: true }, "still"],
  ["live run", { story: "lease", link: PLAIN }, "still"],
])("a %s with %o starts as “%s”", (content, options, start) => {
  expect(startOf(options, content !== "live run", content === "slider")).toBe(start);
});
