import { beforeAll, describe, expect, it } from "vitest";
import { ANNOTATION_LIMITS, type TimedAnnotation } from "../../../engine/api/annotate.ts";
import { inMicros } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import { computeInPage } from "../../playback/testing.ts";
import { lastSoundGrant, stageCrash } from "../../views/live/stack/before-copy/stage.ts";
import { describeStack, ScriptedRun } from "../../views/picture/testing.ts";
import { firstDraft, mostImportant, type Suggestion, suggestionsIn } from "./headlines.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

async function suggested(
  { spec, run, origin, view }: ScriptedRun,
  lang: Lang = "en",
  show: TimedAnnotation["show"] = "stack",
): Promise<Suggestion[]> {
  const story = { origin: origin / 1e6, start: 0, end: Math.ceil((view.at - origin) / 1e3) / 1e3, show };
  const bundle = await bundleOfRun({ spec, commands: run.commands, at: view.at, story }, computeInPage);
  if (!bundle.ok) throw new Error(JSON.stringify(bundle.problem));
  return suggestionsIn(bundle.value.replay, story, languageOf(lang));
}

const offered = (all: readonly Suggestion[]): string[] =>
  mostImportant(all, Infinity, 12).map(({ heading }) => heading);

describe.each([
  ["run; at 0.5; crash n1; at 4.5", /A holds the lock\..*The cluster has no leader.*n3 is elected for term 2/],
  ["run; at 0.5; crash n1; at 3; crash n2; at 6", /is elected.*n3 has lost its quorum.*The cluster has no quorum/],
  ["run; at 0.5; pause A; at 15; resume A; at 17", /is paused.*lease has expired.*A and B both think/],
  ["run etcd; at 3; crash n2; at 7", /has no leader.*is elected for term 2/],
  ["run program=redis-token-published; at 2; crash n1; at 6", /A holds.*n1, is down.*n2 is the new primary/],
  [
    "run program=zookeeper-mended; at 2; crash n1; at 6",
    /no working leader.*n3 becomes the leader.*B holds the lock\./,
  ],
  ["run raft; at 0.5; write x=1; at 1; crash n5; at 1.6", /“x=1” is committed\..*No leader.*leads term 2\./],
  ["run raft; at 1; crash n5; at 1.6", /n5 leads term 1\..*No leader.*n2 leads term 2\./],
])("%s", (script, expected) => {
  it("suggests its decisive moments", async () => {
    expect(offered(await suggested(await ScriptedRun.of(script))).join("|")).toMatch(expected);
  });

  it.each(["en", "zh-CN"] as const)("suggests what the live page says at each moment (%s)", async (lang) => {
    const scripted = await ScriptedRun.of(script);
    const all = await suggested(scripted, lang);
    for (const { caption, isEvent } of all.filter((one) => one.rank !== "violation")) {
      await scripted.player.seek(scripted.origin + inMicros(caption.at));
      expect(caption.heading.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.heading);
      if (isEvent) continue;
      expect(describeStack(scripted.view, lang)[0]).toContain(caption.heading.slice(0, -1));
    }
  });
});

it("tells how Redis got two holders", async () => {
  const scripted = await ScriptedRun.of("run program=redis-token-published; at 1");
  await stageCrash(scripted.player, lastSoundGrant(scripted.view) as number);
  await scripted.do("at 0.821");
  expect(offered(await suggested(scripted))).toEqual(
    expect.arrayContaining([
      "A holds the lock, but only n1 knows.",
      "The primary, n1, is down. A keeps working.",
      "n2 is the new primary. A thinks it holds the lock, but does not.",
      "A and B both think they hold the lock.",
    ]),
  );
});

it("names a fault that does not change the headline", async () => {
  const all = await suggested(await ScriptedRun.of("run; at 0.5; crash n2; at 2"));
  expect(offered(all).slice(-2)).toEqual(["A holds the lock.", "n2 crashes."]);
});

it("suggests the notable events of a story without the picture", async () => {
  const all = await suggested(await ScriptedRun.of("run; at 0.5; crash n1; at 4.5"), "en", "lock");
  expect(offered(all)).toContain("The leader, n1, crashes.");
});

it("suggests a slow disk", async () => {
  const all = await suggested(await ScriptedRun.of("run etcd services=off; at 3; slow-disk n2 4; type put a 1; at 9"));
  expect(offered(all).join("|")).toMatch(/n2’s disk takes up to 4.s/);
});

it("drafts a run without a fault from its headlines", async () => {
  const all = await suggested(await ScriptedRun.of("run raft; at 0.5; write x=1; at 1"));
  expect(firstDraft(all, Infinity).at(-1)?.heading).toContain("“x=1” is committed.");
});
