/**
 * The contract between the views. For every story and case, the live view, the replay, the exported image and the
 * catalogue must say the same about holders, beliefs, the leader, faults and writes, and the oracle must agree.
 */
import { headlineAt } from "../../../app/features/export/headline.ts";
import { memberModel } from "../../../app/views/stage/cluster/model.ts";
import { isDeepStrictEqual } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { clipOf, imageAt, uncaptionedClip, STILL_SECONDS } from "../../../app/features/export/clip.ts";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import type { Lang } from "../../../app/i18n/lang.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { rowsOf, standsForClient } from "../../../app/shared/view/lock-facts.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../app/shared/view/mirror.ts";
import { accountFor, clusterOf } from "../../../app/shared/view/facts.ts";
import { viewOf } from "../../../app/playback/view.ts";
import { cardModel, type ClientRow } from "../../../app/views/stage/lock/card-model.ts";
import { noteLine } from "../../../app/views/picture/headline/note-text.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { lanesOf, type TimelineLane } from "../../../app/views/stage/timeline/lanes.ts";
import { STORY_MESSAGES } from "../../../app/views/stage/words/messages.ts";
import { cardAt } from "../../../app/views/story/stage/card-text.ts";
import { programLanes } from "../../../app/views/story/timeline/program-lanes.ts";
import { liveLanes } from "../../../app/views/live/timeline/live-lanes.ts";
import {
  clientName,
  covers,
  inMicros,
  type Micros,
  MS,
  type Account,
  type ClusterState,
  NO_STATUS,
  present,
  type SpanKind,
} from "../../../engine/index.ts";
import { CARDS_MAX, programsAt, clusterAt } from "../../../engine/api/replay.ts";
import { ALL_STORIES, NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import type { CaseOutcome } from "../../../engine/story/outcome/outcome.ts";
import { outcomeOf } from "../../../engine/story/outcome/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { runPlot } from "../../../engine/story/run-plot.ts";
import { EtcdOracle } from "../../../engine/systems/etcd/oracle.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { brokenTextsIn } from "./broken-values.ts";
import { Explorer } from "./explore.ts";
import { type Snapshot, snapshotsOf } from "./oracle.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);
const EN = languageOf("en");
const STRINGS = STORY_MESSAGES.en;
const SAMPLES_MAX = 8;
/** A live run keeps only its latest writes. */
const WRITES_COMPARED = 20;
/** The live timeline merges the lanes of more clients than this. */
const LANES_MAX = 5;
const INTERNAL_ID = /\bc\d+(?:#\d+)?\b|undefined|NaN/;

/** The middle of each of the longest intervals in which the oracle saw no change. */
function samplesOf(snapshots: readonly Snapshot[], end: Micros): Snapshot[] {
  return snapshots
    .map((snapshot, i) => ({ snapshot, length: (snapshots[i + 1]?.at ?? end) - snapshot.at }))
    .filter(({ length }) => length > 2 * MS)
    .toSorted((a, b) => b.length - a.length)
    .slice(0, SAMPLES_MAX)
    .map(({ snapshot, length }) => ({ ...snapshot, at: snapshot.at + Math.floor(length / 2) }))
    .toSorted((a, b) => a.at - b.at);
}

/** What a reader learns from lanes about one instant. */
function readLanes(lanes: readonly TimelineLane[], at: Micros) {
  const having = (kinds: RegExp) =>
    lanes.flatMap(({ of, main, bands }) =>
      main && bands.some((band) => kinds.test(band.kind) && covers(band, at)) ? of : [],
    );
  const all = lanes.flatMap(({ bands }) => bands);
  return {
    holders: having(/^(?:holder|listed)$/),
    believers: having(/^(?:holder|stale-holder|other-lock)$/),
    stale: having(/^stale-holder$/),
    paused: having(/^paused$/),
    down: having(/^down$/),
    apart: having(/^(?:isolated|partitioned)$/),
    leaders: all.flatMap((band) =>
      band.kind === "leader" && covers(band, at) ? (band.label.split(" ")[0] ?? "") : [],
    ),
    writes: (lanes.find(({ of }) => of === "file")?.bands ?? [])
      .flatMap(({ kind, from, label }) => (from <= at ? `${kind} ${label}` : []))
      .slice(-WRITES_COMPARED),
  };
}

/** A replay counts a candidate's votes in its note, whereas a live run has a separate tally. */
const membersOf = (cluster: ClusterState) =>
  cluster.members.map((member) => ({ ...memberModel(member, cluster, STRINGS), note: null }));

const squeezed = (text: string): string => text.replaceAll(/\s/g, "");
const textOf = (svg: string): string =>
  squeezed(svg.replaceAll(/<[^>]*>/g, "").replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))));

const counterText = ({ value, expected }: { value: number; expected: number }): string =>
  `${STRINGS.counter.file}${value === expected ? "" : `·${STRINGS.shouldBe(String(expected))}`}${value}`;

type Story = (typeof ALL_STORIES)[number];

interface Tampering {
  readonly replay?: (account: Account) => Account;
  readonly live?: (view: Mirror) => Mirror;
  readonly catalogue?: (account: Account) => Account;
  readonly image?: (account: Account) => Account;
}

const same = <Value>(value: Value): Value => value;

/** Lists each instant at which a view says something else than the replay's timeline does. */
async function disagreementsIn(story: Story, tampering: Tampering = {}, record = replayOf) {
  const { spec, startsAt } = story;
  const { script: _, ...asCase } = story;
  const end = inMicros(story.endsAt);
  const recorded = record(story);
  const withAccount = (change = same<Account>) => ({ ...recorded, account: change(recorded.account) });
  const replay = withAccount(tampering.replay);
  const { subject, clients } = replay.account;
  const outcome = spec.config.lab && (outcomeOf(asCase, record) as CaseOutcome).account;
  const catalogue = outcome && lanesOf((tampering.catalogue ?? same)(outcome), end, "en");
  // The stack has a contract of its own, so this is the image that the story's other scenes would get.
  const { hasStack: _hasStack, views: _views, ...unstacked } = replay;
  const drawn = { ...unstacked, account: withAccount(tampering.image).account };
  const clip = uncaptionedClip(["", ""], drawn, { from: 0, to: end }, STILL_SECONDS);
  const lanes = programLanes(replay, "en");
  const isCrowd = clients.length > Math.min(LANES_MAX, CARDS_MAX);
  const engine = inPageCoordinator();
  const { commands } = runPlot(ALL_SYSTEMS, story, []);
  let mirror = applyDelta(EMPTY_MIRROR, (await engine.open("run", spec, commands, null)).delta);
  const samples = samplesOf(snapshotsOf(story, [], end), end);
  expect(samples).not.toEqual([]);

  const found: { who: string; at: Micros; said: unknown; expected: unknown }[] = [];
  for (const truth of samples) {
    const { at } = truth;
    const compare = (who: string, said: unknown, expected: unknown): void => {
      if (!isDeepStrictEqual(said, expected)) found.push({ who, at, said, expected });
    };
    // An invariant violation stops a run once.
    while (mirror.at < startsAt + at)
      mirror = applyDelta(mirror, (await engine.advance("run", startsAt + at, Infinity)).delta);
    const view = (tampering.live ?? same)(mirror);
    const account = accountFor(view);
    const shown = readLanes(lanes, at);
    // The live timeline merges the lanes of a crowd, so the lanes of its account stand in for it.
    const live = isCrowd ? lanesOf(account, view.at + 1, "en") : liveLanes(view, view.at + 1, EN);
    compare("live", readLanes(live, view.at), isCrowd ? readLanes(lanesOf(replay.account, end, "en"), at) : shown);
    if (catalogue)
      compare(
        "catalogue",
        readLanes(catalogue, at),
        isCrowd ? readLanes(lanesOf(replay.account, end, "en"), at) : shown,
      );
    compare("SDK", viewOf(account, view.at, [], null), viewOf(replay.account, at, [], null));
    const members = membersOf(clusterAt(replay, at));
    compare("live", membersOf(clusterOf(view)), members);

    const inState = (status: string) =>
      (subject === "register" ? truth.members : clients.map(({ id }) => id)).filter(
        (id) => truth.processes.get(id)?.status === status,
      );
    compare("oracle", shown, {
      ...shown,
      leaders: truth.leader === null ? [] : [truth.leader],
      ...(subject !== "store" && { paused: inState("paused"), down: inState("down") }),
      ...((subject === "lock" || subject === "lead") && {
        holders: truth.holder === null ? [] : [truth.holder],
        believers: [...truth.believers].sort(),
      }),
    });
    const lines = view.notes.map((note) => noteLine(note, account, EN));
    compare(
      "live",
      lines.filter((line) => INTERNAL_ID.test(line)),
      [],
    );

    const image = textOf(imageAt(clip, at, { lang: "en", theme: "light" }));
    const inImage = (text: string): void => compare("image", image.includes(squeezed(text)) ? text : null, text);
    const { lab } = view;
    if (lab === null) inImage(Object.values(headlineAt(unstacked, at, "en")).join(""));
    if (lab === null || isCrowd) continue;
    for (const program of programsAt(replay, at)) {
      const { id } = program;
      const row = rowsOf(lab).find((one) => one.client?.id === id && standsForClient(one)) as ClientRow;
      const cards = { live: cardModel(EN, lab, account, row, null), replay: cardAt(STRINGS, program, replay, at) };
      const isTrue = shown.believers.includes(id) ? !shown.stale.includes(id) : undefined;
      for (const [name, card] of Object.entries(cards))
        compare(name, [id, card.isTrue, card.isDown], [id, isTrue, shown.down.includes(id)]);
      compare("cards", brokenTextsIn(cards), []);
      inImage(cards.replay.text.join(""));
    }
    const written = account.writes.findLast(({ fate }) => fate !== "refused");
    if (written !== undefined)
      inImage(written.count ? counterText(written.count) : STRINGS.update(clientName(written.client)));
  }
  return found;
}

/** Cases come in families that differ in one setting. */
const CASES = ALL_STORIES.filter(({ script }) => script === undefined);
const CHECKED = [...NARRATED_STORIES, ...sampleOf(CASES, 6)];

it.each(CHECKED)("every view gives the same account of $id", async (story) => {
  expect(await disagreementsIn(story)).toEqual([]);
});

/** All that a story shows at the player's moment, or says to a screen reader. */
function textsAt({ state, story: { script } }: Explorer["player"], lang: Lang): unknown[] {
  const { replay, chapter, at } = state;
  const scene = chapter.scenes[state.scene];
  const image = imageAt(clipOf(script, replay, chapter), at, { lang, theme: "light" });
  const cards = programsAt(replay, at).map((program) => cardAt(STORY_MESSAGES[lang], program, replay, at));
  const texts = [scene?.title, scene?.text, image.split(/[<>]/), cards, programLanes(replay, lang)];
  if (replay.hasStack !== true) return texts;
  const moment = { ...state, scene, staging: script.staging };
  const picture = replayedScene(moment, { width: 1_302, height: 405 }, languageOf(lang), IMAGE_RULER);
  // The view has the run's own data, of which the scene shows only a part.
  return [...texts, { ...picture.scene, view: null }, picture.incident];
}

it.each(NARRATED_STORIES)("no scene of $id shows Infinity, NaN or undefined", async (story) => {
  const explorer = new Explorer(story);
  const { player } = explorer;
  const found = new Set<string>();
  const read = (index: number): void => {
    for (const text of brokenTextsIn([textsAt(player, "en"), textsAt(player, "zh-CN")]))
      found.add(`scene ${index + 1}: ${text}`);
  };
  for (const index of story.script.scenes.keys()) {
    await player.reach(index);
    read(index);
    const { scene } = player.state;
    for (const way of [0, 0.5, 0.99]) {
      explorer.seek(scene, way);
      read(index);
    }
  }
  expect([...found]).toEqual([]);
});

const relabelled = (from: SpanKind, kind: SpanKind) => (account: Account) => ({
  ...account,
  spans: account.spans.map((span) => (span.kind === from ? { ...span, kind } : span)),
});
const withoutWrites = (account: Account): Account => ({ ...account, writes: [] });

it.each<[string, string, Tampering, string]>([
  [
    "the holder of another lock is stale",
    "neighbour-mended",
    { replay: relabelled("other-lock", "stale-holder") },
    "live",
  ],
  ["a stale holder is the holder", "pause-open-write", { replay: relabelled("stale-holder", "holder") }, "oracle"],
  ["a pause is a crash", "pause-open-write", { catalogue: relabelled("paused", "down") }, "catalogue"],
  ["nothing is written", "pause-open-write", { image: withoutWrites }, "image"],
  ["the leader is stale", "crash-the-leader", { image: relabelled("leader", "stale-leader") }, "image"],
  ["nobody leads", "crash-the-leader", { live: (view) => ({ ...view, status: NO_STATUS }) }, "live"],
  ["nobody believes anything", "thundering-herd", { live: (view) => ({ ...view, spans: new Map() }) }, "live"],
])("notices a view that says that %s", async (_, id, tampering, who) => {
  const story = present(
    ALL_STORIES.find((one) => one.id === id),
    id,
  );
  expect((await disagreementsIn(story, tampering)).map((one) => one.who)).toContain(who);
});

it.each(["fair-lock", "pause-open-write", "waiter-dies-published"])(
  "notices a fold that takes the last in the queue for the holder, although all views of %s agree",
  async (id) => {
    // oxlint-disable-next-line typescript/unbound-method -- the mock calls it with its own `this`
    const { queue } = EtcdOracle.prototype;
    const reversed = vi.spyOn(EtcdOracle.prototype, "queue").mockImplementation(function (this: EtcdOracle) {
      return queue.call(this).toReversed();
    });
    onTestFinished(() => reversed.mockRestore());
    const story = ALL_STORIES.find((one) => one.id === id)!;
    const found = await disagreementsIn(story, {}, (plot) => recordReplay(ALL_SYSTEMS, plot, []));
    expect(found.map((one) => one.who)).toContain("oracle");
  },
);
