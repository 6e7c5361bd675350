import { describe, expect, it, onTestFinished, vi } from "vitest";
import { bodyOf, MS, SECOND } from "../../../engine/index.ts";
import { cluster, N1 } from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordingAt } from "../../../engine/story/record-replay.ts";
import { ONE_PUT } from "../../../engine/story/scripts/etcd/one-put.ts";
import { ETCD } from "../../../engine/story/scripts/etcd/parts.ts";
import { scriptedRun } from "../../features/figure/testing.ts";
import { packLink } from "../../shared/link/link.ts";
import { parseRequest, type ImageRequest } from "./arguments.ts";
import { figureSvg } from "./figure.ts";
import { find, type PictureRequest } from "./image-source.ts";

const RUN = { spec: cluster(1, {}), commands: [], at: SECOND / 2, n: 1, hash: "0123456789abcdef" };

async function linkTo(run: object = {}, body: object = {}): Promise<string> {
  const link = await packLink({ ...bodyOf({ ...RUN, ...run }), ...body });
  return `#${link.ok && link.value}`;
}

const found = (source: string, request: Partial<PictureRequest> = {}) =>
  find({ source, lang: "en", still: false, ...request });

describe("a story's span", () => {
  const captions = [
    { at: 0.2, heading: "a" },
    { at: 0.3, heading: "b" },
  ];
  const story = linkTo({}, { story: { start: 0.1, poster: 0.25, captions } });

  it.each([
    [{}, 100_000, 500_000],
    [{ from: "0.15", to: "poster" }, 150_000, 250_000],
    [{ from: "scene:2" }, 300_000, 500_000],
    [{ to: "step:1" }, 100_000, 200_000],
    [{ from: "scene:1", to: "scene:1" }, 200_000, 200_000],
    [{ still: true }, 100_000, 250_000],
    [{ still: true, to: "scene:1" }, 100_000, 200_000],
    [{ still: true, to: "start" }, 100_000, 100_000],
  ])("for %j is from %i µs to %i µs", async (request, from, to) => {
    expect((await found(await story, request)).span).toEqual({ from, to });
  });

  it.each([
    [{ to: "scene:13" }, "There is no scene:13. The story has the scenes 1 to 2."],
    [{ from: "0.05" }, "from 0.1 to 0.5 seconds, or one of start, poster, scene:1, scene:2, verdict."],
    [{ from: "" }, '--from is ""'],
    [{ to: "0.6" }, '--to is "0.6"'],
    [{ to: "later", still: true }, '--at is "later"'],
    [{ from: "0.22", to: "0.22" }, "--from must come before --to."],
  ])("for %j is refused", async (request, message) => {
    await expect(found(await story, request)).rejects.toThrow(message);
  });
});

it.each([
  [{ still: true, to: "1.3" }, 1_300_000],
  [{ from: "1.3" }, 1_400_000],
  [{}, 1_218_342],
])("a lesson ends on its last still, unless %j names a later time", async (request, to) => {
  const { clip, span } = await found("figure-8", request);
  expect([span.to, clip.timeScale.at(-1)!.to >= to]).toEqual([to, true]);
});

describe("a run without captions", () => {
  it("ends at its shared moment, and lasts as long as requested", async () => {
    const { clip } = await found(await linkTo(), { seconds: 4 });
    const { title, timeScale } = clip;
    expect([title[0], timeScale[0]?.from, timeScale.at(-1)?.to]).toEqual(["A Raft cluster", 0, 500 * MS]);
    expect(timeScale.reduce((sum, { lasts }) => sum + lasts, 0)).toBeCloseTo(4);
  });

  it.each([
    ["etcd", { stack: true }],
    ["etcd", {}],
    ["raft", {}],
  ])("on %s with the view %j has the picture", async (system, view) => {
    const { clip } = await found(await linkTo(system === "etcd" ? { spec: ETCD.spec } : {}, { view }));
    expect(clip.replay.hasStack).toBe(true);
  });

  it.each([
    [{}, "One put,\nthree disks."],
    [{ seed: 99, commands: [] }, "An etcd cluster"],
  ])("from a story, with the changes %j, has the story's clock and the title %j", async (changes, title) => {
    const run = recordingAt(ALL_SYSTEMS, ONE_PUT, [], 100 * MS);
    const { clip, span } = await found(await linkTo(run, { ...changes, view: { story: ONE_PUT.id } }));
    expect([clip.title[0], span.to]).toEqual([title, 100 * MS]);
  });

  it("of an old release has its commands at their times", async () => {
    const warning = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    onTestFinished(() => warning.mockRestore());
    const commands = [{ n: 9_999, at: 100 * MS, command: { type: "crash", process: N1 } }];
    const { clip } = await found(await linkTo({ commands, n: 9_999 }, { v: 1 }));
    const crash = clip.replay.servers[0]?.samples.find(([, { liveness }]) => liveness === "crashed");
    expect(crash?.[0]).toBe(100 * MS);
  });
});

describe("a built-in story", () => {
  it("is drawn at its poster frame", async () => {
    const { clip, span } = await found("one-put", { still: true });
    expect([clip.staging?.opensMembers, span.to]).toEqual([true, 65 * MS]);
  });
});

describe("--figure", () => {
  const drawn = (source: string, ...flags: string[]) =>
    figureSvg(parseRequest([source, "a.svg", "--figure", ...flags], "export") as ImageRequest);

  it("drafts a built-in story's incident", async () => {
    expect(await drawn("lease")).toMatch(/<title>After a crash of the lock’s holder, .*Simulated by Lockstep: etcd/);
    expect(await drawn("lease", "--lang", "zh")).toContain("由 Lockstep 模拟");
  });

  it("keeps a story's own title and captions", async () => {
    const run = await scriptedRun("run raft; at 0.1; crash n1; at 0.5");
    const story = { title: "Our <outage>", captions: [{ at: 0.2, heading: "We noticed" }] };
    expect(await drawn(await linkTo(run, { story }))).toMatch(/Our &#60;outage&#62;.*We noticed/);
  });

  it("says that a run without a fault has none", async () => {
    await expect(drawn(await linkTo())).rejects.toThrow("This run has no fault");
  });
});
