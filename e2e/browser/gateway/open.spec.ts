/** `lockstep open`, from the installed package. */
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, type Installed, test } from "../installed.ts";
import { openScenes } from "../lesson.ts";

test.skip(process.platform === "win32", "Windows cannot pause a process");

async function whileOpen({ program, folder }: Installed, file: string, use: (url: string) => Promise<void>) {
  const server = spawn(process.execPath, [program, "open", file, "--port", "0", "--no-open"], { cwd: folder });
  try {
    let url = "";
    for await (const line of createInterface(server.stdout)) if ((url = /http\S+/.exec(line)?.[0] ?? "")) break;
    await use(url);
  } finally {
    server.kill();
  }
}

const example = ({ root }: Installed): string[] => [
  "--",
  process.execPath,
  join(root, "examples/javascript/guest-list/test.mjs"),
  "buggy",
];

test("a run file without captions gets scenes from its first fault on, also in UTF-16", async ({ installed, page }) => {
  const fault = "when the holder calls Range, pause the caller for 3s";
  installed.lockstep("etcd", "--out", "run.json", "--fault", fault, ...example(installed));
  const text = readFileSync(join(installed.folder, "run.json"), "utf8");
  writeFileSync(join(installed.folder, "my run.json"), `\ufeff${text}`, "utf16le");
  await whileOpen(installed, "my run.json", async (url) => {
    await page.goto(url);
    const scenes = await openScenes(page);
    await expect(scenes).toContainText("alice is paused.");
    await expect(scenes).toContainText("alice changed /guests/list after losing /guests/lock.");
  });
});

test("a wrong file is refused before anything is served", ({ installed }) => {
  writeFileSync(join(installed.folder, "package.json"), "{}");
  const errorOf = (...args: string[]) => {
    const { status, stderr } = installed.lockstep("open", ...args);
    return [status, stderr.split("\n")[0]];
  };
  expect(errorOf()).toEqual([2, "Expected one FILE, but got 0."]);
  expect(errorOf("gone.json")).toEqual([1, expect.stringContaining("gone.json does not exist")]);
  expect(errorOf(".")).toEqual([1, expect.stringContaining(". is a folder")]);
  expect(errorOf("package.json")).toEqual([1, expect.stringContaining("package.json is not a Lockstep run file")]);
  writeFileSync(join(installed.folder, "cut.json"), '{"lockstep": 1,\n "seed": ');
  writeFileSync(join(installed.folder, "edited.json"), '{"lockstep": 1,\n "seed": 1,}');
  expect(errorOf("cut.json")).toEqual([1, expect.stringContaining("cut.json is truncated")]);
  expect(errorOf("edited.json")).toEqual([1, expect.stringContaining("line 2, column 12")]);
});
