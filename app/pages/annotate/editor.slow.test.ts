import { describe, expect, it, vi } from "vitest";
import { ANNOTATION_LIMITS } from "../../../engine/api/annotate.ts";
import { DEFAULT_CONFIG, SECOND } from "../../../engine/index.ts";
import { crash, N1 } from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { stepsOf } from "../../../engine/story/cases.ts";
import { recordingAt } from "../../../engine/story/record-replay.ts";
import { ETCD } from "../../../engine/story/scripts/etcd/parts.ts";
import { FAIR_LOCK } from "../../../engine/story/scripts/locks/fair-lock.ts";
import { bundleOfRun, type StorySource } from "../../playback/own-story.ts";
import type { Compute } from "../../playback/playback.ts";
import { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { computeInPage } from "../../playback/testing.ts";
import { decodeLink, encodeLink } from "../../shared/link/link.ts";
import { rangeOf, withEdge, withoutCaption } from "./draft.ts";
import { Editor, secondsAt } from "./editor.ts";
import { loadViewsFor } from "../../views/story/lazy-views.ts";

// The page loads the drawing before it opens the editor.
await loadViewsFor(ETCD);

async function open(run: Partial<StorySource> = {}, compute = computeInPage) {
  const spec = { seed: 7, config: DEFAULT_CONFIG };
  const bundle = await bundleOfRun({ spec, commands: [], at: SECOND, ...run }, computeInPage);
  if (!bundle.ok) throw new Error(bundle.problem.why);
  const createPlayback = (shown: typeof bundle.value) => new ReplayPlayer(shown, computeInPage, { autoplay: false });
  return new Editor(bundle.value, {
    compute,
    createPlayback,
    save: () => true,
    setAside: () => undefined,
    onPublish: () => undefined,
    latest: 600,
  });
}

const TWO_CAPTIONS = {
  captions: [
    { at: 0.2, heading: "a" },
    { at: 0.5, heading: "b" },
  ],
};

const scenesOf = ({ state }: Editor) =>
  state.playback.state.chapter.scenes
    .filter(({ edge }) => !edge)
    .map(({ title, stillTime }) => `${title[0]}@${stillTime / SECOND}`);

describe("the editor", () => {
  it("adds a first draft in one undo step, with the poster on the caption that describes it", async () => {
    const editor = await open({ story: { poster: 0.7 } });
    editor.addFirstDraft({ captions: [...TWO_CAPTIONS.captions, { at: 0.9, heading: "c" }] });
    expect([scenesOf(editor), editor.state.selected]).toEqual([["a@0.2", "b@0.5", "c@0.9"], 0]);
    expect(editor.state.playback.story.script.poster).toBe(0.5);
    editor.undo();
    expect(editor.state.draft).toMatchObject({ captions: [], poster: 0.7 });
  });

  it("moves the poster with its caption, and with no other", async () => {
    const editor = await open({ story: { ...TWO_CAPTIONS, poster: 0.5 } });
    editor.change(0, { at: 0.3 });
    expect(editor.state.draft.poster).toBe(0.5);
    editor.change(1, { at: 0.1 });
    expect((await editor.recording()).story.poster).toBe(0.1);
  });

  it("reaches the first caption without slow motion", async () => {
    const editor = await open({ story: { show: "stack", captions: [{ at: 0.9, heading: "a" }] } });
    const { timeScale } = editor.state.playback.state;
    expect(timeScale.find(({ scene }) => scene === 1)?.starts).toBeLessThan(6);
  });

  it("keeps captions in order of time, inside the story and apart from each other", async () => {
    const editor = await open();
    editor.add({ at: 0.5, heading: "b" });
    editor.add({ at: 0.2, heading: "a" });
    editor.add({ at: 0.5, heading: "again" });
    expect([scenesOf(editor), editor.state.selected]).toEqual([["a@0.2", "b@0.5"], 0]);
    editor.change(1, { at: 0.5 });
    expect(scenesOf(editor)).toEqual(["a@0.2", "b@0.5"]);
    editor.change(1, { at: 99 });
    expect([scenesOf(editor), editor.state.playback.state.at]).toEqual([["b@0.5", "a@1"], SECOND]);
    expect([rangeOf(editor.state.draft, "start", 600), rangeOf(editor.state.draft, "end", 600)]).toEqual([
      [0, 0.5],
      [1, 600],
    ]);
  });

  it("undoes the typing in one field as one step, and brings a deleted caption back", async () => {
    const editor = await open();
    editor.add({ at: 0.5, heading: "" });
    for (const heading of ["a", "ab", "abc"]) editor.change(0, { heading });
    editor.edit(withoutCaption(editor.state.draft, 0));
    expect(scenesOf(editor)[0]).toBe("The run starts.@0");
    editor.undo();
    expect(scenesOf(editor)).toEqual(["abc@0.5"]);
    editor.undo();
    expect(scenesOf(editor)).toEqual(["@0.5"]);
    editor.redo();
    editor.change(0, { heading: "x" });
    editor.redo();
    expect(scenesOf(editor)).toEqual(["x@0.5"]);
  });

  it("simulates further for a later end, and shares the story that it shows", async () => {
    const editor = await open();
    editor.edit(withEdge(editor.state.draft, "end", 5));
    editor.edit(withEdge(editor.state.draft, "end", 3));
    editor.add({ at: 2.5, heading: "late", text: "" });
    const link = await encodeLink(await editor.recording());
    await expect
      .poll(() => [scenesOf(editor), editor.state.playback.state.chapter.to], { timeout: 30_000 })
      .toEqual([["late@2.5"], 3 * SECOND]);
    const shared = decodeLink(link.ok ? link.value : "");
    expect(shared.ok && shared.value.story).toStrictEqual({
      start: 0,
      end: 3,
      show: "stack",
      origin: 0,
      captions: [{ at: 2.5, heading: "late" }],
    });
  });

  it("opens the first caption, and follows the caption that an undo changes", async () => {
    const editor = await open({ story: TWO_CAPTIONS });
    const shown = () => [editor.state.selected, editor.state.playback.state.at / SECOND];
    expect([shown(), editor.state.isSaved]).toEqual([[0, 0.2], null]);
    editor.change(1, { heading: "c" });
    expect([shown(), editor.state.isSaved]).toEqual([[1, 0.5], true]);
    editor.select(0);
    editor.select(9);
    expect(shown()).toEqual([0, 0.2]);
    editor.undo();
    expect(shown()).toEqual([1, 0.5]);
  });

  it("starts a new undo step for another field, another caption or another visit", async () => {
    const editor = await open({ story: TWO_CAPTIONS });
    editor.change(0, { heading: "1" });
    editor.change(0, { text: "2" });
    editor.change(1, { text: "3" });
    editor.endEdit();
    editor.change(1, { text: "4" });
    editor.change(9, { text: "no such caption" });
    editor.edit(editor.state.draft);
    expect(editor.state.past).toHaveLength(4);
    editor.undo();
    editor.undo();
    editor.redo();
    expect([editor.state.past.length, editor.state.future.length]).toEqual([3, 1]);
    expect(editor.state.draft.captions[1]?.text).toBe("3");
  });

  it("adds a caption to a restored story without replacing one", async () => {
    const editor = await open();
    editor.replace({ ...TWO_CAPTIONS, origin: 0, start: 0, end: 1 });
    editor.add({ at: 0.8, heading: "c" });
    await expect.poll(() => scenesOf(editor), { timeout: 30_000 }).toEqual(["a@0.2", "b@0.5", "c@0.8"]);
  });

  it("stops adding captions at the limit", async () => {
    const editor = await open();
    for (let i = 0; i <= ANNOTATION_LIMITS.captions; i += 1) editor.add({ at: i / 100, heading: String(i) });
    expect(scenesOf(editor)).toHaveLength(ANNOTATION_LIMITS.captions);
    expect(await encodeLink(await editor.recording())).toMatchObject({ ok: true });
  });
});

describe("the editor's replay", () => {
  /** An editor of an etcd run, whose engine answers when the test calls a function in `pending`. */
  async function openWithSlowEngine(spec = ETCD.spec) {
    const pending: ((failure?: Error) => void)[] = [];
    const compute: Compute = (task) =>
      new Promise((resolve, reject) => {
        pending.push((failure) => (failure ? reject(failure) : resolve(computeInPage(task))));
      });
    return { editor: await open({ spec, story: TWO_CAPTIONS }, compute), pending };
  }
  const until = (condition: () => unknown) => vi.waitUntil(condition, { interval: 1, timeout: 15_000 });
  const replayOf = ({ state }: Editor) => state.playback.state.replay;

  it.each([
    [{ title: "T" }, 0],
    [{ show: "servers" }, 0],
    [{ origin: 0.1 }, 1],
    [{ start: 0.1 }, 1],
    [{ end: 2 }, 1],
  ] as const)("after the change %j is recorded %i more times", async (change, count) => {
    const { editor, pending } = await openWithSlowEngine();
    editor.edit({ ...editor.state.draft, ...change });
    expect(pending).toHaveLength(count);
  });

  it("is recorded with the stack for the first caption that shows it", async () => {
    const { editor, pending } = await openWithSlowEngine(FAIR_LOCK.spec);
    editor.change(0, { show: "stack" });
    editor.change(1, { show: "stack" });
    expect([pending.length, replayOf(editor).hasStack]).toEqual([1, undefined]);
    pending[0]?.();
    await until(() => replayOf(editor).hasStack);
    const captions = editor.state.playback.state.chapter.scenes.filter(({ edge }) => edge === undefined);
    expect(captions.map(({ show }) => show)).toEqual(["stack", "stack"]);
  });

  it("ignores an outdated recording, and is reused for later captions", async () => {
    const { editor, pending } = await openWithSlowEngine();
    for (const end of [0.6, 0.7]) editor.edit(withEdge(editor.state.draft, "end", end));
    for (const answer of pending.toReversed()) answer();
    await until(() => replayOf(editor).endsAt !== SECOND);
    editor.change(0, { heading: "c" });
    expect([replayOf(editor).endsAt, scenesOf(editor)[0], pending.length]).toEqual([0.7 * SECOND, "c@0.2", 2]);
  });

  it("reports only the failure of the latest recording, until the next edit", async () => {
    const { editor, pending } = await openWithSlowEngine();
    for (const end of [2, 3]) editor.edit(withEdge(editor.state.draft, "end", end));
    pending[1]?.(new Error("latest"));
    pending[0]?.(new Error("outdated"));
    await until(() => editor.state.failure);
    expect(editor.state.failure).toContain("latest");
    editor.undo();
    expect(editor.state.failure).toBeNull();
  });

  it("is shared with the run's commands, its branch's name and its new end", async () => {
    const plot = { spec: ETCD.spec, startsAt: 0, steps: stepsOf([crash(100, N1)]), endsAt: 1 };
    const { spec, commands } = recordingAt(ALL_SYSTEMS, plot, [], SECOND);
    const editor = await open({ spec, commands, name: "main" });
    expect(await editor.recording()).toMatchObject({ at: SECOND, commands, name: "main" });
    editor.edit(withEdge(editor.state.draft, "end", 0.5));
    expect(await editor.recording()).toMatchObject({ at: SECOND / 2, commands, name: "main" });
  });
});

it("an event's time is rounded up to a millisecond", () => {
  expect([1_000, 1_001, 2 * SECOND].map(secondsAt)).toEqual([0.001, 0.002, 2]);
});

it("keeps the labels of typed logs through an edit, in the preview and in the shared run", async () => {
  const editor = await open({ view: { labels: ["Oslo", "Lima", "Pune"] } });
  editor.add({ at: 0.2, heading: "a" });
  const labels = { n1: "Oslo", n2: "Lima", n3: "Pune" };
  expect(editor.state.playback.story.script.staging).toMatchObject({ isPaper: true, labels });
  expect(await editor.recording()).toMatchObject({ view: { labels: ["Oslo", "Lima", "Pune"] }, story: { labels } });
});
