/** Bundles what runs inside QuickJS: the guest's first script, and each library as a CommonJS module. */
import { readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { build, type BuildOptions, type Plugin } from "esbuild";
import { readJson, ROOT } from "../lib/files.ts";

const INSIDE = "./engine/guest/inside";
const QUICKJS = "@jitl/quickjs-wasmfile-release-sync";
const INSTALLED_AS: Readonly<Record<string, string>> = { "quickjs-emscripten": QUICKJS, redis: "@redis/client" };
/** Raise this when a change to `engine/guest` changes what a program does. Run files record it. */
const GUEST_VERSION = "2";
/** `main.ts` supplies these. */
const SHARED = [
  "buffer",
  "events",
  "crypto",
  "node:crypto",
  "node:events",
  "node:timers/promises",
  "node:url",
  "node:util",
  "debug",
  "node-abort-controller",
];
/** `compile.ts` decides which of these a program gets. */
const EXTRAS = ["clone.cjs", "driver.ts", "hashes.ts", "pure.ts", "trial.ts", "url.cjs", "util.ts"];
/** node-redis loads these only for features that no lock needs. */
const OPTIONAL = ["@opentelemetry/api", "@node-rs/xxhash"];

const REST =
  "async_hooks diagnostics_channel dns dns/promises fs path perf_hooks stream string_decoder url util util/types";
/** Node's modules, as the real client libraries see them. */
const NODE = Object.fromEntries(
  [
    ["net", "net.ts"],
    ["tls", "net.ts"],
    ["assert", "assert.cjs"],
    ...REST.split(" ").map((name) => [name, "rest.ts"]),
  ].flatMap(([name, file]) => [name, `node:${name}`].map((one) => [one, `${INSIDE}/node/${file}`])),
);

/** A library must share the kernel of the first script. */
const sharedKernel: Plugin = {
  name: "shared-kernel",
  setup: (bundler) =>
    bundler.onResolve({ filter: /\/kernel\.ts$/ }, () => ({ path: "lockstep:kernel", external: true })),
};

/** Replaces the transport of `pg`, and leaves out what only a real login needs. */
const pgConnection: Plugin = {
  name: "pg-connection",
  setup(bundler) {
    const node = join(ROOT, INSIDE, "node/rest.ts");
    const connection = join(ROOT, INSIDE, "pg/connection.ts");
    bundler.onResolve({ filter: /^(\.\/(native|crypto\/\w+)|pgpass)$/ }, ({ importer }) =>
      /node_modules[\\/]pg(-[\w-]+)?[\\/]/.test(importer) ? { path: node } : undefined,
    );
    bundler.onLoad({ filter: /[\\/]pg[\\/]lib[\\/]connection\.js$/ }, () => ({
      contents: `module.exports = require(${JSON.stringify(connection)}).Connection;`,
    }));
  },
};

/** esbuild, unlike the site's bundler, can keep the `require` calls between the libraries as they are. */
async function bundle(contents: string, options: BuildOptions) {
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: ROOT },
    absWorkingDir: ROOT,
    bundle: true,
    target: "es2023",
    platform: "neutral",
    mainFields: ["main"],
    minify: true,
    keepNames: true,
    legalComments: "none",
    ...options,
    write: false,
    metafile: true,
  });
  return { text: outputFiles[0]?.text ?? "", moduleIds: Object.keys(metafile.inputs) };
}

const library = (entry: string, define?: Record<string, string>) =>
  bundle(`module.exports = require("${entry}")`, {
    format: "cjs",
    external: [...SHARED, ...OPTIONAL],
    define: { __dirname: '""', ...define },
    alias: {
      ...(entry.includes("/extras/") ? {} : NODE),
      "@grpc/grpc-js": `${INSIDE}/grpc.ts`,
      "@grpc/proto-loader": `${INSIDE}/grpc.ts`,
    },
    inject: entry.includes("/extras/") ? [] : [`${INSIDE}/node/connection-url.ts`],
    plugins: [sharedKernel, pgConnection],
  });

type Script = { text: string; moduleIds: string[] };

const LIBRARIES: Readonly<Record<string, () => Promise<Script>>> = {
  etcd3: () => library("etcd3"),
  ioredis: () => library(`${INSIDE}/node/ioredis.ts`),
  pg: () => library(`${INSIDE}/pg/index.cjs`),
  // It writes in an immediate. As a timer, that would cost each command a turn, and pass for work in a section.
  redis: () => library(`${INSIDE}/node/redis.ts`, { setImmediate: "process.nextTick" }),
  redlock4: () => library("redlock4"),
  "redis-semaphore": () => library(`${INSIDE}/node/redis-semaphore.ts`),
  redlock: () => library("redlock"),
};

async function guestCore() {
  const { text: main, moduleIds } = await bundle(`import "${INSIDE}/main.ts"`, { format: "iife" });
  const extras: Record<string, string> = {};
  for (const file of EXTRAS) {
    const extra = await library(`${INSIDE}/extras/${file}`);
    extras[parse(file).name] = extra.text;
    moduleIds.push(...extra.moduleIds);
  }
  const versions = ["quickjs-emscripten", ...Object.keys(LIBRARIES)].map((name) => [
    name,
    readJson(ROOT, `node_modules/${INSTALLED_AS[name] ?? name}/package.json`).version.replace(/^v/, ""),
  ]);
  const wasm = readFileSync(join(ROOT, "node_modules", QUICKJS, "dist/emscripten-module.wasm"));
  return {
    wasm: wasm.toString("base64"),
    main,
    extras,
    moduleIds,
    versions: { guest: GUEST_VERSION, ...Object.fromEntries(versions) },
  };
}

/** The result is JSON, and its module ids are relative to the repository. */
export async function bundleGuest() {
  const libraries = Object.entries(LIBRARIES).map(async ([name, make]) => [name, await make()] as const);
  return { core: await guestCore(), libraries: Object.fromEntries(await Promise.all(libraries)) };
}
