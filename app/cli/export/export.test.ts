import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { listFiles, remove } from "../../../scripts/lib/files.ts";
import { tempFolder } from "../../../scripts/test/temp.ts";
import { withZipRecord } from "../../shared/player/kit.ts";
import { parseRequest } from "./arguments.ts";
import { exportCommand } from "./command.ts";
import { readRecord, updateFolder } from "./kit-folder.ts";
import { likelyUrl } from "./kit-url.ts";
import { readAnySource, readSource } from "./source.ts";

const parse = (line: string) => parseRequest(line.split(" "), "lockstep export");

describe("the arguments", () => {
  it.each([
    ["a b.HTML --lang zh", { kind: ".html", lang: "zh-CN" }],
    ["a b.png --at step:3", { kind: ".png", to: "step:3", width: 1_600 }],
    ["a b kit\\", { kind: "kit", sources: ["a", "b"], all: false }],
    ["kit/", { kind: "kit", sources: [], all: true }],
  ])("accept %s", (line, request) => expect(parse(line)).toMatchObject(request));

  it.each([
    ["a", /Give a SOURCE and an output/],
    ["a b c.svg", /c\.svg takes one SOURCE, but 2/],
    ["a b.gif --at 1", /--at does not apply to \.gif/],
    ["a kit/ --lang en", /--lang does not apply to a kit/],
    ["a b.gif --figure", /--figure does not apply to \.gif/],
    ["a b.png --figure --at 1", /--at does not apply to --figure/],
    ["a b.gif --seconds 0", /--seconds is "0"/],
    ["a b.svg --colour red", /--colour/],
  ])("reject %s", (line, message) => expect(() => parse(line)).toThrow(message));

  it.each([
    ["a -o b.png", "-o"],
    ["a -o=b.png", "-o"],
    ["a -ob.png", "-o"],
    ["a --out b.png", "--out"],
    ["a --out=b.png", "--out"],
    ["--output b.png a", "--output"],
    ["a --output=b.png --at 1", "--output"],
    ["a --out-dir kit/", "--out-dir"],
    ["a --out", "--out"],
  ])("answer %s with the place of the output", (line, flag) => {
    expect(() => parse(line)).toThrow(
      `There is no flag ${flag}: the output is the last argument, as in: lockstep export`,
    );
  });
});

it.each(["html", "svg", "png", "gif"])("a run file named .%s is not overwritten by its export", async (extension) => {
  const path = join(tempFolder(), `run.${extension}`);
  writeFileSync(path, '{"lockstep":1}');
  const errors = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => errors.mockRestore());
  expect(await exportCommand([path, path], { command: "export", assets: "", readSite: vi.fn() })).toBe(2);
  expect(errors).toHaveBeenCalledWith(expect.stringContaining("would overwrite a file that is not"));
});

describe("a source", () => {
  it.each(["https://a.example/b/story/lease/zh.html", "http://127.0.0.1:4173/?story=lease&theme=dark"])(
    "can be the page %s",
    async (url) => expect(await readSource(url)).toMatchObject({ story: { id: "lease" } }),
  );

  it.each([
    ["lose-a-write", { challenge: "lose-a-write" }],
    ["https://a.example/b/?lang=en&challenge=leaderless", { challenge: "leaderless" }],
    ["https://a.example/?story=lease&seed=3", { sandbox: "locks", story: "lease", seed: "3" }],
    ["https://a.example/?sandbox&story=fair-lock&utm_source=x", { sandbox: "locks", story: "fair-lock" }],
    ["?sandbox=locks&stack", { sandbox: "locks", stack: "true" }],
    ["sandbox=etcd", { sandbox: "etcd" }],
    ["https://a.example/player.html#members=3", { sandbox: "raft", members: "3" }],
  ])("%s is embedded with %o, and only in a kit", async (given, named) => {
    expect(await readAnySource(given)).toHaveProperty("named", named);
    await expect(readSource(given)).rejects.toThrow(/needs a folder/);
  });

  it.each([
    ["?sandbox=raft&members=99", /members cannot be "99"/],
    ["?sandbox&story=fair-lok", /Did you mean fair-lock/],
    ["?challenge=nothing", /lose-a-write/],
    ["?challenge=no-expiry", /“Fix it” challenge cannot be embedded/],
    ["?sandbox=locks&edit", /does not contain your program/],
    ["https://a.example/?lang=en", /is not a story id/],
  ])("%s is refused", (given, message) => expect(readAnySource(given)).rejects.toThrow(message));
});

describe("a kit's folder", () => {
  function emptyKit() {
    const folder = mkdtempSync(join(tmpdir(), "lockstep-kit-"));
    onTestFinished(() => remove(folder));
    const update = (files: Record<string, string>) => {
      const contents = new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]));
      return updateFolder(folder, contents, readRecord(folder), false);
    };
    return { folder, update };
  }

  it("loses only the unchanged scripts of an earlier release", async () => {
    const { folder, update } = emptyKit();
    await update({ "player/a.00000000.js": "1", "player/b.00000000.js": "1", "old.lockstep.json": "1" });
    for (const name of ["b", "mine"]) writeFileSync(join(folder, `player/${name}.00000000.js`), "mine");
    await update({ "player/a.11111111.js": "2" });
    expect(listFiles(folder).join(" ")).toBe(
      "old.lockstep.json player/a.11111111.js player/b.00000000.js player/kit.json player/mine.00000000.js",
    );
  });

  it("replaces its own file after a checkout with CR LF, but not after an edit", async () => {
    const { folder, update } = emptyKit();
    const path = join(folder, "a.json");
    await update({ "a.json": "1\n" });
    writeFileSync(path, "1\r\n");
    await update({ "a.json": "2\n" });
    expect(readFileSync(path, "utf8")).toBe("2\n");
    writeFileSync(path, "edited");
    await expect(update({ "new.js": "3", "a.json": "3\n" })).rejects.toThrow(/a\.json/);
    expect(listFiles(folder)).toEqual(["a.json", "player/kit.json"]);
  });

  it("still knows the files of an export and of two zips that were unzipped over it", async () => {
    const { folder, update } = emptyKit();
    await update({ "player.html": "0", "0.json": "old", "player/a.00000000.js": "0" });
    for (const n of ["1", "2"]) {
      const names = ["player.html", `${n}.json`, `player/a.0000000${n}.js`];
      const zip = withZipRecord(new Map(names.map((name) => [name, Buffer.from(n)])));
      for (const [name, content] of zip) writeFileSync(join(folder, name), content);
    }
    await update({ "player.html": "new", "0.json": "new", "1.json": "new", "2.json": "new" });
    expect(listFiles(folder)).toEqual(["0.json", "1.json", "2.json", "player.html", "player/kit.json"]);
    expect(readRecord(folder).all).toBe(true);
  });

  it.each([
    [true, false],
    [false, true],
  ])("has every story if the export (%s) or the zip (%s) had", (...alls) => {
    const { folder } = emptyKit();
    const zipRecord = [...withZipRecord(new Map()).keys()].at(-1)!;
    mkdirSync(join(folder, "player"));
    for (const [i, name] of ["player/kit.json", zipRecord].entries())
      writeFileSync(join(folder, name), JSON.stringify({ all: alls[i], parts: [`part ${i}`], files: {} }));
    expect(readRecord(folder)).toMatchObject({ all: true, parts: ["part 0", "part 1"] });
  });

  it("remembers its files over several exports, and never adopts a user's identical file", async () => {
    const { folder, update } = emptyKit();
    writeFileSync(join(folder, "mine.json"), "1");
    await update({ "ours.json": "1", "mine.json": "1", "player/main.00000000.js": "1" });
    await update({});
    expect(Object.keys(readRecord(folder).files)).toEqual(["ours.json"]);
    await expect(update({ "mine.json": "2" })).rejects.toThrow(/mine\.json/);
  });

  it("is left alone if a folder is in a file's place", async () => {
    const { folder, update } = emptyKit();
    mkdirSync(join(folder, "b.js"));
    await expect(update({ "a.js": "1", "b.js": "1" })).rejects.toThrow(/b\.js is a folder/);
    expect(listFiles(folder)).toEqual([]);
  });
});

it("a kit's snippet has the prefix of the MkDocs site that contains the kit", () => {
  const project = tempFolder({ "mkdocs.yml": "site_name: A\r\nsite_url: 'https://me.github.io/repo/' # Pages\r\n" });
  expect(likelyUrl(join(project, "docs/assets/lockstep"))).toBe("/repo/assets/lockstep");
  expect(likelyUrl("docs/lockstep/")).toBe("/lockstep");
});

it.each([
  ["site_url:  http://a.test/repo", "public/a", "/repo/a"],
  ["# site_url: https://a.test/old", "static/a", "/a"],
  ["site_url: https://a.test/repo", "build/out/my kit", "/repo/my%20kit"],
  ["site_url: https://a.test/repo", "", "/repo/"],
])("with %j in mkdocs.yaml, the folder %j is served at %s", (config, folder, url) => {
  expect(likelyUrl(join(tempFolder({ "mkdocs.yaml": config }), folder))).toBe(url);
});
