/** Compiles and runs the examples of the tutorials in a copy of the sources. */
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { indexLocks } from "../lib/lock-index.ts";
import { remove, ROOT } from "../lib/files.ts";
import { runPackage, runSource, TOOLS } from "../lib/process.ts";

/** A story with two mistakes. */
const MISTAKEN = `// engine/labs/locks/etcd-fair/cases/mistaken.ts
import type { LabCase } from "../../../case.ts";
import { A, fairLab, who } from "../../../cases/parts.ts";

export const CASES: readonly LabCase[] = [
  {
    id: "my-mistake",
    lab: fairLab("published", [who(0)]),
    seed: 1,
    steps: [{ when: { at: 1 }, action: { do: "drop", message: { from: A, request: "Lock/Lock" } } }],
    endsAt: 5,
    expect: [{ type: "writes-accepted", client: A, count: 99 }],
  },
];
`;

const RUN_STORIES_SCRIPT = `
import { en } from "./app/i18n/en.ts";
import { zh } from "./app/i18n/zh.ts";
import { COMPARISONS, LAB_CASES } from "./engine/api/lock-labs.ts";
import { runLabCase } from "./engine/verify/lab-case.ts";

const told = LAB_CASES.filter(({ id }) => process.argv.includes(id)).map((story) => [story.id, {
  broken: runLabCase(story).problems,
  isWorded: [en, zh].every((words) => Object.hasOwn(words, "labstory." + story.id)),
  compared: COMPARISONS.filter(({ stories }) => stories.includes(story.id)).map(({ id }) => id),
}]);
console.log(JSON.stringify(Object.fromEntries(told)));
`;

/** Uses the fault of docs/internals/extending.md in a fault line and in each fuzzer. */
const INJECT = `
import { en } from "./app/i18n/en.ts";
import { readFaults } from "./engine/gateway/faults/file.ts";
import { gatewaySpec } from "./engine/gateway/spec.ts";
import { ALL_SYSTEMS } from "./engine/run/systems.ts";
import { GENERATORS } from "./engine/verify/fuzz/generators.ts";
import { lockScenario } from "./engine/verify/fuzz/locks.ts";
import { Simulation } from "./engine/verify/simulation.ts";

const spec = gatewaySpec(1, [1, 2, 3]);
const faults = readFaults("at 4s, stop the clock of the leader for 5s", spec.config);
const simulation = new Simulation(ALL_SYSTEMS, { spec, faults });
simulation.runUntil(10_000_000);
const [start] = simulation.injector.events;
const lockFaults = Array.from({ length: 200 }, (_, seed) => lockScenario(seed).faults).flat();
console.log(JSON.stringify({
  commands: simulation.commands.map(({ at, command }) => [at, command.type]),
  leaderChanged: simulation.state.leader !== start?.targets[0],
  inClusterFuzzers: GENERATORS.some(({ name }) => name === "stop-clock"),
  inLockFuzzer: lockFaults.some(({ label }) => label === "stop-clock"),
  button: en["command.stop-clock"],
}));
`;

const copy = mkdtempSync(join(tmpdir(), "lockstep-locks-"));

const runInCopy = (file: string, ...args: string[]): ReturnType<typeof runSource> =>
  runSource(file, args, { cwd: copy, env: { NODE_NO_WARNINGS: "1" }, output: "keep" });

/** @param source its first line is a comment that names its file */
function save(source: string) {
  const file = join(copy, source.slice("// ".length, source.indexOf("\n")).trim());
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, source);
}

/** Adds a line to the dictionary that a file exports, unless whoever followed the docs has done so. */
function add(path: string, line: string) {
  const text = readFileSync(join(copy, path), "utf8");
  if (text.includes(line.replace(/:.*/, ""))) return;
  writeFileSync(join(copy, path), text.replace(/^export const .* = {/m, `$&\n${line},`));
}

/** Each snippet of "A fault" begins with a comment that names its file and its place there. */
const FAULT_SNIPPETS = [
  ...readFileSync(join(ROOT, "docs/internals/extending.md"), "utf8").matchAll(
    /```ts\s+\/\/ (\S+), (?:at the top|after: (.+?))\r?\n([^`]+)```/g,
  ),
].map(([, path = "", anchor = "", code = ""]) => ({ path, anchor, code }));

function insert({ path, anchor, code }: (typeof FAULT_SNIPPETS)[number]) {
  const text = readFileSync(join(copy, path), "utf8");
  if (!text.includes(anchor)) throw new Error(`${path} has no "${anchor}"`);
  writeFileSync(
    join(copy, path),
    text.replace(anchor, () => `${anchor}\n${code}`),
  );
}

beforeAll(async () => {
  for (const name of ["engine", "app", "package.json", "tsconfig.base.json"])
    await cp(join(ROOT, name), join(copy, name), { recursive: true });
  symlinkSync(join(ROOT, "node_modules"), join(copy, "node_modules"), "junction");
  for (const page of ["docs/internals/adding-a-lock.md", "docs/internals/writing-stories.md"])
    for (const [, source = ""] of readFileSync(join(ROOT, page), "utf8").matchAll(
      /```ts\s+(\/\/ engine\/labs\/[^`]+)```/g,
    ))
      save(source);
  save(MISTAKEN);
  FAULT_SNIPPETS.forEach(insert);
  writeFileSync(join(copy, "inject.ts"), INJECT);
  for (const language of ["en", "zh"]) add(`engine/labs/locks/etcd-fair/${language}.ts`, '"labstory.my-story": "Mine"');
  writeFileSync(join(copy, "tell.ts"), RUN_STORIES_SCRIPT);
  const config = {
    extends: "./tsconfig.base.json",
    compilerOptions: {
      types: ["node", "vite/client"],
      lib: ["ES2023", "ES2024.String", "DOM", "DOM.Iterable"],
      jsx: "react-jsx",
    },
    files: ["tell.ts", "inject.ts", "app/views/live/cluster/member-menu.tsx", "engine/worker/virtual.d.ts"],
  };
  writeFileSync(join(copy, "tsconfig.json"), JSON.stringify(config));
  indexLocks(copy);
}, 60_000);

afterAll(() => remove(copy));

/** @param args a script in the copy that prints JSON, and its arguments */
async function outputOf(...args: Parameters<typeof runInCopy>) {
  const { code, output } = await runInCopy(...args);
  expect({ code, output }).toMatchObject({ code: 0 });
  return JSON.parse(output);
}

describe("a new lock and a new story", () => {
  it("compile", async () => {
    expect(await runPackage(TOOLS.tsc, [], { cwd: copy, output: "keep" })).toEqual({ code: 0, output: "" });
  });
  it("are discovered with their strings, and only a mistaken story misses its expectations", async () => {
    expect(await outputOf("tell.ts", "plain-del-late", "my-story", "my-mistake")).toMatchObject({
      "plain-del-late": { broken: [], isWorded: true, compared: ["late-release"] },
      "my-story": { broken: [], isWorded: true, compared: [] },
      "my-mistake": {
        broken: ["c1 sent no request that matches Lock/Lock", expect.stringContaining('"writes-accepted"')],
      },
    });
  });
});

it("a new fault reaches the page, fault lines and the fuzzers with four files", async () => {
  expect(new Set(FAULT_SNIPPETS.map(({ path }) => path)).size).toBe(4);
  expect(await outputOf("inject.ts")).toEqual({
    commands: [
      [4_000_000, "stop-clock"],
      [9_000_000, "clock"],
    ],
    leaderChanged: true,
    inClusterFuzzers: true,
    inLockFuzzer: true,
    button: "Stop its clock",
  });
});
