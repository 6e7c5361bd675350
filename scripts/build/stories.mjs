/** Runs the stories, and stores the results for the targets that display them. */
import { join } from "node:path";
import { readJson, write } from "../lib/files.mjs";
import { packedText } from "../lib/packed-text.mjs";
import { importSource } from "../vite/bundle.mjs";
import { replayFolder } from "./replay-folder.mjs";

/** @typedef {ReturnType<typeof import("./story-data.ts").storiesWith>} StoryData */

/** @returns {Promise<StoryData>} */
export const loadStories = async () =>
  (await importSource("scripts/build/story-data.ts")).storiesWith(await replayFolder());

/** @param {import("./targets.mjs").Job} job */
export async function buildReplays(job) {
  const { NARRATED_STORIES, replayOf } = await loadStories();
  writeReplays(job, NARRATED_STORIES.map(replayOf));
}

/**
 * @param {import("./targets.mjs").Job} job
 * @param {readonly string[]} [only] story ids. Default: all
 */
export async function buildLearnInput({ out }, only) {
  write(join(out, "learn.json"), JSON.stringify((await loadStories()).learnInput(only)));
}

/** @param {import("./targets.mjs").Job} job */
export async function buildOutcomes({ out }) {
  write(join(out, "outcomes.json"), JSON.stringify((await loadStories()).outcomes()));
}

/** @param {import("./targets.mjs").Job} job */
export async function buildSliders(job) {
  const { controlStories, replayOf } = await loadStories();
  writeReplays(job, controlStories().map(replayOf));
}

/**
 * @param {import("./targets.mjs").Job} job
 * @param {readonly import("./story-data.ts").BuiltReplay[]} replays
 */
function writeReplays({ out, files }, replays) {
  write(join(out, "replays.json"), JSON.stringify(replays));
  for (const replay of replays)
    write(join(files, `replays/${replay.story.id}.js`), `export default ${packedLiteral(replay)};`);
}

/**
 * An expression for a promise of the story and its replay. Heartbeats and timer resets are periodic, so the differences
 * between their times compress much better than the times.
 *
 * @param {import("./story-data.ts").BuiltReplay} built
 */
function packedLiteral({ story, replay }) {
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

/**
 * Browsers parse JSON faster than an object literal. Single quotes save escaping every key.
 *
 * @param {unknown} value
 */
export function literal(value) {
  return `JSON.parse('${JSON.stringify(value).replaceAll(/['\\]/g, "\\$&")}')`;
}

/** @type {(folder: string) => import("./story-data.ts").BuiltReplay[]} */
export const readReplays = (folder) => readJson(folder, "replays.json");

/** @type {(folder: string) => ReturnType<StoryData["learnInput"]>} */
export const readLearnInput = (folder) => readJson(folder, "learn.json");

/**
 * A site with only some stories has no cases.
 *
 * @param {import("./targets.mjs").Job} job
 * @returns {readonly import("../../engine/outcomes.ts").RunOutcome[]}
 */
export function readOutcomes({ needs, folderOf }) {
  if (!needs.includes("outcomes")) return readLearnInput(folderOf("learn-input")).lessons;
  return readJson(folderOf("outcomes"), "outcomes.json");
}

/**
 * A site with only some stories has no sliders.
 *
 * @param {import("./targets.mjs").Job} job
 */
export const readSliders = ({ needs, folderOf }) => (needs.includes("sliders") ? readReplays(folderOf("sliders")) : []);
