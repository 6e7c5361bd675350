import { readdirSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readText, remove, write } from "../lib/files.ts";
import { run } from "../lib/process.ts";
import { tempFolder } from "../test/temp.ts";
import { cached, hasResults } from "./cache.ts";
import { hashSources } from "./sources.ts";

const build = async (store: string, key: string, text: string): Promise<string> =>
  readText(
    await cached(
      store,
      () => key,
      async (folder) => write(join(folder, "out"), text),
    ),
    "out",
  );

it("builds once per key, and keeps a bounded number of results", async () => {
  const store = tempFolder();
  expect([await build(store, "a", "1"), await build(store, "a", "2")]).toEqual(["1", "1"]);
  for (const key of "bcdefg") expect(await build(store, key, key)).toBe(key);
  expect(readdirSync(store)).toHaveLength(4);
});

it.each(['process.kill(process.pid, "SIGKILL")', 'throw new Error("failed")'])(
  "keeps no result after %s",
  async (end) => {
    const store = tempFolder();
    const script = `import("./scripts/build/cache.ts").then(({ cached }) => cached(process.argv[1], () => "a", async (folder) => {
    fs.writeFileSync(folder + "/out", "half");
    fs.writeSync(1, "wrote half");
    ${end};
  }))`;
    const exit = await run(process.execPath, ["-e", script, store], { output: "keep" });
    expect(exit).toEqual({ code: 1, output: expect.stringContaining("wrote half") });
    expect(hasResults(store)).toBe(false);
    expect(await build(store, "a", "whole")).toBe("whole");
  },
);

it("gives concurrent builds the same result", async () => {
  const store = tempFolder();
  const [first, second] = await Promise.all([build(store, "a", "1"), build(store, "a", "2")]);
  expect([second, readdirSync(store)]).toEqual([first, ["a"]]);
});

it("does not store a result under the old key when a source changes during the build", async () => {
  const store = tempFolder();
  let source = "old";
  await cached(
    store,
    () => source,
    async (folder) => write(join(folder, "out"), (source = "new")),
  );
  expect(readdirSync(store)).toEqual(["new"]);
});

it("hashes edits, new files and deletions, but not timestamps or tests", async () => {
  const root = tempFolder({ "app/a.ts": "1" });
  const hashes = new Set();
  const count = () => hashes.add(hashSources(["app"], root)).size;
  count();
  utimesSync(join(root, "app/a.ts"), 0, 0);
  write(join(root, "app/a.test.ts"), "");
  expect(count()).toBe(1);
  write(join(root, "app/a.ts"), "22");
  expect(count()).toBe(2);
  write(join(root, "app/b/c.css"), "");
  expect(count()).toBe(3);
  await remove(join(root, "app/a.ts"));
  expect(count()).toBe(4);
});
