/** The gateway, in `dist-gateway/`: apart from the site, which is for publishing and must not be able to open a socket. */
import { readdirSync, renameSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { bundle, write } from "./bundled.mjs";
import { installPackages } from "./install.mjs";
import { ROOT } from "./programs.mjs";

const OUT = join(ROOT, "dist-gateway");
const NODE = join(OUT, "node.mjs");

/** Its part in Node, unless that is newer than every source. Several tests may ask at once. */
export async function buildGatewayProgram() {
  await installPackages();
  const changed = (/** @type {string} */ path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = readdirSync(join(ROOT, "engine"), { recursive: true, encoding: "utf8" });
  const built = changed(NODE);
  if (sources.every((name) => changed(join(ROOT, "engine", name)) < built)) return;
  write(`${NODE}.${process.pid}`, await bundle("engine/cli/gateway/index.ts", true));
  renameSync(`${NODE}.${process.pid}`, NODE);
}

/** All in which its page differs from the site's. */
const SWAPS = new Map([
  ["app/main.tsx", "app/gateway/main.tsx"],
  ["engine/worker/coordinator.ts", "engine/worker/gateway-coordinator.ts"],
]);

export async function buildGateway() {
  await buildGatewayProgram();
  const { build, normalizePath } = await import("vite");
  const whole = (/** @type {string} */ path) => normalizePath(join(ROOT, path));
  /** @type {import("vite").Plugin} */
  const swaps = {
    name: "gateway-swaps",
    enforce: "pre",
    resolveId: {
      filter: { id: /\/(?:main\.tsx|coordinator\.ts)$/ },
      async handler(id, importer) {
        const found = await this.resolve(id, importer);
        const [, own] = [...SWAPS].find(([usual]) => whole(usual) === found?.id) ?? [];
        return own === undefined || whole(own) === importer ? null : whole(own);
      },
    },
  };
  /** @type {import("vite").Plugin} */
  const worker = {
    name: "gateway-worker",
    enforce: "pre",
    load: {
      filter: { id: /virtual:worker-program-systems$/ },
      handler: async () =>
        `export default ${JSON.stringify(await bundle("engine/worker/program-systems.ts", false, [swaps]))};`,
    },
  };
  await build({
    root: ROOT,
    logLevel: "warn",
    plugins: [swaps, worker],
    build: { outDir: join(OUT, "page"), assetsDir: "gateway", copyPublicDir: false },
  });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) await buildGateway();
