import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { CORPUS } from "../../e2e/stored/corpus.ts";
import type { Annotation } from "../../engine/api/annotate.ts";
import { inMicros, type ProcessId, replaysExactly, SECOND } from "../../engine/index.ts";
import { layOut } from "../../engine/api/replay.ts";
import { inPageCoordinator } from "../../engine/worker/in-page-systems.ts";
import { decodeLink, encodeLink, type LinkResult } from "../shared/link/link.ts";
import { encodeFile } from "../shared/link/run-file.ts";
import { describeFileProblem } from "../views/file-problem.ts";
import { outgoingRun } from "./outgoing.ts";
import { linkOf } from "./testing.ts";
import { bundleOfRun, openOwnStory, wholeRecording } from "./own-story.ts";
import type { Compute } from "./playback.ts";
import { Presentation } from "./replay/presentation.ts";
import { isResting, isTravelling } from "./replay/state.ts";

const engine = inPageCoordinator();
const compute: Compute = (task) => task(engine as never);

function valueOf<Value>(result: LinkResult<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

const released = (name: string) => valueOf(decodeLink(CORPUS.find((link) => link.name === name)?.address ?? ""));
const RUN = released("e8-raft-own");
const STORY: Annotation = {
  title: "Our {leader} </script> outage",
  start: 0.5,
  captions: [
    { at: 0.6, heading: "All is well, {term}." },
    { at: 2, heading: "Second", text: "More.", highlight: "n5", note: "Pause here." },
    { at: RUN.at / SECOND, heading: "Last" },
  ],
};

async function presentation(run = { ...RUN, story: STORY }) {
  return new Presentation(valueOf(await bundleOfRun(run, compute)), compute, { autoplay: true });
}

describe("a released link as a story", () => {
  const links = CORPUS.flatMap(({ name, address }) => {
    const run = decodeLink(address);
    return run.ok && run.value.n < 60_000 && run.value.at > 0 ? [[name, run.value] as const] : [];
  });

  it.each(links)("%s shows every generated scene, and ends in the shared state", async (_, run) => {
    const bundle = valueOf(await bundleOfRun(run, compute));
    expect(JSON.parse(JSON.stringify(bundle))).toEqual(bundle);
    const chapter = layOut(bundle.story.script, 0, bundle.replay);
    expect(chapter.scenes.map(({ index }) => index)).toEqual([...bundle.story.script.scenes.keys()]);
    expect(bundle.story.startsAt + chapter.to).toBe(run.at);
    if (!replaysExactly(run.version)) return;
    const player = new Presentation(bundle, compute, { autoplay: false });
    await player.go(Number.POSITIVE_INFINITY);
    const { at, n, hash, commands, futures } = await player.recording();
    expect({ at, commands, futures }).toEqual({ at: run.at, commands: run.commands, futures: run.futures });
    expect({ n, hash }).toEqual({ n: run.n, hash: run.hash });
  });
});

describe("an annotated run", () => {
  const titleOf = ({ state }: Presentation) => state.chapter.scenes[state.scene]?.title[0];

  // Some of these times are rounded down on their way to the playhead.
  describe.each([0.507, 0.563, 0.6, 1.001, 1.003, 1.234, 2.01])("with a highlighted caption at %f s", (at) => {
    it.each([
      ["first", [], "A Raft cluster"],
      ["second", [{ at: 0.5, heading: "Before" }], "Before"],
    ])("shows that caption on its poster and not earlier, as the %s one", async (_, earlier, before) => {
      const captions = [...earlier, { at, heading: "Here", highlight: "n5" }];
      const player = await presentation({ ...RUN, story: { start: 0.5, captions } });
      const poster = inMicros(player.story.script.poster);
      await player.seek(poster);
      expect([titleOf(player), isResting(player.state)]).toEqual(["Here", true]);
      await player.seek(poster - 1);
      expect([titleOf(player), isTravelling(player.state)]).toEqual([before, true]);
    });
  });

  it.each([
    ["at its start", { ...STORY }, [0.5], []],
    ["at both ends", { ...STORY, end: 4 }, [0.5], [4]],
    ["nowhere, if captions stand there", { ...STORY, start: 0.6 }, [], []],
  ])("stops at each caption's moment, with the text as typed, and at its title %s", async (_, story, start, end) => {
    const player = await presentation({ ...RUN, story });
    const seen = [];
    for (const stop of player.stops.keys()) {
      await player.go(stop);
      seen.push([player.state.at / SECOND, titleOf(player)]);
    }
    expect(seen).toEqual([
      ...start.map((at) => [at, STORY.title]),
      ...STORY.captions!.map(({ at, heading }) => [at, heading]),
      ...end.map((at) => [at, STORY.title]),
    ]);
  });

  it("travels under the previous caption after a click, and shows the next one at its moment", async () => {
    const player = await presentation();
    await player.go(1);
    await player.next();
    expect([titleOf(player), isTravelling(player.state), player.state.playing]).toEqual([
      "All is well, {term}.",
      true,
      true,
    ]);
    while (player.state.playing) player.pass(0.25);
    expect([titleOf(player), player.state.at]).toEqual(["Second", 2 * SECOND]);
  });

  it("withdraws the author's title and later captions when the reader changes the run", async () => {
    const player = await presentation();
    await player.go(1);
    expect(await player.dispatch({ type: "crash", process: "n1" as ProcessId })).toBeNull();
    const { title, scenes, missed } = player.state.chapter;
    expect([title[0], missed]).toEqual(["A Raft cluster", [1, 2]]);
    expect(scenes.map((scene) => scene.title[0])).toContain("You crashed n1.");
    expect(valueOf(decodeLink(valueOf(await linkOf(player, "story")))).story).toEqual({
      origin: 0,
      show: "stack",
    });
  });

  it("is whole when it is shared again from its first scene, by link or by file", async () => {
    const player = await presentation({
      ...released("e8-raft-futures"),
      story: { captions: [{ at: 0.1, heading: "A" }] },
    });
    await player.go(0);
    const { own } = player.info().bundle ?? {};
    expect(own?.branches.futures?.length).toBeGreaterThan(0);
    const file = valueOf(encodeFile(await outgoingRun(player).story()));
    for (const source of [valueOf(await linkOf(player, "story")), file])
      expect(valueOf(await openOwnStory(source, compute)).own).toEqual(own);
  });

  it("is not put in a link without its captions", async () => {
    const noise = (seed: number) =>
      Array.from({ length: 2_000 }, (_, i) => String.fromCharCode(0x4e00 + ((seed * 7_919 + i) ** 2 % 20_011))).join(
        "",
      );
    const captions = Array.from({ length: 50 }, (_, i) => ({ at: i / 100, heading: "A", note: noise(i) }));
    const player = await presentation({ ...RUN, story: { captions } });
    expect(await linkOf(player, "story")).toMatchObject({ ok: false, problem: { why: "too-large" } });
    expect(await encodeLink(RUN)).toMatchObject({ ok: true });
  });
});

describe("a story file", async () => {
  const text = await valueOf(encodeFile({ ...RUN, story: STORY })).text();
  const open = (content: BlobPart) => openOwnStory(new Blob([content]), compute);

  it("opens as the reference page shows it, with the hash that it states", async () => {
    const page = readFileSync(new URL("../../docs/reference/story-files.md", import.meta.url), "utf8");
    const example = /```json\n(.*?)```/s.exec(page)?.[1] ?? "";
    const bundle = valueOf(await open(example));
    expect(bundle.story.script.scenes).toHaveLength(2);
    expect((await wholeRecording(bundle, compute)).hash).toBe(JSON.parse(example).hash);
  });

  it("has its text first, and one line per command", () => {
    expect(text.split("\n").slice(0, 6).at(-1)).toBe(`    "title": "${STORY.title}",`);
    expect(text.match(/^ {4}\{.*"command":/gm)).toHaveLength(RUN.commands.length);
  });

  it.each([
    ["a byte order mark and CR LF", `\uFEFF${text.replaceAll("\n", "\r\n")}`],
    ["UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ])("opens when saved with %s", async (_, content) => {
    expect(valueOf(await open(content)).own?.story.title).toBe(STORY.title);
  });

  it.each([
    ['"heading": "Second"', '"headline": "Second"', /invalid value at story\.captions\.1\.heading\./],
    ['"note"', '"notes"', /unknown field or value at story\.captions\.1\.notes\./],
    ['"seed"', '"title": "x", "seed"', /unknown field or value at title\./],
    ['"at": 2,', '"at": "2",', /story\.captions\.1\.at\. Expected: number/],
    ['"at": 2,', '"at": 99,', /story\.captions\.1\.at\. Expected: 0\.5 … 3\.08/],
    ['"at": 2,', '"at": 0.55,', /story\.captions\.1\.at\. Expected: > 0\.6/],
    ['"start": 0.5', '"end": 86400', /story\.end\. Expected: ≤ 603/],
    ['"start": 0.5', '"start": 9', /story\.end\. Expected: > 9/],
    ['"highlight": "n5"', '"highlight": "A"', /story\.captions\.1\.highlight\. Expected: n1 \| n2/],
    ['"highlight": "n5"', '"show": "stack", "highlight": "keys"', /story\.captions\.1\.highlight\. Expected: n1 \| n2/],
    ["More.", "x".repeat(401), /story\.captions\.1\.text\. The limit is 400/],
    ["More.", 'An "open quote', /not valid JSON: line 16, column 22$/],
    [`"n":${RUN.commands[1]?.n},`, `"n":${(RUN.commands[1]?.n ?? 0) - 1},`, /invalid value at commands\.1\./],
  ])("with %s changed (%#) names the mistake", async (from, to, message) => {
    const result = await open(text.replace(from, to));
    expect(result.ok ? "opened" : describeFileProblem("en", result.problem)).toMatch(message);
  });
});
