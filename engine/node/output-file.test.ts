import { chmodSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { tempFolder } from "../../scripts/test/temp.ts";
import { readExploreLine, settingsOf } from "./explore/settings.ts";
import { checkWritable, RUN_FILE, writePrivate } from "./output-file.ts";
import { hasRoomForOutput } from "./save.ts";

const RUN = '{"lockstep":1,"seed":1}';

function file(content: string | Buffer, name = "out"): string {
  const path = join(tempFolder(), name);
  writeFileSync(path, content);
  return path;
}

it.each(["", RUN, '{\n  "lockstep": 1,\n  "story"', Buffer.from(`\uFEFF${RUN}`, "utf16le")])(
  "--out may replace an empty file or a run file (%#)",
  (content) => expect(() => checkWritable(file(content), "--out", RUN_FILE)).not.toThrow(),
);

it.each(["crash n1", '{"devDependencies":{"lockstep":"1.0.0"}}', `const run = ${RUN};`])(
  "--out does not replace %s",
  (content) => expect(() => checkWritable(file(content), "--out", RUN_FILE)).toThrow("is not a run file"),
);

it("--junit replaces only explore's own report, and not the run file", () => {
  const read =
    (...flags: string[]) =>
    () =>
      settingsOf(readExploreLine([...flags, "--", "true"]));
  const report = (suite: string) => file(`<?xml version="1.0"?>\n<testsuites><testsuite name="${suite}">`);
  expect(read("--junit", report("lockstep explore"), "--out", devNull)).not.toThrow();
  expect(read("--junit", report("pytest"))).toThrow("is not a JUnit report of lockstep explore");
  const empty = file("");
  expect(read("--junit", empty, "--out", empty)).toThrow("Give each its own file");
});

it("a command's output replaces only that of an earlier run", () => {
  const out = file("notes", "a.output.txt").replace(/output\.txt$/, "json");
  expect([hasRoomForOutput(out), hasRoomForOutput(file(""))]).toEqual([false, true]);
  writeFileSync(out, RUN);
  expect(hasRoomForOutput(out)).toBe(true);
});

it.skipIf(process.platform === "win32")("a replaced file becomes private", async () => {
  const path = file("a longer text");
  chmodSync(path, 0o666);
  await writePrivate(path, ["ne", "w"]);
  expect([readFileSync(path, "utf8"), statSync(path).mode & 0o777]).toEqual(["new", 0o600]);
});
