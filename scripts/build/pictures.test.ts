/** Pictures in Node: what the command finds and draws, and what the build puts beside a story's page. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { framesOf, imageAt } from "../../app/features/export/clip.ts";
import { postersOf, previewsOf } from "../../app/pages/learn/posters.ts";
import { tagsOf } from "../../app/pages/learn/tags.tsx";
import { CHINESE } from "../../app/pages/learn/messages.tsx";
import { encodeLink } from "../../app/shared/link/link.ts";
import { storyNamed } from "../../app/playback/live/stories.ts";
import { present, SECOND } from "../../engine/index.ts";
import { N1 } from "../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { outcomeOf } from "../../engine/story/outcome/run.ts";
import { recordingAt } from "../../engine/story/record-replay.ts";
import { siteUrl } from "./hosting.ts";
import { find } from "../../app/cli/export/image-source.ts";
import { ROOT } from "../lib/files.ts";
import { replayOf } from "../test/replays.ts";
import { raster } from "./raster.ts";

const LOOKS = { lang: "en", theme: "dark" } as const;
const story = (id: string) => present(storyNamed(id), id);

describe("the command", () => {
  it("names a link after its story only if the run is unchanged", async () => {
    const split = story("split-vote");
    const titleOf = async (own: Parameters<typeof recordingAt>[2]) => {
      const link = await encodeLink({ ...recordingAt(ALL_SYSTEMS, split, own, SECOND / 5), view: { story: split.id } });
      return (await find({ ...LOOKS, source: link.ok ? `#${link.value}` : "", still: true })).clip.title;
    };
    expect(await titleOf([])).toEqual(split.script?.title);
    expect(await titleOf([{ at: 1, command: { type: "crash", process: N1 } }])).not.toEqual(split.script?.title);
  });

  it.each(["scene:3", "step:3"])("draws %s at its still frame", async (to) => {
    expect((await find({ ...LOOKS, source: "split-vote", to, still: true })).span.to).toBe(163_500);
  });

  it("draws a link's position in the theme's colours, whatever characters its title has", async () => {
    const link = await encodeLink(recordingAt(ALL_SYSTEMS, story("crash-the-leader"), [], SECOND));
    const { clip, span } = await find({ ...LOOKS, source: link.ok ? `#${link.value}` : "", still: true });
    const svg = imageAt({ ...clip, title: ['</text>&"\0\ud800', ""] }, span.to, LOOKS);
    expect(svg).toContain("n5 leads term 1");
    const { height, pixels } = await raster(svg, 1_200);
    expect([height, Math.max(...pixels.subarray(0, 3)) < 40]).toEqual([630, true]);
  });

  it("records a scene from its start to its still, and rests there", async () => {
    const { clip, span } = await find({
      ...LOOKS,
      source: "figure-8",
      still: false,
      from: "scene:2",
      to: "scene:2",
    });
    const frames = framesOf(clip, span, LOOKS, { seconds: 5, perSecond: 1 }).map((frame) => frame());
    expect(new Set(frames.slice(0, 3)).size).toBe(3);
    expect(frames.slice(-2)).toEqual(Array(2).fill(imageAt(clip, span.to, LOOKS)));
    for (const frame of frames) expect(frame).toContain(clip.scenes[1]?.title[0]);
  });

  it.each([
    [{ source: "no-such" }, /"no-such" is not a story id, a link or an existing file/],
    [{ source: join(ROOT, "LICENSE") }, /not a Lockstep run file/],
    [{ to: "99" }, /--to is "99", and must be a time from .* poster, scene:1/],
    [{ to: "scene:99" }, /has the scenes 1 to/],
    [{ from: "verdict", to: "start" }, /must come before/],
  ])("reports a source that it cannot find with an error message: %#", async (wrong, sentence) => {
    await expect(find({ ...LOOKS, source: "figure-8", still: false, ...wrong })).rejects.toThrow(sentence);
  });
});

describe("the build", () => {
  const outcome = outcomeOf(story("pause-open-write"), replayOf);
  const files = new Map([...postersOf(outcome), ...previewsOf(outcome)]);

  it("shows the best moment on a poster, and the verdict on a preview", () => {
    expect(files.get("/story/pause-open-write/poster.en.dark.narrow.svg")?.match(/I have the lock/g)).toHaveLength(2);
    expect(files.get("/story/pause-open-write/preview.en.png")).toContain("B’s update is lost");
    expect([...files.values()].join()).not.toMatch(/NaN|undefined|Infinity/);
  });

  it("references a preview in the page's language, and none without a site URL", () => {
    const [, path = ""] =
      /"og:image" content="https:\/\/a.example\/b([^"]+)/.exec(tagsOf(outcome, CHINESE, "https://a.example/b/")) ?? [];
    expect(files.get(path)).toContain("两个客户端");
    expect(tagsOf(outcome, CHINESE, undefined)).not.toContain("og:image");
  });

  it("accepts only an absolute site URL", () => {
    const given = [
      "https://a.example/b",
      "https://a.example/index.html",
      "/b/",
      "ftp://a.example",
      "https://a.example/?b",
    ];
    expect(given.map(siteUrl)).toEqual(["https://a.example/b/", "https://a.example/", null, null, null]);
  });
});
