import { describe, expect, it } from "vitest";
import type { Annotation } from "../../engine/api/annotate.ts";
import { ENGINE_VERSION, SECOND } from "../../engine/index.ts";
import { labOf } from "../../engine/labs/cases/parts.ts";
import { cluster, N1 } from "../../engine/run/cases/case.ts";
import { ETCD } from "../../engine/story/scripts/etcd/parts.ts";
import { labPlot } from "../../engine/story/scripts/locks/parts.ts";
import { encodeLink } from "../shared/link/link.ts";
import { encodeFile } from "../shared/link/run-file.ts";
import { storyNamed } from "./live/stories.ts";
import { bundleOfRun, openOwnStory, type StorySource, wholeRecording } from "./own-story.ts";
import type { Compute } from "./playback.ts";
import { computeInPage } from "./testing.ts";

const SPECS = {
  raft: cluster(1, {}),
  etcd: ETCD.spec,
  redlock: labPlot(labOf("redlock", "published", [], {}, {}), 1).spec,
};
const RUN = { spec: SPECS.raft, commands: [], at: SECOND / 10 };

async function open(run: Partial<StorySource>, compute = computeInPage) {
  const result = await bundleOfRun({ ...RUN, ...run }, compute);
  return result.ok ? { bundle: result.value } : { problem: result.problem };
}

const captioned = (...fields: object[]): Annotation => ({
  captions: fields.map((own, i) => ({ at: i / 100, heading: "", ...own })),
});

describe("a story's labels", () => {
  const lock = storyNamed("fair-lock")!.spec;
  /** The text is parsed, because a literal's `__proto__` is not a key. */
  async function openFile(labels: string) {
    const { bundle } = await open({ spec: lock });
    const run = { ...(await wholeRecording(bundle!, computeInPage)), story: { labels: JSON.parse(labels) } };
    const link = await encodeLink(run);
    return link.ok ? await openOwnStory(link.value, computeInPage) : link;
  }

  it("travel in a link", async () => {
    const labels = { n2: "etcd-2", A: "<b>&", file: "invoice no." };
    const staging = { labels };
    expect(await openFile(JSON.stringify(labels))).toMatchObject({ value: { story: { script: { staging } } } });
  });

  it.each([
    [`{ "n1": "${"x".repeat(64)}" }`, "n1", "length ≤ 63"],
    ['{ "n1": "Oslo", "A": " oslo" }', "A", "≠ story.labels.n1"],
    ['{ "n1": "N2" }', "n1", "≠ n2"],
    ['{ "n1": "a\\nb" }', "n1", "printable text"],
    ['{ "n1": "a\\u202Eb" }', "n1", "printable text"],
    ['{ "n1": 1 }', "n1", "string"],
    ['{ "n9": "Oslo" }', "n9", "n1 | n2 | n3 | A | B | C | file"],
    ['{ "__proto__": "Oslo" }', "__proto__", "n1 | n2 | … | s1 | t1 | … | A | B | … | file"],
  ])("%s are refused", async (labels, part, expected) => {
    expect(await openFile(labels)).toEqual({
      ok: false,
      problem: { why: "not-valid", path: `story.labels.${part}`, expected },
    });
  });

  it.each([{ s1: "watchdog" }, { n1: "S1", n2: "S2" }])("can be %j in a run with a sentinel", async (labels) => {
    const { bundle } = await open({ spec: storyNamed("redis-lock")!.spec, story: { show: "stack", labels } });
    const run = { ...(await wholeRecording(bundle!, computeInPage)), story: bundle!.own!.story };
    const link = await encodeLink(run);
    const opened = link.ok && (await openOwnStory(link.value, computeInPage));
    expect(opened).toMatchObject({ value: { story: { script: { staging: { labels } } } } });
  });

  it("can name a terminal", async () => {
    const labels = { t1: "operator" };
    const { bundle } = await open({ spec: SPECS.etcd, story: { show: "stack", labels } });
    expect(bundle?.story.script.staging?.labels).toEqual(labels);
  });

  it("are those of the typed logs by default, apart from any that a file could not have", async () => {
    const { bundle } = await open({ view: { labels: ["Oslo", "", "Oslo", "Pune"] } });
    expect(bundle?.own?.story.labels).toEqual({ n1: "Oslo" });
    expect(bundle?.story.script.staging).toMatchObject({ isPaper: true, labels: { n1: "Oslo" } });
  });

  it("are not added to a story that has none", async () => {
    expect((await open({})).bundle?.own?.story).not.toHaveProperty("labels");
  });
});

describe("a story", () => {
  it.each([
    ["raft", { start: 0.1 }, "at", "> 0"],
    ["redlock", { show: "stack" }, "story.show", "lock | servers | figure"],
    ["redlock", { show: "stack", ...captioned({}) }, "story.show", "lock | servers | figure"],
    ["redlock", captioned({ show: "stack" }), "story.captions.0.show", "lock | servers | figure"],
    ["redlock", captioned({ show: "lock" }, { show: "stack" }), "story.captions.1.show", "lock | servers | figure"],
    ["raft", captioned({ show: "stack", highlight: "keys" }), "story.captions.0.highlight", "n1 | n2 | n3 | logs"],
    ["raft", captioned({}, { highlight: "keys" }), "story.captions.1.highlight", "n1 | n2 | n3 | logs"],
    [
      "etcd",
      { show: "stack", ...captioned({ show: "servers", highlight: "file" }) },
      "story.captions.0.highlight",
      "n1 | n2 | n3 | console | keys | logs",
    ],
  ] as const)("of a %s run with %j is refused at %s", async (name, story, path, expected) => {
    expect(await open({ spec: SPECS[name], story })).toEqual({ problem: { why: "not-valid", path, expected } });
  });

  it.each<Annotation>([
    captioned({ show: "stack", highlight: "logs" }),
    { show: "stack", ...captioned({ highlight: "logs" }) },
  ])("of an etcd run with %j can point at the log", async (story) => {
    const { bundle } = await open({ spec: SPECS.etcd, story });
    expect(bundle?.story.script.scenes).toMatchObject([{ show: "stack", moment: { highlight: "logs" } }]);
    expect(bundle?.replay.hasStack).toBe(true);
  });

  it("opens if a caption in a lock's whole stack points at the file", async () => {
    const story = { show: "stack", ...captioned({ highlight: "file" }) } as const;
    const { bundle } = await open({ spec: storyNamed("fair-lock")!.spec, story });
    expect(bundle?.story.script.scenes).toMatchObject([{ show: "stack" }]);
  });

  it.each([
    ["commands.12 does not fit the run", { why: "not-valid", path: "commands.12" }],
    ["commands.12 is odd", { why: "not-replayable", detail: expect.stringContaining("commands.12 is odd") }],
  ])("is refused if the engine says that %s", async (message, problem) => {
    expect(await open({}, () => Promise.reject(new Error(message)))).toEqual({ problem });
  });

  it("opens from a link and from a file, but not from other text", async () => {
    const { bundle } = await open({ name: "main" });
    const run = { ...(await wholeRecording(bundle!, computeInPage)), story: { title: "T" } };
    const own = { story: { title: "T", end: 0.1 }, branches: { name: "main" } };
    for (const source of [await encodeLink(run), encodeFile(run)])
      expect(source.ok && (await openOwnStory(source.value, computeInPage))).toMatchObject({ value: { own } });
    expect(await openOwnStory("no link", computeInPage)).toMatchObject({ ok: false });
  });
});

describe("a stored run", () => {
  /** No engine of today issues this command after that event. */
  const commands = [{ n: 9_999, at: SECOND / 20, command: { type: "crash", process: N1 } }] as const;

  it("of this release is exact, and keeps its branch's name", async () => {
    const { bundle } = await open({ version: ENGINE_VERSION, name: "main" });
    expect([bundle?.isApproximate, bundle?.own?.branches.name]).toEqual([undefined, "main"]);
  });

  it("of an old release is approximate, and has its commands at their times", async () => {
    const { bundle } = await open({ version: 1, name: "main", commands });
    expect([bundle?.isApproximate, bundle?.own?.branches.name]).toEqual([true, undefined]);
    expect(bundle?.story.recorded?.commands).toMatchObject([{ at: SECOND / 20, command: { type: "crash" } }]);
  });

  it("of an old release is refused if it has too many events", async () => {
    const compute: Compute = (task) => task({ rerunCommands: () => null } as never);
    const problem = { why: "not-replayable", detail: expect.stringMatching(/more than \d+ events/) };
    expect(await open({ version: 1 }, compute)).toEqual({ problem });
  });
});
