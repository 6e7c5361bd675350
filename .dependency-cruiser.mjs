/**
 * Which folder may import which: the one table, the same that ARCHITECTURE.md draws. Every folder of engine/ and app/
 * stands in it; `scripts/check/layers.mjs` sees to that. A folder may always import from itself. Tests stand outside: they may
 * put together what they like.
 */

const engine = ["engine/base"];
const machine = [...engine, "engine/raft", "engine/wal", "engine/replica", "engine/sim"];
const servers = [
  ...machine,
  "engine/systems/etcd/core",
  "engine/systems/zookeeper/core",
  "engine/systems/redis/core",
  "engine/systems/postgres/core",
];
const systems = [...servers, "engine/systems"];
const world = [
  ...systems,
  "engine/trace",
  "engine/check",
  "engine/labs",
  "engine/scenario",
  "engine/verify",
  "engine/story",
];
const door = [
  "engine/replay.ts",
  "engine/explain.ts",
  "engine/index.ts",
  "engine/stories.ts",
  "engine/lab-stories.ts",
  "engine/console.ts",
];
const screen = [
  ...door,
  "app/playback/store",
  "app/playback/live",
  "app/shared/ui",
  "app/i18n",
  "app/shared/styles",
  "app/features/why",
  "app/features/share/embed",
  "app/features/share",
  "app/features/branches",
];
const stage = [...screen, "app/views/cluster", "app/views/panels"];

/** @type {Readonly<Record<string, readonly string[]>>} */
export const MAY = {
  "engine/base": [],
  "engine/raft": engine,
  "engine/wal": [...engine, "engine/raft"],
  "engine/sim": engine,
  "engine/replica": machine,
  "engine/systems/etcd/core": machine,
  "engine/systems/zookeeper/core": machine,
  "engine/systems/redis/core": [...engine, "engine/sim"],
  "engine/systems/postgres/core": [...engine, "engine/sim"],
  "engine/trace": [...engine, "engine/sim"],
  "engine/check": [...machine, "engine/trace"],
  "engine/systems": [...servers, "engine/trace", "engine/check"],
  "engine/labs": [...systems, "engine/trace"],
  "engine/scenario": world.filter((folder) => folder !== "engine/story" && folder !== "engine/verify"),
  "engine/verify": world.filter((folder) => folder !== "engine/story"),
  "engine/story": world,
  "engine/replay.ts": ["engine/story"],
  "engine/outcomes.ts": ["engine/story"],
  "engine/gateway": world.filter((folder) => folder !== "engine/story"),
  "engine/chart": world,
  "engine/why": [...engine, "engine/trace", "engine/chart"],
  "engine/explain.ts": ["engine/chart", "engine/why"],
  "engine/worker": [...world, "engine/chart", "engine/gateway"],
  "engine/harness": [...world, "engine/gateway"],
  "engine/index.ts": [...world, "engine/worker/protocol.ts"],
  "engine/stories.ts": ["engine/scenario"],
  "engine/lab-stories.ts": world,
  "engine/console.ts": ["engine/systems/etcd/core"],
  "app/shared/ui": ["app/shared/styles"],
  "engine/strings.ts": world,
  "app/i18n": ["engine/strings.ts", "engine/systems/all/en.ts", "engine/systems/all/zh.ts"],
  "app/shared/styles": [],
  "app/playback/store": door,
  "app/playback/live": [...door, "engine/worker", "app/playback/store"],
  "app/views/cluster": screen,
  "app/features/why": [...screen, "app/views/cluster/glyphs.ts", "app/views/panels/violation.ts", "engine/worker"],
  "app/features/export": [...screen, "app/pages/story", "engine/outcomes.ts"],
  "app/features/branches": [...screen, "app/pages/story", "app/features/export"],
  "app/features/share": [...screen, "app/pages/story", "app/features/export"],
  "app/views/panels": screen,
  "app/pages/story": [...stage, "engine/worker"],
  "app/pages/catalog": [...stage, "app/pages/story", "app/features/export", "engine/outcomes.ts"],
  "app/sdk": ["engine/index.ts"],
  "app/features/share/embed": ["app/sdk", "app/shared/ui"],
  "app/pages/talk": [...stage, "app/pages/story"],
  "app/pages/embed": [
    ...stage,
    "app/pages/story",
    "app/pages/talk",
    "app/sdk",
    "app/features/export",
    "app/pages/catalog",
    "engine/outcomes.ts",
  ],
  "app/views/external": [...stage, "engine/gateway/protocol.ts"],
  "app/pages/gateway": [...stage, "app/views/external", "app/pages/sandbox", "engine/gateway", "engine/worker"],
  "app/pages/sandbox": [...stage, "app/views/external"],
  "app/main.tsx": [...stage, "app/pages/sandbox", "app/pages/talk", "app/pages/story"],
};

/** The packages that compute and nothing else: no clock, no chance, no I/O. */
const PURE = ["@noble/hashes", "pure-rand", "sorted-btree", "tinyqueue", "valibot"];

const TESTS = "\\.test\\.tsx?$";

/** @param {string} path */
const literally = (path) => path.replaceAll(".", "\\.");

const layers = Object.entries(MAY).map(([folder, allowed]) => ({
  name: `layer: ${folder}`,
  comment: `${folder} may import ${["itself", ...allowed].join(", ")}`,
  severity: /** @type {const} */ ("error"),
  from: { path: `^${literally(folder)}(/|$)`, pathNot: TESTS },
  to: { path: "^(engine|app)/", pathNot: `^(${[folder, ...allowed].map(literally).join("|")})(/|$)` },
}));

/** @type {import("dependency-cruiser").IForbiddenRuleType[]} */
export const forbidden = [
  ...layers,
  {
    name: "gateway without stories",
    comment: "the gateway judges simulation state, so it imports nothing of engine/story",
    severity: "error",
    from: { path: "^engine/(cli/gateway/|worker/gateway-)", pathNot: TESTS },
    to: { path: "^engine/story/" },
  },
  {
    name: "pure packages",
    comment: `of packages, the engine may import ${PURE.join(", ")}`,
    severity: "error",
    from: { path: "^engine/", pathNot: `^engine/(worker|cli)/|${TESTS}` },
    to: { path: "node_modules/|^[^.]", pathNot: `^(engine|app)/|node_modules/(${PURE.join("|")})/` },
  },
  {
    name: "node",
    comment: "only engine/harness and tests may use Node",
    severity: "error",
    from: { path: "^(engine|app)/", pathNot: `^engine/harness/|${TESTS}` },
    to: { dependencyTypes: ["core"] },
  },
  {
    name: "no cycle",
    comment: "modules import one another one way",
    severity: "error",
    from: { path: "^(engine|app)/" },
    to: { circular: true },
  },
  {
    name: "resolvable",
    comment: "an import names something that is there",
    severity: "error",
    from: { path: "^(engine|app)/" },
    to: { couldNotResolve: true, pathNot: "^virtual:" }, // what the build makes
  },
];

/** @type {import("dependency-cruiser").ICruiseOptions} */
export const options = {
  doNotFollow: { path: "node_modules" },
  tsPreCompilationDeps: true, // types count too
  parser: "swc", // TypeScript 7 has no API that the cruiser can use
  enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "types", "default"] },
};
