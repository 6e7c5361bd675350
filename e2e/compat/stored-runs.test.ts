/** Released links and run files decode whole and replay event for event. `sdk.spec.ts` opens them in a browser. */
import { assert, expect, it } from "vitest";
import { decodeLink } from "../../app/shared/link/link.ts";
import { decodeFile, encodeFile } from "../../app/shared/link/run-file.ts";
import { SECOND } from "../../engine/base/units.ts";
import { Run } from "../../engine/scenario/run.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { RUN_FILES, RUNS_8 } from "../links/corpus.ts";

it("the corpus of engine 8 is complete", () => expect([RUNS_8.length, RUN_FILES.length]).toEqual([18, 4]));

it.each(RUNS_8)("$name replays, with its branches", async ({ packed, kept }) => {
  const decoded = decodeLink(`#s=${packed}`);
  assert(decoded.ok);
  const { spec, commands, at, futures = [] } = decoded.value;
  const later = { commands, at: at + Math.round((kept.later.seconds - kept.moment.seconds) * SECOND) };
  const ends = [later, ...futures].map(async (branch) => {
    const run = new Run(spec, branch.commands, undefined, ALL_SYSTEMS);
    await run.advance(branch.at);
    return { n: run.position.n, hash: run.hash };
  });
  expect([kept.later, ...(kept.futures ?? [])]).toMatchObject(await Promise.all(ends));
});

it.each(RUN_FILES)("$name loses no field when it is opened and saved", async ({ text }) => {
  const opened = await decodeFile(new Blob([text]));
  assert(opened.ok);
  const saved = encodeFile(opened.value);
  assert(saved.ok);
  expect(JSON.parse(await saved.value.text())).toMatchObject(JSON.parse(text));
});
