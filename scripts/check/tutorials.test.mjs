/** Compiles and runs the examples of the current and the released tutorials in a copy of the sources. */
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { indexLocks } from "../lib/lock-index.mjs";
import { remove, ROOT } from "../lib/files.mjs";
import { runPackage, runSource, TOOLS } from "../lib/process.mjs";

/** From the README of the first release, word for word. People have copied it: it must not be adapted. */
const RELEASED = `// engine/labs/stories/mine.ts
import type { LabCase } from "../story.ts";
import { A, at, B, fairLab, who } from "./parts.ts";

export const MY_STORIES: readonly LabCase[] = [
  {
    id: "my-pause",
    lab: fairLab("published", [who(0), who(1)]), // two clients; the second asks a second later
    seed: 1,
    steps: [at(3, { type: "pause", process: A }), at(25, { type: "resume", process: A })], // virtual seconds
    endsAt: 40,
    expect: [{ says: "overlap", clients: [A, B], from: [15, 17] }],
  },
];
`;

/** The lock of docs/adding-a-lock.md in release bf6303c, word for word, under an id of its own. */
const RELEASED_LOCK = readFileSync(join(ROOT, "scripts/check/released-lock.txt"), "utf8")
  .replaceAll("plain-del", "released-del")
  .split(/^(?=\/\/ engine\/)/m);

/** A story with deprecated names and two mistakes. */
const MISTAKEN = `// engine/labs/locks/etcd-fair/stories/mistaken.ts
import type { LabCase } from "../../../story.ts";
import { A, fairLab, who } from "../../../stories/parts.ts";

export const STORIES: readonly LabCase[] = [
  {
    id: "my-mistake",
    lab: fairLab("published", [who(0)]),
    seed: 1,
    steps: [{ when: { at: 1 }, deed: { do: "lose", message: { from: A, words: "Lock/Lock" } } }],
    endsAt: 5,
    expect: [{ says: "writes-taken", client: A, count: 99 }],
  },
];
`;

/** A script with the fields, and the scene, of docs/stories.md in release bf6303c. */
const RELEASED_SCRIPT = `// engine/story/scripts/today/mine.ts
import { A, B } from "../../../labs/stories/parts.ts";
import { caseNamed } from "../../cases.ts";
import type { ScriptedStory } from "../../story.ts";

export const MY_SCRIPT: ScriptedStory = {
  ...caseNamed("my-pause"),
  id: "my-script",
  futures: { calm: [] },
  script: {
    part: "lock",
    title: ["Mine", "我的"],
    term: ["Leases", "租约"],
    poster: 1,
    speed: 1,
    scenes: [
      {
        when: { is: "expired", who: A },
        title: ["The time runs out.", "租约过期。"],
        words: ["B gets the lock and writes.", "B 拿到锁，写了文件。"],
        says: [{ is: "holds", who: B }, { is: "wrote", who: B }],
        show: "lock",
        pace: [{ to: { is: "wrote", who: B }, seconds: 5 }],
      },
    ],
  },
};
`;

const PLAY = `
import { ALL_SYSTEMS } from "./engine/scenario/systems.ts";
import { NARRATED_STORIES } from "./engine/story/catalog.ts";
import { layOut } from "./engine/story/chapter.ts";
import { recordReplay } from "./engine/story/record-replay.ts";

const story = NARRATED_STORIES.find(({ id }) => id === "my-script")!;
const { scenes } = layOut(story.script, 0, recordReplay(ALL_SYSTEMS, story));
console.log(JSON.stringify({ branches: Object.keys(story.branches), texts: scenes.map(({ text }) => text[0]) }));
`;

/** A command as docs/extending.md of release bf6303c adds one: the handler and its metadata in one entry. */
const INLINE_COMMAND = {
  declaration: 'declare module "../command.ts" { interface Commands { nudge: object } }\n',
  entry:
    'nudge: { range: {}, check: () => null, carryOut() {}, storms: "no", words: { "command.nudge": ["Nudge", "推"] } }',
};

const RUN_STORIES_SCRIPT = `
import { en } from "./app/i18n/en.ts";
import { zh } from "./app/i18n/zh.ts";
import { COMPARISONS, LAB_CASES } from "./engine/lock-labs.ts";
import { runLabCase } from "./engine/verify/lab-case.ts";

const told = LAB_CASES.filter(({ id }) => process.argv.includes(id)).map((story) => [story.id, {
  broken: runLabCase(story).problems,
  isWorded: [en, zh].every((words) => Object.hasOwn(words, "labstory." + story.id)),
  compared: COMPARISONS.filter(({ stories }) => stories.includes(story.id)).map(({ id }) => id),
}]);
console.log(JSON.stringify({ ...Object.fromEntries(told), command: en["command.nudge"] }));
`;

/** Runs the command that has deprecated field names. */
const NUDGE = `
import { gatewaySpec } from "./engine/gateway/spec.ts";
import { ALL_SYSTEMS } from "./engine/scenario/systems.ts";
import { rerunCommands } from "./engine/scenario/rerun.ts";

const commands = [{ at: 1, command: { type: "nudge" } }] as const;
const run = rerunCommands(ALL_SYSTEMS, { spec: gatewaySpec(1, [1]), commands, at: 2, eventsMax: 1000 });
console.log(JSON.stringify(run?.commands.map(({ command }) => command.type)));
`;

/** Uses the fault of docs/internals/extending.md in a fault line and in each fuzzer. */
const INJECT = `
import { en } from "./app/i18n/en.ts";
import { readFaults } from "./engine/gateway/faults/file.ts";
import { gatewaySpec } from "./engine/gateway/spec.ts";
import { ALL_SYSTEMS } from "./engine/scenario/systems.ts";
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

/** @type {(file: string, ...args: string[]) => ReturnType<typeof runSource>} */
const runInCopy = (file, ...args) =>
  runSource(file, args, { cwd: copy, env: { NODE_NO_WARNINGS: "1" }, output: "keep" });

/** @param {string} source its first line is a comment that names its file */
function save(source) {
  const file = join(copy, source.slice("// ".length, source.indexOf("\n")).trim());
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, source);
}

/**
 * Adds a line to the list or the dictionary that a file exports, unless whoever followed the docs has done so.
 *
 * @param {string} path
 * @param {string} line
 * @param {string} imports
 */
function add(path, line, imports = "") {
  const text = readFileSync(join(copy, path), "utf8");
  if (text.includes(line.replace(/:.*/, ""))) return;
  writeFileSync(join(copy, path), imports + text.replace(/^export const .* = [[{]/m, `$&\n${line},`));
}

/** Each snippet of "A fault" begins with a comment that names its file and its place there. */
const FAULT_SNIPPETS = [
  ...readFileSync(join(ROOT, "docs/internals/extending.md"), "utf8").matchAll(
    /```ts\s+\/\/ (\S+), (?:at the top|after: (.+?))\r?\n([^`]+)```/g,
  ),
].map(([, path = "", anchor = "", code = ""]) => ({ path, anchor, code }));

/** @param {(typeof FAULT_SNIPPETS)[number]} snippet */
function insert({ path, anchor, code }) {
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
  for (const source of [RELEASED, ...RELEASED_LOCK, MISTAKEN, RELEASED_SCRIPT]) save(source);
  add("engine/story/scripts/today/index.ts", "MY_SCRIPT", 'import { MY_SCRIPT } from "./mine.ts";\n');
  writeFileSync(join(copy, "play.ts"), PLAY);
  writeFileSync(join(copy, "nudge.ts"), NUDGE);
  FAULT_SNIPPETS.forEach(insert);
  writeFileSync(join(copy, "inject.ts"), INJECT);
  add("engine/sim/commands/clocks.ts", INLINE_COMMAND.entry, INLINE_COMMAND.declaration);
  add("engine/labs/stories/index.ts", "...MY_STORIES", 'import { MY_STORIES } from "./mine.ts";\n');
  for (const language of ["en", "zh"]) {
    add(`app/i18n/${language}-labs.ts`, '"labstory.my-pause": "Mine"');
    add(`engine/labs/locks/etcd-fair/${language}.ts`, '"labstory.my-story": "Mine"');
  }
  writeFileSync(join(copy, "tell.ts"), RUN_STORIES_SCRIPT);
  const config = {
    extends: "./tsconfig.base.json",
    compilerOptions: {
      types: ["node", "vite/client"],
      lib: ["ES2023", "ES2024.String", "DOM", "DOM.Iterable"],
      jsx: "react-jsx",
    },
    files: ["tell.ts", "inject.ts", "play.ts", "nudge.ts", "app/scene/member-menu.tsx", "engine/worker/virtual.d.ts"],
  };
  writeFileSync(join(copy, "tsconfig.json"), JSON.stringify(config));
  indexLocks(copy);
}, 60_000);

afterAll(() => remove(copy));

describe("a new lock, story and command, and the story of the released README", () => {
  it("compile", async () => {
    expect(await runPackage(TOOLS.tsc, [], { cwd: copy, output: "keep" })).toEqual({ code: 0, output: "" });
  });
  it("are discovered with their strings, and meet their expectations", async () => {
    const { code, output } = await runInCopy("tell.ts", "plain-del-late", "released-del-late", "my-story", "my-pause");
    expect({ code, output }).toMatchObject({ code: 0 });
    expect(JSON.parse(output)).toEqual({
      command: "Nudge",
      "plain-del-late": { broken: [], isWorded: true, compared: ["late-release"] },
      "released-del-late": { broken: [], isWorded: true, compared: ["late-release"] },
      "my-story": { broken: [], isWorded: true, compared: [] },
      "my-pause": { broken: [], isWorded: true, compared: [] },
    });
  });
});

describe("with deprecated names", () => {
  /** @param {Parameters<typeof runInCopy>} args a script in the copy that prints JSON, and its arguments */
  async function outputOf(...args) {
    const { code, output } = await runInCopy(...args);
    expect({ code, output }).toMatchObject({ code: 0 });
    return JSON.parse(output);
  }

  it("a story's mistakes are reported", async () => {
    expect((await outputOf("tell.ts", "my-mistake"))["my-mistake"].broken).toEqual([
      "c1 sent no request that matches Lock/Lock",
      expect.stringContaining('"writes-accepted"'),
    ]);
  });
  it("a scripted story plays", async () => {
    expect(await outputOf("play.ts")).toEqual({ branches: ["calm"], texts: ["B gets the lock and writes."] });
  });
  it("a command runs", async () => {
    expect(await outputOf("nudge.ts")).toEqual(["nudge"]);
  });
});

it("a new fault reaches the page, fault lines and the fuzzers with four files", async () => {
  expect(new Set(FAULT_SNIPPETS.map(({ path }) => path)).size).toBe(4);
  const { code, output } = await runInCopy("inject.ts");
  expect({ code, output }).toMatchObject({ code: 0 });
  expect(JSON.parse(output)).toEqual({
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
