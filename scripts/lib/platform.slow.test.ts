import { chmodSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { checkNode } from "../../bin/node-version.mjs";
import { readTextFile } from "../../engine/node/text-file.ts";
import { tempFolder } from "../test/temp.ts";
import { aptInstall } from "./apt.ts";
import { readJson, ROOT, write } from "./files.ts";
import { restoreFlags } from "./flags.ts";
import { installPackages, needsInstall } from "./install.ts";
import { run } from "./process.ts";

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

it("supports exactly the Node versions that package.json names", () => {
  expect(readJson(ROOT, "package.json").engines).toEqual({ node: ">=26" });
  for (const version of ["26.0.0", "27.1.0"]) expect(() => checkNode(version)).not.toThrow();
  for (const version of ["8.17.0", "20.19.0", "24.16.0", "25.9.0"])
    expect(() => checkNode(version)).toThrow(`Node ${version} is not supported. Install`);
});

describe("installing", () => {
  const manifest = { devDependencies: { tool: "1.0.0" } };
  const tool = { "node_modules/tool": { version: "1.0.0", dev: true, optionalDependencies: { native: "1.0.0" } } };
  const native = {
    "node_modules/native": { version: "1.0.0", optional: true, os: [process.platform], cpu: [process.arch] },
  };
  const project = (files = {}) =>
    tempFolder({
      "package.json": manifest,
      "package-lock.json": { lockfileVersion: 3, packages: { "": manifest, ...tool, ...native } },
      ...files,
    });
  const installed = (packages = {}) => ({ "node_modules/.package-lock.json": { packages } });

  it.each([
    ["a complete install", installed({ ...tool, ...native }), false],
    ["pnpm's install", { "node_modules/.modules.yaml": "", "node_modules/tool/index.js": "" }, false],
    ["an interrupted install", { "node_modules/tool/index.js": "" }, true],
    ["a skipped native binary", installed(tool), true],
    ["an install without dev dependencies", installed(), true],
  ])("after %s", (_, files, needed) => expect(needsInstall(project(files))).toBe(needed));

  it("leaves a missing package to pnpm", () => {
    expect(() => needsInstall(project({ "node_modules/.modules.yaml": "" }))).toThrow("Run pnpm install");
  });

  it("fetches dev dependencies under NODE_ENV=production, and explains a failed download", () => {
    vi.stubEnv("NODE_ENV", "production")
      .stubEnv("npm_config_offline", "true")
      .stubEnv("npm_config_cache", tempFolder());
    expect(() => installPackages(project())).toThrow(/^npm could not install.*tool.*\nCheck your connection.*$/);
  });

  it.for([
    { uid: 1_000, calls: [] },
    { uid: 0, calls: ["apt-get.called"] },
  ])("as user $uid calls $calls", async ({ uid, calls }, { skip }) => {
    skip(process.platform === "win32", "Windows has no apt");
    const folder = tempFolder({ sudo: '#!/bin/sh\n: > "$0.called"', "apt-get": '#!/bin/sh\n: > "$0.called"' });
    for (const name of readdirSync(folder)) chmodSync(join(folder, name), 0o755);
    vi.stubEnv("PATH", folder).spyOn(process, "getuid").mockReturnValue(uid);
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    await aptInstall("chromium");
    expect(readdirSync(folder).filter((name) => name.endsWith(".called"))).toEqual(calls);
  });
});

describe("shells", () => {
  it("flags survive when PowerShell drops the separator", () => {
    const names = { switches: ["gateway", "no-open"], options: ["port", "key-file"] };
    const env = { npm_config_gateway: "true", npm_config_open: "", npm_config_port: "true", npm_config_key_file: "k" };
    expect(restoreFlags(["80"], names, env)).toEqual(["--gateway", "--no-open", "--key-file=k", "--port", "80"]);
    expect(restoreFlags([], names, {})).toEqual([]);
    expect(() => restoreFlags(["80", "k"], names, { ...env, npm_config_key_file: "true" })).toThrow("npm.cmd");
  });

  it("the separator that pnpm passes on is ignored", async () => {
    const exit = await run(process.execPath, ["scripts/run.mjs", "start", "--", "--gateway", "--dev"], {
      output: "keep",
    });
    expect(exit).toEqual({ code: 1, output: "--gateway serves a built page: leave out --dev.\n" });
  });

  it("fault files may be UTF-16 or have a byte order mark", () => {
    const [file, text] = [join(tempFolder(), "faults.txt"), "when key 锁 exists, heal\r\n"];
    const utf16 = () => Buffer.from(`\uFEFF${text}`, "utf16le");
    for (const content of [text, `\uFEFF${text}`, utf16(), utf16().swap16()]) {
      write(file, content);
      expect(readTextFile(file, "--faults")).toBe(text);
    }
  });
});
