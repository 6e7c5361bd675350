/** At each moment of the stack's transcripts, the page, a story and an exported image say the same. */
import { describe, expect, it } from "vitest";
import { STATES } from "../../../e2e/fixtures/states.ts";
import { type Micros, SECOND } from "../../../engine/index.ts";
import { hopSpans, layOut, timeScaleOf } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordedPlot } from "../../../engine/story/annotation.ts";
import { replayOf } from "../../../engine/story/excerpt.ts";
import { ownStory } from "../../../engine/story/own-story.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { viewAt } from "../../shared/view/replayed.ts";
import { stated } from "../../views/picture/headline/stated.ts";
import { hopsOf } from "../../views/picture/model/hops.ts";
import { cardContents } from "../../views/picture/scene/card-content.ts";
import { fencingMatters } from "../../views/picture/scene/resource.ts";
import { describeStack, playTranscript, ScriptedRun, TRANSCRIPTS } from "../../views/picture/testing.ts";
import { drawnSystemOf } from "../../views/picture/by-system.ts";
import { framesOf, imageAt, lacksHops, uncaptionedClip, STILL_SECONDS } from "./clip.ts";
import { type ImageFrame, NARROW } from "../../views/image/frame.ts";
import type { Appearance } from "../../views/image/style.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const LIGHT = { lang: "en", theme: "light" } as const;

const wordsIn = (svg: string) =>
  svg
    .replaceAll(/<[^>]*>/g, " ")
    .replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))
    .replaceAll(/\s+/g, " ");

/** The words from a part's own group up to the next such group. */
const partOf = (svg: string, kind: string, name: string) =>
  wordsIn(
    svg
      .split(`<g data-${kind}=`)
      .find((part) => part.startsWith(`"${name}"`))
      ?.replace(/^[^>]*>/, "") ?? "",
  );

function clipOf({ spec, run, view, origin }: ScriptedRun, hasStack = true, seconds = STILL_SECONDS, from: Micros = 0) {
  const span = { from, to: view.at - origin };
  const replay = replayOf(ALL_SYSTEMS, { spec, commands: run.commands }, { ...span, origin, hasStack, hasViews: true });
  return { clip: uncaptionedClip(["Run", "运行"], replay, span, seconds), span };
}

function storyOf({ spec, run, view, origin }: ScriptedRun) {
  const annotation = { origin: origin / SECOND, start: 0, end: (view.at - origin) / SECOND, show: "stack" } as const;
  const plot = recordedPlot({ spec, commands: run.commands }, annotation);
  const replay = recordReplay(ALL_SYSTEMS, plot);
  return { replay, story: ownStory(plot, annotation, replay) };
}

it.each(sampleOf(TRANSCRIPTS, 2))("$name", async ({ text }) => {
  await playTranscript(text, (scripted, lang) => {
    const { view, origin } = scripted;
    const at = view.at - origin;
    const language = languageOf(lang);
    const { stack, headline } = drawnSystemOf(view);
    const model = stack(view, language);
    const page = describeStack(view, lang);
    const { clip } = clipOf(scripted);
    for (const replay of [storyOf(scripted).replay, clip.replay]) {
      const replayed = viewAt(replay, at);
      expect(describeStack(replayed, lang)).toEqual(page);
      expect(hopsOf(replayed)).toEqual(hopsOf(view));
      expect(stack(replayed, language).lanes.members(null)).toEqual(model.lanes.members(null));
    }

    const svg = imageAt(clip, at, { lang, theme: "light" });
    const { chain, cards, keys } = model;
    const { title, detail } = stated(headline(view, language, { chain }), lang);
    expect(wordsIn(svg)).toContain(title.replaceAll(/\s/g, " "));
    expect(wordsIn(svg)).toContain(detail.slice(0, 40).replaceAll(/\s/g, " "));
    for (const { name, says, token } of view.lab && cards.length <= 3
      ? cardContents(view, view.lab, model, lang, fencingMatters(view.lab, false))
      : []) {
      // Only the sentence about an old key or znode is too long for a card.
      expect(partOf(svg, "card", name)).toContain(says[0]!.replace(/^I’m waiting for (?=.*old (?:key|znode))/, ""));
      expect(partOf(svg, "card", name)).toContain(token ?? "");
    }
    // A narrow card has no room for its revision.
    for (const { order: revision, isOrphan } of view.etcd && Math.max(cards.length, keys.length) <= 3 ? keys : [])
      expect(wordsIn(svg)).toMatch(isOrphan ? /orphaned|old|已遗弃/ : new RegExp(`rev(ision)? ${revision}`));
    expect(view.lab === null || svg.includes("data-key=")).toBe(view.lab === null || keys.length > 0);
    const last = view.redis
      ? model.lanes.last
      : Math.max(...[...view.members.values()].map(({ lastIndex }) => lastIndex));
    // The counter's card covers the logs.
    for (const { id, cells } of svg.includes("data-incident") ? [] : model.lanes.logs(last, 1))
      for (const { verb, name } of cells)
        expect(partOf(svg, "log", id)).toMatch(new RegExp(`(${verb.join("|")}) ${name}`));
    const sentinels = view.redis && view.members.size > 1 ? 1 : 0;
    const narrow = imageAt(clip, at, { lang, theme: "dark" }, NARROW);
    expect(narrow.match(/data-member=/g) ?? []).toHaveLength(view.members.size + sentinels);
    return page;
  });
});

describe("golden images", () => {
  const DARK_CHINESE = { lang: "zh-CN", theme: "dark" } as const;
  const imageOf = async (script: string, ...look: [Appearance, ImageFrame?]) => {
    const { clip, span } = clipOf(await ScriptedRun.of(script));
    return imageAt(clip, span.to, ...look);
  };

  it.each([
    ["one-way", () => imageOf("run; at 0.9; slow-disk n2; cut-one-way n1 n3; at 0.95", LIGHT)],
    ["believers", () => imageOf(STATES.believers, LIGHT)],
    ["lost-update", () => imageOf(STATES["txn-lost"], DARK_CHINESE, NARROW)],
    ["terminal", () => imageOf(STATES["typed-lease"], LIGHT)],
  ])("%s", async (name, draw) => {
    await expect(`${(await draw()).replaceAll("><", ">\n<")}\n`).toMatchFileSnapshot(`golden/stack-${name}.svg`);
  });

  it.each([
    ["run; at 0.9; cut-one-way n1 n3; at 0.95", "n3 can’t hear n1", 'data-glyph="gap"'],
    ["run; at 0.9; cut n1 n3; at 0.95", 'data-glyph="gap"', "can’t hear"],
    ["run; at 0.9; slow-disk n2", 'data-glyph="disk"', "data-bracket"],
    [STATES.believers, "data-bracket", 'data-glyph="disk"'],
  ])("%s has %s", async (script, present, absent) => {
    const svg = await imageOf(script, LIGHT);
    expect([svg.includes(present), svg.includes(absent)]).toEqual([true, false]);
  });
});

it("an image of the lock's own view has the lock's headline", async () => {
  const { clip, span } = clipOf(await ScriptedRun.of("run; at 2; pause A; at 9.2"), false);
  expect(wordsIn(imageAt(clip, span.to, LIGHT))).toContain("both think they hold the lock");
});

it("an animation's frames show a vote on its way, and a beat's token too", async () => {
  const { clip, span } = clipOf(await ScriptedRun.of("run; at 2; crash n1; at 12"), true, 20, 2 * SECOND);
  const frames = framesOf(clip, span, LIGHT, { seconds: 20, perSecond: 10 }).map((frame) => frame());
  for (const kind of ["vote-request", "vote", "apply"]) {
    const places = frames.flatMap(
      (svg) => new RegExp(`data-token="${kind}"><rect (x="[^"]*" y="[^"]*")`).exec(svg)?.[1] ?? [],
    );
    expect(new Set(places).size, kind).toBeGreaterThan(4);
  }
});

it("a user's story gives the election Auto's time", async () => {
  const { replay, story } = storyOf(await ScriptedRun.of("run; at 2; crash n1; at 5"));
  const slow = timeScaleOf(layOut(story.script, 0, replay), 1).filter(
    ({ from, speedChange }) => from > 2 * SECOND && speedChange === "slow",
  );
  expect(slow.reduce((sum, { lasts }) => sum + lasts, 0)).toBeGreaterThan(4);
});

it("a span over two minutes has no hops, and its last moment still has its trail", async () => {
  const { clip, span } = clipOf(await ScriptedRun.of("run etcd services=off; at 125; type put a 1; at 125.5"));
  expect([lacksHops(clip), hopSpans(clip.replay.views!, span)]).toEqual([true, []]);
  expect(imageAt(clip, span.to, LIGHT)).toContain("data-trail");
  expect(wordsIn(imageAt(clip, 60 * SECOND, LIGHT))).toContain("The store has no keys.");
});
