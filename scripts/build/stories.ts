/** Runs the stories, and stores the results for the targets that display them. */
import { join } from "node:path";
import type { RunOutcome } from "../../engine/api/catalogue.ts";
import { readJson, write } from "../lib/files.ts";
import { packedText } from "../lib/packed-text.ts";
import { importSource } from "../vite/bundle.ts";
import { replayFolder } from "./replay-folder.ts";
import type { BuiltReplay } from "./story-data.ts";
import type { Job } from "./targets.ts";

type StoryData = ReturnType<typeof import("./story-data.ts").storiesWith>;

export const loadStories = async (): Promise<StoryData> =>
  (await importSource("scripts/build/story-data.ts")).storiesWith(await replayFolder());

export async function buildReplays(job: Job) {
  const { NARRATED_STORIES, replayOf } = await loadStories();
  writeReplays(job, NARRATED_STORIES.map(replayOf));
}

/** @param only story ids. Default: all */
export async function buildLearnInput({ out }: Job, only?: readonly string[]) {
  write(join(out, "learn.json"), JSON.stringify((await loadStories()).learnInput(only)));
}

export async function buildOutcomes({ out }: Job) {
  write(join(out, "outcomes.json"), JSON.stringify((await loadStories()).outcomes()));
}

export async function buildSliders(job: Job) {
  const { sliderStories, replayOf } = await loadStories();
  writeReplays(job, sliderStories().map(replayOf));
}

function writeReplays({ out, files }: Job, replays: readonly BuiltReplay[]) {
  write(join(out, "replays.json"), JSON.stringify(replays));
  for (const replay of replays)
    write(join(files, `replays/${replay.story.id}.js`), `export default ${packedLiteral(replay)};`);
}

/**
 * An expression for a promise of the story and its replay. Heartbeats and timer resets are periodic, so the differences
 * between their times compress much better than the times.
 */
function packedLiteral({ story, replay }: BuiltReplay) {
  const messages = replay.messages.map((sent, i, all) => ({ ...sent, at: sent.at - (all[i - 1]?.at ?? 0) }));
  const servers = replay.servers.map((server) => ({
    ...server,
    timer: server.timer.map(([at, span], i, all) => [at - (all[i - 1]?.[0] ?? 0), span]),
  }));
  const json = JSON.stringify({ story, replay: { ...replay, messages, servers } });
  return `${packedText(json)}.then(JSON.parse).then((built) => {
    built.replay.messages.reduce((at, sent) => (sent.at += at), 0);
    for (const { timer } of built.replay.servers) timer.reduce((at, reset) => (reset[0] += at), 0);
    return built;
  })`;
}

/** Browsers parse JSON faster than an object literal. Single quotes save escaping every key. */
export function literal(value: unknown) {
  return `JSON.parse('${JSON.stringify(value).replaceAll(/['\\]/g, "\\$&")}')`;
}

export const readReplays = (folder: string): BuiltReplay[] => readJson(folder, "replays.json");

export const readLearnInput = (folder: string): ReturnType<StoryData["learnInput"]> => readJson(folder, "learn.json");

/** A site with only some stories has no cases. */
export function readOutcomes({ needs, folderOf }: Job): readonly RunOutcome[] {
  if (!needs.includes("outcomes")) return readLearnInput(folderOf("learn-input")).lessons;
  return readJson(folderOf("outcomes"), "outcomes.json");
}

/** A site with only some stories has no sliders. */
export const readSliders = ({ needs, folderOf }: Job) =>
  needs.includes("sliders") ? readReplays(folderOf("sliders")) : [];
