/**
 * Which folder may import which: the one table, the same that ARCHITECTURE.md draws. Every folder of engine/ and app/
 * stands in it; `scripts/check/layers.mjs` sees to that. A folder may always import from itself. Tests stand outside: they may
 * put together what they like.
 */

const engine = ["engine/base"];
const machine = [...engine, "engine/raft", "engine/wal", "engine/replica", "engine/sim"];
const servers = [...machine, "engine/etcd", "engine/zookeeper", "engine/redis", "engine/postgres"];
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
  "engine/telling.ts",
  "engine/causes.ts",
  "engine/index.ts",
  "engine/stories.ts",
  "engine/lab-stories.ts",
  "engine/console.ts",
];
const screen = [
  ...door,
  "app/store",
  "app/player",
  "app/ui",
  "app/i18n",
  "app/styles",
  "app/why",
  "app/snippet",
  "app/share",
  "app/futures",
];
const stage = [...screen, "app/scene", "app/panels"];

/** @type {Readonly<Record<string, readonly string[]>>} */
export const MAY = {
  "engine/base": [],
  "engine/raft": engine,
  "engine/wal": [...engine, "engine/raft"],
  "engine/sim": engine,
  "engine/replica": machine,
  "engine/etcd": machine,
  "engine/zookeeper": machine,
  "engine/redis": [...engine, "engine/sim"],
  "engine/postgres": [...engine, "engine/sim"],
  "engine/trace": [...engine, "engine/sim"],
  "engine/check": [...machine, "engine/trace"],
  "engine/systems": [...servers, "engine/trace", "engine/check"],
  "engine/labs": [...systems, "engine/trace"],
  "engine/scenario": world.filter((folder) => folder !== "engine/story" && folder !== "engine/verify"),
  "engine/verify": world.filter((folder) => folder !== "engine/story"),
  "engine/story": world,
  "engine/telling.ts": ["engine/story"],
  "engine/outcomes.ts": ["engine/story"],
  "engine/gateway": world.filter((folder) => folder !== "engine/story"),
  "engine/chart": world,
  "engine/why": [...engine, "engine/trace", "engine/chart"],
  "engine/causes.ts": ["engine/chart", "engine/why"],
  "engine/worker": [...world, "engine/chart", "engine/gateway"],
  "engine/cli": [...world, "engine/gateway"],
  "engine/index.ts": [...world, "engine/worker/protocol.ts"],
  "engine/stories.ts": ["engine/scenario"],
  "engine/lab-stories.ts": world,
  "engine/console.ts": ["engine/etcd"],
  "app/ui": ["app/styles"],
  "engine/words.ts": world,
  "app/i18n": ["engine/words.ts", "engine/systems/all/en.ts", "engine/systems/all/zh.ts"],
  "app/styles": [],
  "app/store": door,
  "app/player": [...door, "engine/worker", "app/store"],
  "app/scene": screen,
  "app/why": [...screen, "app/scene/glyphs.ts", "app/panels/breach.ts", "engine/worker"],
  "app/picture": [...screen, "app/story", "engine/outcomes.ts"],
  "app/futures": [...screen, "app/story", "app/picture"],
  "app/share": [...screen, "app/story", "app/picture"],
  "app/panels": screen,
  "app/story": [...stage, "engine/worker"],
  "app/list": [...stage, "app/story", "app/picture", "engine/outcomes.ts"],
  "app/sdk": ["engine/index.ts"],
  "app/snippet": ["app/sdk", "app/ui"],
  "app/talk": [...stage, "app/story"],
  "app/embed": [...stage, "app/story", "app/talk", "app/sdk", "app/picture", "app/list", "engine/outcomes.ts"],
  "app/outside": [...stage, "engine/gateway/protocol.ts"],
  "app/gateway": [...stage, "app/outside", "app/pages", "engine/gateway", "engine/worker"],
  "app/pages": [...stage, "app/outside"],
  "app/main.tsx": [...stage, "app/pages", "app/talk", "app/story"],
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
    comment: "only engine/cli and tests may use Node",
    severity: "error",
    from: { path: "^(engine|app)/", pathNot: `^engine/cli/|${TESTS}` },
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
