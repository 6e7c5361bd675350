/**
 * The contract between the views. For every story and case, the live view, the replay, the exported image and the
 * catalogue must say the same about holders, beliefs, the leader, faults and writes, and the oracle must agree.
 */
import { expect, it } from "vitest";
import { imageAt, plainClip, STILL_SECONDS } from "../../app/features/export/clip.ts";
import { languageOf, loadLang } from "../../app/i18n/language.ts";
import { rowsOf, standsForClient } from "../../app/playback/store/lock-facts.ts";
import { applyDelta, EMPTY_MIRROR } from "../../app/playback/store/mirror.ts";
import { accountFor } from "../../app/playback/store/selectors.ts";
import { viewOf } from "../../app/playback/view.ts";
import { cardModel, type ClientRow } from "../../app/views/lock/card-model.ts";
import { noteLine } from "../../app/views/panels/note-text.ts";
import { lanesOf, type TimelineLane } from "../../app/views/stage/timeline/lanes.ts";
import { STORY_MESSAGES } from "../../app/views/story/messages.ts";
import { cardAt } from "../../app/views/story/stage/card-text.ts";
import { programLanes } from "../../app/views/story/timeline/program-lanes.ts";
import { liveLanes } from "../../app/views/timeline/live-lanes.ts";
import { clientName, covers, inMicros, type Micros, MS } from "../../engine/index.ts";
import { CARDS_MAX, programsAt } from "../../engine/replay.ts";
import { ALL_STORIES } from "../../engine/story/catalog.ts";
import type { CaseOutcome } from "../../engine/story/outcome/outcome.ts";
import { outcomeOf } from "../../engine/story/outcome/run.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { runPlot } from "../../engine/story/run-plot.ts";
import { inPageCoordinator } from "../../engine/worker/in-page-systems.ts";
import { replayOf } from "../../scripts/test/replays.ts";
import { type Snapshot, snapshotsOf } from "./oracle.ts";

await loadLang("en");
const EN = languageOf("en");
const SAMPLES_MAX = 8;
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
    writes: (lanes.find(({ of }) => of === "file")?.bands ?? []).flatMap(({ kind, from, label }) =>
      from <= at ? `${kind} ${label}` : [],
    ),
  };
}

const squeezed = (text: string): string => text.replaceAll(/\s/g, "");
const textOf = (svg: string): string =>
  squeezed(svg.replaceAll(/<[^>]*>/g, "").replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))));

it.each(ALL_STORIES)("every view gives the same account of $id", async (story) => {
  const { spec, startsAt } = story;
  const { script: _, ...asCase } = story;
  const end = inMicros(story.endsAt);
  const replay = replayOf(story);
  const { subject, clients } = replay.account;
  const catalogue = spec.config.lab && (outcomeOf(asCase, replayOf) as CaseOutcome).account;
  const clip = plainClip(["", ""], replay, { from: 0, to: end }, STILL_SECONDS);
  const engine = inPageCoordinator();
  let view = applyDelta(
    EMPTY_MIRROR,
    (await engine.open("run", spec, runPlot(ALL_SYSTEMS, story, []).commands, null)).delta,
  );
  const samples = samplesOf(snapshotsOf(story, [], end), end);
  expect(samples).not.toEqual([]);

  for (const truth of samples) {
    const { at } = truth;
    // An invariant violation stops a run once.
    // oxlint-disable-next-line no-await-in-loop
    while (view.at < startsAt + at)
      view = applyDelta(view, (await engine.advance("run", startsAt + at, Infinity)).delta);
    const account = accountFor(view);
    const shown = readLanes(programLanes(replay, "en"), at);
    const live = liveLanes(view, view.at + 1, EN, false);
    const isCrowd = clients.length > Math.min(LANES_MAX, CARDS_MAX);
    const others = {
      ...(!isCrowd && { live: readLanes(live, view.at) }),
      ...(!isCrowd && catalogue && { catalogue: readLanes(lanesOf(catalogue, end, "en"), at) }),
    };
    for (const [name, said] of Object.entries(others)) expect.soft(said, `${name} at ${at}`).toEqual(shown);
    expect.soft(viewOf(account, view.at, [], null), `the SDK at ${at}`).toEqual(viewOf(replay.account, at, [], null));

    const inState = (status: string) =>
      (subject === "register" ? truth.members : clients.map(({ id }) => id)).filter(
        (id) => truth.processes.get(id)?.status === status,
      );
    expect.soft({ at, ...shown }, "oracle").toMatchObject({
      at,
      leaders: truth.leader === null ? [] : [truth.leader],
      ...(subject !== "store" && { paused: inState("paused"), down: inState("down") }),
      ...((subject === "lock" || subject === "lead") && {
        holders: truth.holder === null ? [] : [truth.holder],
        believers: [...truth.believers].sort(),
      }),
    });
    expect
      .soft(view.notes.map((note) => noteLine(note, account, EN)).filter((line) => INTERNAL_ID.test(line)))
      .toEqual([]);

    const { lab } = view;
    if (lab === null || isCrowd) continue;
    const image = textOf(imageAt(clip, at, { lang: "en", theme: "light" }));
    for (const program of programsAt(replay, at)) {
      const { id } = program;
      const row = rowsOf(lab).find((one) => one.client?.id === id && standsForClient(one)) as ClientRow;
      const cards = [cardModel(EN, lab, account, row, null), cardAt(STORY_MESSAGES.en, program, replay, at)];
      const isTrue = shown.believers.includes(id) ? !shown.stale.includes(id) : undefined;
      const said = { isTrue, isDown: shown.down.includes(id) };
      expect.soft(cards, `${clientName(id)}'s cards at ${at}`).toMatchObject([said, said]);
      expect.soft(image, `the image at ${at}`).toContain(squeezed(cards[1]?.text.join("") ?? ""));
    }
  }
});
