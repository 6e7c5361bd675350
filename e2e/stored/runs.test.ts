/** Released links and run files decode whole and replay event for event, or go to the engine that recorded them. */
import { readFileSync } from "node:fs";
import { assert, expect, it, onTestFinished, vi } from "vitest";
import { SavedDrafts } from "../../app/shared/link/saved-drafts.ts";
import { decodeLink } from "../../app/shared/link/link.ts";
import { releaseUrl } from "../../app/shared/link/releases.ts";
import { decodeFile, encodeFile } from "../../app/shared/link/run-file.ts";
import { SECOND } from "../../engine/base/units.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { CORPUS, EXPLORE_FILE, RELEASED_RUNS, RUN_FILES } from "./corpus.ts";
import { unpack } from "./page-facts.mjs";

it("the corpora of engines 8 to 10 are complete", () =>
  expect([RELEASED_RUNS.length, RUN_FILES.length]).toEqual([32, 5]));

it.each(RELEASED_RUNS)("$name replays, with its branches", async ({ packed, kept }) => {
  const decoded = decodeLink(`#s=${packed}`);
  assert(decoded.ok);
  const { spec, commands, at, futures = [], story } = decoded.value;
  // A story's link stays at the shared moment, wherever the story is.
  const later = { commands, at: story ? at : at + Math.round((kept.later.seconds - kept.moment.seconds) * SECOND) };
  const ends = [later, ...futures].map(async (branch) => {
    const run = new Run(spec, branch.commands, undefined, ALL_SYSTEMS);
    await run.advance(branch.at);
    return { n: run.position.n, hash: run.hash };
  });
  expect([kept.later, ...(kept.futures ?? [])]).toMatchObject(await Promise.all(ends));
});

const ENGINE_7_LINKS = CORPUS.filter(({ address }) => unpack(address)?.v === 7);

it("the corpus of engine 7 is complete", () => expect(ENGINE_7_LINKS).toHaveLength(17));

it.each(ENGINE_7_LINKS)("$name goes to engine 7 with its whole address", ({ address }) => {
  const there = releaseUrl(`https://a.example/${address}`, { releases: [7], single: address.startsWith("embed.html") });
  expect(there?.href).toBe(`https://a.example/v7/${address}`);
});

const explored = { name: "the file of lockstep explore", text: readFileSync(EXPLORE_FILE, "utf8") };

it.each([...RUN_FILES, explored])("$name loses no field when it is opened and saved", async ({ text }) => {
  const opened = await decodeFile(new Blob([text]));
  assert(opened.ok);
  const saved = encodeFile(opened.value);
  assert(saved.ok);
  expect(JSON.parse(await saved.value.text())).toMatchObject(JSON.parse(text));
});

it.each(["e9-raft-two-crashes", "e8-raft-futures"])("the draft that a browser saved for %s is found", (name) => {
  vi.stubGlobal("localStorage", {
    getItem: (key: string) =>
      key === "lockstep-drafts" ? readFileSync(new URL("drafts-9.json", import.meta.url), "utf8") : null,
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const decoded = decodeLink(`#s=${RELEASED_RUNS.find((run) => run.name === name)?.packed}`);
  assert(decoded.ok);
  expect(new SavedDrafts(decoded.value).own()).toMatchObject({ title: `Draft of ${name}`, captions: [{ at: 0.5 }] });
});
