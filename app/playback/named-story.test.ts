import { beforeAll, describe, expect, it } from "vitest";
import { ANNOTATION_LIMITS, type Annotation, highlightsOf } from "../../engine/api/annotate.ts";
import { narrate } from "../../engine/api/narrator.ts";
import { labelWordings, layOut } from "../../engine/api/replay.ts";
import { type Command, SECOND } from "../../engine/index.ts";
import { N1 } from "../../engine/run/cases/case.ts";
import { clipOf, imageAt } from "../features/export/clip.ts";
import type { Lang } from "../i18n/lang.ts";
import { languageOf, loadLang } from "../i18n/language.ts";
import { suggestionsIn } from "../pages/annotate/headlines.ts";
import { encodeLink } from "../shared/link/link.ts";
import { encodeFile } from "../shared/link/run-file.ts";
import { ScriptedRun } from "../views/picture/testing.ts";
import { STORY_MESSAGES } from "../views/stage/words/messages.ts";
import { faultOffers } from "../views/story/controls/fault-offers.ts";
import { storyBands } from "../views/story/controls/story-bands.ts";
import { replayLanes } from "../views/story/timeline/replay-lanes.ts";
import { bundleOfRun, openOwnStory, wholeRecording } from "./own-story.ts";
import { outgoingRun } from "./outgoing.ts";
import type { StoryBundle } from "./playback.ts";
import { ReplayPlayer } from "./replay/replay-player.ts";
import { computeInPage } from "./testing.ts";

const LANGS: readonly Lang[] = ["en", "zh-CN"];
const ID = /\bn\d\b/;
const HOSTS = [101, 102, 103, 104, 105].map((end) => `ip-10-0-12-${end}.eu-central-1.compute.internal`);
const ODD = ["{process}", "<b>", "$&", "__proto__", "3/4"];
const UNBROKEN = Array.from("abcde").map((letter) => letter.repeat(63));

const FAULTS =
  "at 2; lose-site Frankfurt; at 5; restore-site Frankfurt; at 6; split n3 n4; at 9; heal; at 10; pause n5";
const etcdRun = (names: readonly string[]): string =>
  `run etcd services=off sites=2,2,1 names=${names.join()}; at 1.8; type etcdctl put n1 n1; ${FAULTS}; at 11; remove n5; at 12`;
const SCRIPTS = {
  etcd: etcdRun(HOSTS),
  unbroken: etcdRun(UNBROKEN),
  lock: `run clients=2 sites=2,2,1 names=${ODD.join()}; ${FAULTS}; at 11`,
};
type RunName = keyof typeof SCRIPTS;

const bundles = {} as Record<RunName, StoryBundle>;

async function storyOf(script: string): Promise<StoryBundle> {
  const { spec, run, view } = await ScriptedRun.of(script);
  const bundle = await bundleOfRun({ spec, commands: run.commands, at: view.at }, computeInPage);
  if (!bundle.ok) throw new Error(JSON.stringify(bundle.problem));
  return bundle.value;
}

beforeAll(async () => {
  await Promise.all(LANGS.map(loadLang));
  for (const name of Object.keys(SCRIPTS) as RunName[]) bundles[name] = await storyOf(SCRIPTS[name]);
}, 60_000);

const withIds = (texts: readonly (string | undefined)[]): unknown[] =>
  texts.filter((text = "") => ID.test(text.replaceAll(/put n1\S* ?\S*/g, "")));

function narrationOf({ replay: { account } }: StoryBundle): string[] {
  return account.events.flatMap((event) => {
    const { title = [], text = [] } = narrate(event, account) ?? {};
    return [...title, ...text];
  });
}

/** Without views, every suggestion has the narrator's words and not the picture's. */
function suggested({ replay: { views: _views, ...replay } }: StoryBundle, lang: Lang) {
  return suggestionsIn(replay, { start: 0, end: replay.endsAt / SECOND }, languageOf(lang)).map((one) => one.caption);
}

describe.each(Object.keys(SCRIPTS) as RunName[])("the story of the named run %s", (name) => {
  it("is narrated without ids", () => {
    expect(withIds(narrationOf(bundles[name]))).toEqual([]);
  });

  it.each(LANGS)("has no ids in its lanes, bands and buttons in %s", (lang) => {
    const { replay, story } = bundles[name];
    const strings = { ...STORY_MESSAGES[lang], lang, of: ([en]: readonly [string, string]): string => en };
    const { main, menu, repair = [""] } = faultOffers({ strings, replay, at: replay.endsAt }, story.script);
    const texts = [
      ...replayLanes(replay, lang).flatMap(({ of, name: own, bands }) =>
        of === "key" ? [] : [own, ...bands.map(({ label }) => label)],
      ),
      ...storyBands(replay, lang).flatMap((row) => row.flatMap(({ wordings }) => wordings)),
      ...[...main, ...menu, repair].map(([label]) => label),
    ];
    expect(withIds(texts)).toEqual([]);
  });

  it.each(LANGS)("has suggested captions that a story file accepts in %s", (lang) => {
    for (const { heading, text = "", highlight } of suggested(bundles[name], lang)) {
      expect(heading.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.heading);
      expect(text.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.text);
      expect([undefined, ...highlightsOf(bundles[name].replay)]).toContain(highlight);
    }
  });

  it("has one caption and one cross for a lost site, and one caption for its return", () => {
    const headings = suggested(bundles[name], "en").map(({ heading }) => heading);
    expect(headings.filter((one) => /Frankfurt|crashes|restarts/.test(one))).toEqual([
      "Frankfurt is lost.",
      "Frankfurt is back.",
    ]);
    const { bands = [] } = replayLanes(bundles[name].replay, "en").find(({ of }) => of === "cluster") ?? {};
    expect(bands.filter(({ kind }) => kind === "down").map(({ label }) => label)).toEqual(["Frankfurt lost"]);
  });
});

it("shortens a name in a title, keeps it whole in the text, and leaves a key called n1 alone", () => {
  const texts = narrationOf(bundles.etcd);
  expect(texts).toContain("The leader, ip-10-0-12-105, is paused.");
  expect(texts).toContain("The cluster is partitioned: …101, …102, …105 | …103, …104.");
  expect(texts.join()).toMatch(/internal leads\. With 3 of 5/);
  expect(texts.join()).toContain("“remove ip-10-0-12-105”");
  expect(texts).toContainEqual(expect.stringMatching(/ asks ip-10-0-12-10\d: put n1/));
});

it("shows a name as it was typed after a reader's action", async () => {
  const { story } = bundles.lock;
  const command: Command = { type: "crash", process: N1 };
  const replay = await computeInPage((engine) => engine.recordReplay(story, [{ at: SECOND, command }]));
  const { scenes } = layOut(story.script, 0, replay);
  expect(scenes.map(({ title: [en] }) => en)).toContain("You crashed {process}.");
  expect(withIds(scenes.flatMap(({ title, text }) => [...title, ...text]))).toEqual([]);
});

it.each(LANGS)("draws the names as text in an image of a lock in %s", (lang) => {
  const { story, replay } = bundles.lock;
  const svg = imageAt(clipOf(story.script, replay, layOut(story.script, 0, replay)), 7 * SECOND, {
    lang,
    theme: "light",
  });
  const texts = Array.from(svg.matchAll(/<text[^>]*>([^<]*)/g), ([, text]) => text);
  expect(texts).toEqual(expect.arrayContaining(["&#60;b&#62;", "$&#38;", "3/4"]));
  expect(withIds(texts)).toEqual([]);
});

describe("the names and sites", () => {
  const withStory = async (story: Annotation) => ({ ...(await wholeRecording(bundles.lock, computeInPage)), story });
  async function fromLink(story: Annotation) {
    const link = await encodeLink(await withStory(story));
    return link.ok ? await openOwnStory(link.value, computeInPage) : link;
  }

  it("travel in a link and in a story file, beside long labels", async () => {
    const story = { end: 1, labels: { n1: "x".repeat(63), n2: "<b>" } };
    const file = encodeFile(await withStory(story));
    const { topology } = bundles.lock.replay.account;
    for (const opened of [await fromLink(story), file.ok && (await openOwnStory(file.value, computeInPage))])
      expect(opened).toMatchObject({ value: { replay: { account: { topology } }, own: { story } } });
  });

  it("stay when a reader takes over", async () => {
    const player = new ReplayPlayer(bundles.lock, computeInPage, { autoplay: false });
    const { spec } = await outgoingRun(player).recording();
    expect(spec.config.topology?.names).toEqual(ODD);
  });

  it("cannot be another part's label", async () => {
    expect(await fromLink({ end: 1, labels: { n1: "<B>" } })).toEqual({
      ok: false,
      problem: { why: "not-valid", path: "story.labels.n1", expected: "≠ <b>" },
    });
  });
});

it("shortens a long label among those of its kind, and leaves a short one whole", () => {
  const labels = { n1: HOSTS[0]!, n2: HOSTS[1]!, A: "billing job", B: "nightly report job" };
  expect(labelWordings(labels, "n2")).toEqual(["ip-10-0-12-102", "…10-0-12-102", "…0-12-102", "…12-102", "…102"]);
  expect(labelWordings(labels, "A")).toEqual(["billing job"]);
  expect(labelWordings(labels, "C")).toEqual([]);
});
