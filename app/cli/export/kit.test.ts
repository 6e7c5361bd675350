import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { expect, it, onTestFinished, vi } from "vitest";
import { CHALLENGE_FILES } from "../../../engine/api/challenge.ts";
import { SECOND } from "../../../engine/index.ts";
import { listFiles } from "../../../scripts/lib/files.ts";
import { tempFolder } from "../../../scripts/test/temp.ts";
import { kitZip } from "../../features/export/kit-zip.ts";
import * as posters from "../../features/export/posters.ts";
import * as site from "../../features/export/site-files.ts";
import * as approximate from "../../playback/approximate.ts";
import { SUBJECT_SPECS } from "../../playback/live/subjects.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { playerFileOf } from "../../shared/player/files.ts";
import { packText } from "../../shared/player/packed.ts";
import type { KitRequest } from "./arguments.ts";
import { playerFilesOf, writeKit } from "./kit.ts";
import * as sources from "./source.ts";

vi.mock("virtual:stories", () => ({
  NARRATED_STORIES: [{ id: "other" }, { id: "lease", load: () => Promise.reject(new Error("Loads its replay")) }],
}));

const PARTS = ["cases", "challenge", "control", "live", "story:lease", "system:etcd", "system:register"];
const blockOf = (part: string): string => part.replace(/.*:/, "");
const MANIFEST = {
  version: "00000000",
  template: "{{root}}",
  policy: "",
  loader: {},
  blocks: {},
  notices: { own: "Apache", packages: [] },
  chunks: {
    main: { block: "main", lazy: PARTS },
    ...Object.fromEntries(PARTS.map((part) => [part, { block: blockOf(part), part }])),
  },
};
const SITE: Record<string, unknown> = {
  "player/manifest.js": MANIFEST,
  "player/scripts.js": { "lockstep.js": btoa("x".repeat(200_000)) },
  "stories/posters.js": await packText('{ "case": "its subject" }'),
};
const readSite = async (path: string) => Buffer.from(playerFileOf(path, SITE[path] ?? path));

const exported = (out: string, given: string[], more: Partial<KitRequest> = {}) =>
  writeKit({ kind: "kit", sources: given, out, all: false, force: false, url: "/kit", ...more }, readSite);
const blocksIn = (paths: string[]): string =>
  paths
    .flatMap((path) => /(\w+)\.0{8}\.js$/.exec(path)?.[1] ?? [])
    .sort()
    .join(" ");
const markupIn = (printed: string): string[] =>
  printed
    .split("\n")
    .slice(4)
    .filter(Boolean)
    .map((line) => line.replace(/^<lockstep-story (.*)><\/lockstep-story>$/, "$1"));
const read = (...path: string[]): string => readFileSync(join(...path), "utf8");

/** Replaces the simulations, and returns the one that checks a story. */
function withoutReplays() {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(approximate, "needsApproximateReplay").mockResolvedValue(false);
  return vi.spyOn(sources, "bundleOf").mockResolvedValue({} as never);
}

async function linkTo(seconds: number, story?: object): Promise<string> {
  const link = await encodeLink({
    spec: SUBJECT_SPECS.etcd,
    commands: [],
    at: seconds * SECOND,
    n: 0,
    hash: "0".repeat(16),
    story,
  });
  return (link as { value: string }).value;
}

it.each([
  ["lease", "etcd lease main", 'story="lease"', 8],
  ["lose-a-write", "challenge main register", 'challenge="lose-a-write"', 0],
  ["sandbox=etcd", "cases etcd live main", 'sandbox="etcd"', 0],
])("a kit for %s has only the blocks %s", async (source, blocks, attribute, posterCount) => {
  const out = tempFolder();
  expect(markupIn(await exported(out, [source, source]))).toEqual([attribute]);
  expect(blocksIn(listFiles(out))).toBe(blocks);
  expect(listFiles(out).filter((path) => path.endsWith(".svg"))).toHaveLength(posterCount);
});

it.each([
  ["a slider", { control: {} }, "control etcd lease main"],
  ["a case, which has no script", undefined, "cases etcd live main"],
])("a kit for %s", async (_, script, blocks) => {
  withoutReplays();
  const story = { id: "lease", spec: SUBJECT_SPECS.etcd, script };
  vi.spyOn(sources, "readAnySource").mockResolvedValue({ kind: "story", story, named: {} } as never);
  const out = tempFolder();
  await exported(out, ["any"]);
  expect(blocksIn(listFiles(out))).toBe(blocks);
});

it("an export keeps the parts that earlier ones need", async () => {
  const out = tempFolder();
  await exported(out, ["lose-a-write"]);
  await exported(out, ["sandbox=etcd"]);
  expect(blocksIn(listFiles(out))).toBe("cases challenge etcd live main register");
  expect((await exported(out, [], { all: true, url: "/a&b/" })).split("\n")).toEqual([
    `Wrote a kit of 11 files (0.2 MB) to ${out}`,
    "If your site serves that folder at /a&b/, paste this into a page. For another path, use --url.",
    "",
    '<script src="/a&#38;b/lockstep.js"></script>',
    "",
    '<lockstep-story src="YOUR-STORY.lockstep.json"></lockstep-story>',
  ]);
  await exported(out, ["lose-a-write"]);
  expect(blocksIn(listFiles(out))).toBe("cases challenge control etcd lease live main register");
  expect([read(out, "player.html"), read(out, "player/LICENSES.txt")]).toEqual([
    expect.stringContaining("data-copy"),
    "\uFEFFApache\n",
  ]);
});

const FILE = 'src="/kit/story-1.lockstep.json"';
const LIVE = ["<!-- The link as a live sandbox, at its shared moment -->", expect.stringMatching(/^s="/)];

it.each([
  ["at its start", 0, undefined, LIVE, "cases etcd live main", 0],
  [
    "without captions",
    5,
    undefined,
    ["<!-- The link as a story, from its start -->", FILE, ...LIVE],
    "cases etcd live main",
    1,
  ],
  ["with captions", 0, { end: 5 }, [FILE], "etcd main", 1],
])("a kit for a link %s", async (_, seconds, story, markup, blocks, replays) => {
  const [out, replay] = [tempFolder(), withoutReplays()];
  expect(markupIn(await exported(out, [await linkTo(seconds, story)]))).toEqual(markup);
  expect([blocksIn(listFiles(out)), replay.mock.calls.length]).toEqual([blocks, replays]);
});

it("a link never takes the file of another link, and that file can be exported in turn", async () => {
  const [out, replay] = [tempFolder(), withoutReplays()];
  const [a = "", b = "", c = ""] = await Promise.all([1, 2, 3].map((end) => linkTo(0, { end })));
  const namesFor = async (given: string[], folder = out) => (await exported(folder, given)).match(/story-\d/g);
  expect([await namesFor([a, b]), await namesFor([c, a])]).toEqual([
    ["story-1", "story-2"],
    ["story-3", "story-1"],
  ]);
  expect(JSON.parse(read(out, "story-3.lockstep.json"))).toMatchObject({ lockstep: 1, story: { end: 3 } });
  const other = tempFolder();
  expect(await namesFor([join(out, "story-3.lockstep.json")], other)).toEqual(["story-3"]);
  expect(read(other, "story-3.lockstep.json")).toBe(read(out, "story-3.lockstep.json"));
  replay.mockRejectedValue(new Error("No such server"));
  await expect(exported(other, [a])).rejects.toThrow("No such server");
});

it("a challenge's file is copied without its solution, and replaces no other file unless forced", async () => {
  const file = CHALLENGE_FILES.get("lose-a-write") ?? {};
  const [out, own] = [
    tempFolder(),
    tempFolder({ "my task.JSON": file, "b/my task.lockstep.json": { ...file, faults: 4 } }),
  ];
  const [first, second, copy] = [
    join(own, "my task.JSON"),
    join(own, "b/my task.lockstep.json"),
    join(out, "my task.lockstep.json"),
  ];
  await expect(exported(out, [first, second])).rejects.toThrow("would both become my task.lockstep.json");
  writeFileSync(copy, "mine");
  await expect(exported(out, [first])).rejects.toThrow(`so nothing was exported:\n  ${copy}\nMove them`);
  expect(markupIn(await exported(out, [first], { force: true }))).toEqual(['src="/kit/my%20task.lockstep.json"']);
  expect(JSON.parse(read(copy))).toEqual({ ...file, solution: undefined });
  expect(read(out, "player/file-my_20task.lockstep.json.js")).toContain(readFileSync(copy, "base64"));
});

it.each([
  [{ player: "a file" }, "player is a file, but the kit needs a folder there"],
  [{ "player/kit.json": { all: "yes" } }, "kit.json is not the record of a kit"],
])("a folder with %j is refused", async (files, message) => {
  await expect(exported(tempFolder(files), ["lose-a-write"])).rejects.toThrow(message);
});

it("a downloaded kit has every part, the story's posters and a record, in its folder", async () => {
  withoutReplays();
  vi.spyOn(site, "readFromSite").mockImplementation(playerFilesOf(readSite));
  vi.spyOn(posters, "drawPosters").mockImplementation((id, subject) => [[`${id}.svg`, JSON.stringify(subject)]]);
  const zipFor = async (story?: string) => {
    const zip = await kitZip({ folder: "kit/", story, ownFiles: new Map() });
    expect(zip.type).toBe("application/zip");
    return unzipSync(new Uint8Array(await zip.arrayBuffer()));
  };
  const paths = Object.keys(await zipFor());
  expect(blocksIn(paths)).toBe("cases challenge control etcd lease live main register");
  expect(paths.filter((path) => !path.includes(".00000000.")).join(" ")).toMatch(
    /^kit\/lockstep.js kit\/player.html kit\/player\/LICENSES.txt kit\/player\/kit-\w{16}.json$/,
  );
  expect(new TextDecoder().decode((await zipFor("case"))["kit/case.svg"])).toBe('"its subject"');
  await expect(zipFor("lease")).rejects.toThrow("Loads its replay");
  await expect(zipFor("unknown")).rejects.toThrow("the story unknown");
});
