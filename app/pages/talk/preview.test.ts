import { expect, it } from "vitest";
import { bundleOfRun } from "../../playback/own-story.ts";
import { createPresentation } from "../../playback/replay/create-presentation.ts";
import { computeInPage } from "../../playback/testing.ts";
import { ScriptedRun } from "../../views/picture/testing.ts";
import { ENGLISH } from "../../views/stage/words/strings.ts";
import { previewOf } from "./preview.ts";

async function cuesOf(script: string): Promise<string[]> {
  const { spec, run, view } = await ScriptedRun.of(script);
  const story = { title: "An outage", show: "stack", captions: [{ at: 0.4, heading: "Before" }] } as const;
  const bundle = await bundleOfRun({ spec, commands: run.commands, at: view.at, story }, computeInPage);
  if (!bundle.ok) throw new Error(bundle.problem.why);
  const preview = await previewOf(createPresentation(bundle.value, computeInPage), 2, ENGLISH);
  return preview!.cues.flatMap(({ lines }) => lines.map(({ text }) => text));
}

it("names the server that crashes, and announces no restart that does not happen", async () => {
  const cues = await cuesOf("run; at 0.5; crash n1; at 4");
  expect(cues).toContain("n1: crashed");
  expect(cues.join()).not.toMatch(/n1–3|resumes|restarts/);
});

it("announces a restart", async () => {
  expect(await cuesOf("run; at 0.5; crash n1; at 2; restart n1; at 4")).toContain("n1 restarts");
});
