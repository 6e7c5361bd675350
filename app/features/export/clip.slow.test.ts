import { describe, expect, it } from "vitest";
import { lockRun, OWN_RUNS, releasedRun } from "../../../e2e/browser/layout/own-runs.ts";
import { CORPUS, RUN_FILES } from "../../../e2e/stored/corpus.ts";
import { ANNOTATION_LIMITS } from "../../../engine/api/annotate.ts";
import { present } from "../../../engine/base/assert.ts";
import { inMicros } from "../../../engine/index.ts";
import { layOut } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { replayOf } from "../../../engine/story/excerpt.ts";
import { solveChapter } from "../../../engine/story/solved.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { loadLang } from "../../i18n/language.ts";
import { bundleOfRun, openOwnStory, type StorySource } from "../../playback/own-story.ts";
import type { Compute, StoryBundle } from "../../playback/playback.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { replayOf as storedReplayOf } from "../../../scripts/test/replays.ts";
import { type Clip, clipOf, framesOf, imageAt, uncaptionedClip, STILL_SECONDS } from "./clip.ts";
import { NARROW } from "../../views/image/frame.ts";
import { runTitle } from "../../views/run-title.ts";

const engine = inPageCoordinator();
const compute: Compute = (task) => task(engine as never);
const LIGHT = { lang: "en", theme: "light" } as const;
const DARK_CHINESE = { lang: "zh-CN", theme: "dark" } as const;

function clipOfBundle(bundle: LinkResult<StoryBundle>): Clip {
  if (!bundle.ok) throw new Error(JSON.stringify(bundle.problem));
  const { story, replay } = bundle.value;
  return clipOf(story.script, replay, layOut(story.script, 0, replay));
}

const ownClip = async (run: StorySource): Promise<Clip> => clipOfBundle(await bundleOfRun(run, compute));
const captioned = ({ scenes }: Clip) => scenes.filter(({ edge }) => edge === undefined);
const stillOf = (clip: Clip, scene: number): number => present(captioned(clip).at(scene), "a scene").stillTime;

function storyClip(id: string): Clip {
  const story = present(
    NARRATED_STORIES.find((one) => one.id === id),
    id,
  );
  const { replay, chapter } = solveChapter(storedReplayOf, story, 0);
  return clipOf(story.script, replay, chapter);
}

async function sandboxImage(name: string): Promise<string> {
  const run = releasedRun(name);
  const origin = run.spec.config.lab?.warmUp ?? 0;
  const span = { from: 0, to: run.at - origin };
  await loadLang("en");
  const title = await runTitle(run.spec, undefined, "en");
  return imageAt(
    uncaptionedClip(title, replayOf(ALL_SYSTEMS, run, { ...span, origin }), span, STILL_SECONDS),
    span.to,
    LIGHT,
  );
}

const ownImage = async (name: keyof typeof OWN_RUNS, scene: number): Promise<string> => {
  const clip = await ownClip(OWN_RUNS[name]());
  return imageAt(clip, stillOf(clip, scene), LIGHT);
};

const textsOf = (svg: string): string[] =>
  Array.from(svg.matchAll(/<text[^>]*>([^<]*)/g), ([, text = ""]) =>
    text.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code))),
  );
const highlightsIn = (svg: string) => Array.from(svg.matchAll(/data-highlighted="(\w+)"/g), ([, name]) => name);

describe("a lesson's members", () => {
  const sceneImage = (id: string, scene: number): string => {
    const clip = storyClip(id);
    return imageAt(clip, stillOf(clip, scene - 1), LIGHT);
  };

  it.each(["log-replication", "fair-lock", "one-put"])("%s has one crown, and each member's term", (id) => {
    const svg = sceneImage(id, 2);
    expect(svg.match(/data-glyph="crown"/g)).toHaveLength(1);
    expect(textsOf(svg).filter((text) => /^(t|term )1$/.test(text)).length).toBeGreaterThanOrEqual(3);
  });

  it("names a membership change in flight, which is not a no-op", () => {
    expect(storyClip("add-a-member").replay.messages.map(({ carries }) => carries)).toContain("add voter n4");
  });

  it.each([
    ["first-election", 4, "voted n5"],
    ["first-election", 5, "voted n5"],
    ["first-election", 5, "3 of 5 votes"],
    ["figure-7", 2, "term 8"],
    ["figure-7", 2, "(a) voted n1"],
    ["figure-8-paper", 2, "S3 voted n5"],
  ])("%s, scene %i shows “%s”", (id, scene, text) => {
    expect(textsOf(sceneImage(id, scene))).toContain(text);
  });

  it.each([
    ["first-election", 5, /^(·|no-op)$/],
    ["log-replication", 1, /^voted|of 3 votes/],
    ["log-replication", 3, /^voted|of 3 votes/],
  ])("%s, scene %i does not show %s", (id, scene, pattern) => {
    expect(textsOf(sceneImage(id, scene)).filter((text) => pattern.test(text))).toEqual([]);
  });
});

describe("golden images", () => {
  const GOLDEN: Readonly<Record<string, () => Promise<string> | string>> = {
    "story-two-owners": () => imageAt(storyClip("pause-open-write"), inMicros(21), LIGHT),
    "story-minority"() {
      const clip = storyClip("minority");
      return imageAt(clip, stillOf(clip, 3), DARK_CHINESE);
    },
    "sandbox-raft": () => sandboxImage("e8-raft-own"),
    "sandbox-partition": () => sandboxImage("e8-raft-split-ahead"),
    "sandbox-etcd": () => sandboxImage("e8-etcd-console"),
    "sandbox-postgres": () => sandboxImage("e8-lock-pg-table"),
    "own-three-sides": () => ownImage("nine members in three sides", 1),
    "own-crowd": () => ownImage("fifty clients", 0),
    async "own-real-client"() {
      const file = present(
        RUN_FILES.find(({ name }) => name.startsWith("cli-etcd3")),
        "a run file",
      );
      const clip = clipOfBundle(await openOwnStory(new Blob([file.text]), compute));
      return imageAt(clip, stillOf(clip, -1), LIGHT);
    },
    async "own-narrow"() {
      const clip = await ownClip(OWN_RUNS["four clients"]());
      return imageAt(clip, stillOf(clip, 1), DARK_CHINESE, NARROW);
    },
  };

  it.each(Object.entries(GOLDEN))("%s", async (name, draw) => {
    await expect(`${(await draw()).replaceAll("><", ">\n<")}\n`).toMatchFileSnapshot(`golden/${name}.svg`);
  });
});

describe("an author's caption", () => {
  const heading = "</text><script> & \u0000\u001b\ud800 ".padEnd(ANNOTATION_LIMITS.heading, "W");
  const text = "word 汉字，".repeat(50).slice(0, ANNOTATION_LIMITS.text);
  const title = "题".repeat(ANNOTATION_LIMITS.title);
  const captions = [
    { at: 1, heading, text, highlight: "n2" },
    { at: 2, heading: "Short" },
  ];
  const clip = ownClip({ ...releasedRun("e8-raft-own"), story: { title, captions } });

  it.each(["en", "zh-CN"] as const)("has no disclaimer in %s, because its author publishes the image", async (lang) => {
    const shown = textsOf(imageAt(await clip, inMicros(1), { ...LIGHT, lang }));
    expect(shown.filter((line) => line.includes("Lockstep"))).toEqual([expect.stringMatching(/ · Lockstep$/)]);
  });

  it.each([undefined, NARROW])("is complete and escaped", async (frame) => {
    const svg = imageAt(await clip, inMicros(1), LIGHT, frame);
    const shown = textsOf(svg).join("").replaceAll(" ", "");
    for (const part of [title, heading, text]) expect(shown).toContain(part.replaceAll(/[ \p{Cc}\p{Cs}]/gu, ""));
    expect(svg).not.toMatch(/<script|[\p{Cc}\p{Cs}]/u);
    const height = Number(/height="(\d+)"/.exec(svg)?.[1]);
    expect(Math.max(...Array.from(svg.matchAll(/<text x="[^"]+" y="([^"]+)"/g), ([, y]) => Number(y)))).toBeLessThan(
      height,
    );
  });

  it("is not shown before its moment, and neither is its highlight", async () => {
    const [before, then] = [imageAt(await clip, inMicros(1) - 1, LIGHT), imageAt(await clip, inMicros(1), LIGHT)];
    expect(before).not.toMatch(/Author|WWW|word|data-highlighted/);
    expect(highlightsIn(then)).toEqual(["n2"]);
  });

  it("does not change the size of an animation's frames", async () => {
    const frames = framesOf(await clip, { from: 0, to: inMicros(3) }, LIGHT, { seconds: 3, perSecond: 4 }).map(
      (frame) => frame(),
    );
    expect(new Set(frames.map((svg) => /viewBox="[^"]+"/.exec(svg)?.[0])).size).toBe(1);
  });
});

describe("any run", () => {
  const expectSound = (clip: Clip): string[] => {
    const scenes = [...captioned(clip), ...clip.scenes.filter(({ edge }) => edge)];
    const images = scenes.flatMap(({ stillTime }) => [
      imageAt(clip, stillTime, LIGHT),
      imageAt(clip, stillTime, DARK_CHINESE, NARROW),
    ]);
    expect(images.join("")).not.toMatch(/NaN|undefined|Infinity|<script/);
    return images;
  };

  it.each(Object.entries(OWN_RUNS))("%s: each caption's highlight is drawn", async (_, make) => {
    const run = make();
    const images = expectSound(await ownClip(run));
    for (const [i, { highlight }] of (run.story.captions ?? []).entries())
      expect(images.slice(2 * i, 2 * i + 2).map(highlightsIn)).toEqual([[highlight], [highlight]]);
  });

  const locks = CORPUS.map(({ name }) => name).filter((name) => name.startsWith("e8-lock-"));
  it.each(locks)("%s names Raft only if its servers hold elections", async (name) => {
    const clip = await ownClip(lockRun(name, 3));
    const holdsElections = clip.replay.account.spans.some(({ kind }) => kind === "leader");
    const words = expectSound(clip).flatMap(textsOf).join(" ");
    expect(/Raft|leader|follower|term \d|quorum|vote/.test(words)).toBe(holdsElections);
  });
});
