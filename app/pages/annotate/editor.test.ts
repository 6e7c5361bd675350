import { describe, expect, it } from "vitest";
import { ANNOTATION_LIMITS } from "../../../engine/annotate.ts";
import { DEFAULT_CONFIG, SECOND } from "../../../engine/index.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import type { Compute } from "../../playback/playback.ts";
import { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { decodeLink, encodeLink } from "../../shared/link/link.ts";
import { rangeOf, withEdge, withoutCaption } from "./draft.ts";
import { Editor } from "./editor.ts";

const engine = inPageCoordinator();
const compute: Compute = (task) => task(engine as never);

async function open() {
  const bundle = await bundleOfRun({ spec: { seed: 7, config: DEFAULT_CONFIG }, commands: [], at: SECOND }, compute);
  if (!bundle.ok) throw new Error(bundle.problem.why);
  const createPlayback = (story: typeof bundle.value) => new ReplayPlayer(story, compute, { autoplay: false });
  return new Editor(bundle.value, { compute, createPlayback, save: () => true, latest: 600 });
}

const scenesOf = ({ state }: Editor) =>
  state.playback.state.chapter.scenes.map(({ title, stillTime }) => `${title[0]}@${stillTime / SECOND}`);

describe("the editor", () => {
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
    expect([scenesOf(editor), editor.state.playback.state.chapter.to]).toEqual([["late@2.5"], 3 * SECOND]);
    const shared = decodeLink(link.ok ? link.value : "");
    expect(shared.ok && shared.value.story).toStrictEqual({
      start: 0,
      end: 3,
      origin: 0,
      captions: [{ at: 2.5, heading: "late" }],
    });
  });

  it("stops adding captions at the limit", async () => {
    const editor = await open();
    for (let i = 0; i <= ANNOTATION_LIMITS.captions; i += 1) editor.add({ at: i / 100, heading: String(i) });
    expect(scenesOf(editor)).toHaveLength(ANNOTATION_LIMITS.captions);
    expect(await encodeLink(await editor.recording())).toMatchObject({ ok: true });
  });
});
