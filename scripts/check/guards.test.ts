/**
 * Checks the guards that keep the engine deterministic and the imports layered. Each violation is planted in a small tree
 * that has the project's real configuration. `npm run check` applies the same guards to the real sources.
 */
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { readText, ROOT, write } from "../lib/files.ts";
import { runPackage, TOOLS } from "../lib/process.ts";
import { tempFolder } from "../test/temp.ts";
import { checkLayers } from "./layers.ts";

const CONFIG = [".oxlintrc.json", "tsconfig.base.json", "engine/tsconfig.json"];
const MODULES = [
  "app/shared/speed.ts",
  "app/playback/live/live-player.ts",
  "engine/bus/command.ts",
  "engine/trace/view.ts",
  "engine/node/testing.ts",
  "app/pages/page.ts",
  "scripts/tool.ts",
];
const PLANTED = "engine/raft/planted.ts";

function treeWith(files: Record<string, string>) {
  const tree = tempFolder(files);
  symlinkSync(join(ROOT, "node_modules"), join(tree, "node_modules"), "junction");
  for (const path of CONFIG) write(join(tree, path), readText(ROOT, path));
  for (const path of MODULES) write(join(tree, path), "export const one = 1;\n");
  return tree;
}

const compile = (code: string) =>
  runPackage(TOOLS.tsc, ["-p", "engine/tsconfig.json"], { cwd: treeWith({ [PLANTED]: code }), output: "keep" });
const lint = (code: string, path = PLANTED) =>
  runPackage(TOOLS.oxlint, ["--disable-nested-config", path], { cwd: treeWith({ [path]: code }), output: "keep" });

describe("the engine has no access to its environment", () => {
  it.each([
    ["document", "export const title = document.title;"],
    ["window", "export const width = window.innerWidth;"],
    ["performance", "export const now = performance.now();"],
    ["setTimeout", "setTimeout(() => undefined, 1);"],
    ["Worker", "export const worker = new Worker('x');"],
    ["process", "export const home = process.env;"],
  ])("types: %s does not compile", async (name, source) => {
    const { code, output } = await compile(source);
    expect(output).toContain(name);
    expect(code).not.toBe(0);
  });

  it("types: valid code compiles", async () => {
    expect(await compile("export const one = 1;")).toStrictEqual({ code: 0, output: "" });
  });

  it.each([
    ["Date.now", "export const now = Date.now();"],
    ["new Date", "export const now = new Date().getTime();"],
    ["Math.random", "export const chance = Math.random();"],
    ["Math.log", "export const bits = Math.log(8);"],
    ["Math.pow", "export const eight = Math.pow(2, 3);"],
    ["Intl", "export const format = new Intl.NumberFormat();"],
    ["localeCompare", 'export const order = "a".localeCompare("b");'],
    ["console", 'console.log("here");'],
  ])("lint: %s is refused", async (_name, source) => {
    expect(await lint(source)).toEqual({
      code: 1,
      output: expect.stringMatching(/no-restricted-(?:globals|properties)/),
    });
  });

  it("lint: a React root without an error boundary is refused", async () => {
    const source = 'import { createRoot } from "react-dom/client";\ncreateRoot(document.body);';
    expect(await lint(source, "app/pages/planted.ts")).toEqual({
      code: 1,
      output: expect.stringContaining("no-restricted-imports"),
    });
  });

  it("lint: valid code passes, and the app may read the clock", async () => {
    expect(await lint("export const one = 1;")).toMatchObject({ code: 0 });
    expect(await lint("export const now = Date.now();", "app/playback/live/planted.ts")).toMatchObject({ code: 0 });
  });
});

describe("imports point one way", () => {
  it("valid imports pass", async () => {
    const tree = treeWith({ "app/playback/live/planted.ts": 'export * from "../../shared/speed.ts";' });
    expect(await checkLayers(tree)).toEqual({ code: 0, modules: 7, problems: [] });
  });

  it.each([
    ["the engine imports the app", "engine/raft/planted.ts", "../../app/shared/speed.ts", "layer: engine/raft"],
    ["raft imports the bus, if only a type", "engine/raft/planted.ts", "../bus/command.ts", "layer: engine/raft"],
    [
      "the app bypasses the engine's entry points",
      "app/views/planted.ts",
      "../../engine/trace/view.ts",
      "layer: app/views",
    ],
    [
      "a lower group imports a higher one",
      "app/shared/planted.ts",
      "../playback/live/live-player.ts",
      "layer: app/shared",
    ],
    [
      "a feature imports one kind of playback",
      "app/features/planted.ts",
      "../playback/live/live-player.ts",
      "features use only",
    ],
    ["a command imports a page", "app/cli/planted.ts", "../pages/page.ts", "layer: app/cli"],
    ["a command imports a script", "app/cli/planted.ts", "../../scripts/tool.ts", "shipped code imports the tooling"],
    ["a page imports a player class", "app/pages/planted.ts", "../playback/live/live-player.ts", "concrete player"],
    ["the Node host imports a fixture", "engine/node/planted.ts", "./testing.ts", "shipped code imports a test"],
    [
      "a simulated server imports the trace",
      "engine/systems/a/core/planted.ts",
      "../../../trace/view.ts",
      "system core",
    ],
    ["the engine imports a package that is not pure", "engine/raft/planted.ts", "comlink", "pure packages"],
    ["the engine imports Node", "engine/raft/planted.ts", "node:fs", "node"],
    ["an import of nothing", "app/playback/store/planted.ts", "./nowhere.ts", "resolvable"],
  ])("%s: refused", async (_name, path, from, rule) => {
    const { code, problems } = await checkLayers(treeWith({ [path]: `export type * from "${from}";` }));
    expect(problems.join("\n")).toContain(`: ${rule}`);
    expect(code).toBe(1);
  });

  it("folders that import each other are refused, even without a cycle between files", async () => {
    const { problems } = await checkLayers(
      treeWith({
        "app/views/a/one.ts": 'export * from "../b/one.ts";',
        "app/views/a/two.ts": "export const two = 2;",
        "app/views/b/one.ts": 'export * from "../a/two.ts";',
      }),
    );
    expect(problems).toContain(
      "app/views/a/one.ts → app/views/b/one.ts: folder cycle between app/views/a and app/views/b",
    );
  });

  it("a story that imports a lock's programs: refused", async () => {
    const tree = treeWith({
      "engine/labs/locks/a/programs.ts": "export const one = 1;",
      "engine/labs/locks/b/cases/planted.ts": 'export * from "../../a/programs.ts";',
    });
    expect((await checkLayers(tree)).problems.join("\n")).toContain(": a lock's data imports its runtime");
  });

  it("a folder that the table does not name: refused", async () => {
    const { code, problems } = await checkLayers(treeWith({ "engine/paxos/types.ts": "export const one = 1;" }));
    expect(problems).toContain("engine/paxos is not in the table of .dependency-cruiser.mjs");
    expect(code).toBe(1);
  });

  it("two modules that import each other: refused", async () => {
    const tree = treeWith({
      "app/playback/store/one.ts": 'import "./two.ts"; export const one = 1;',
      "app/playback/store/two.ts": 'import "./one.ts"; export const two = 2;',
    });
    expect((await checkLayers(tree)).problems.join("\n")).toContain(": no cycle");
  });
});
