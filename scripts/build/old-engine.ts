/** Builds an older engine's site from its commit, with that commit's own packages and build script. */
import { cp, mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "vite";
import { UserError } from "../../bin/errors.mjs";
import { readText, remove, write } from "../lib/files.ts";
import { installPackages } from "../lib/install.ts";
import { causeIn } from "../lib/log.ts";
import { run } from "../lib/process.ts";
import { recordPackages } from "./notices.ts";
import { COMMITS } from "./released-engines.ts";
import type { Job } from "./targets.ts";

/**
 * Engine 7 mistakes a busy machine for one without workers, and its commit cannot be changed, so the temporary checkout
 * gets longer wall-clock timeouts. No run depends on them.
 */
const TIMEOUTS: Readonly<Record<number, readonly (readonly [file: string, constant: string, seconds: number])[]>> = {
  7: [
    ["app/player/connect.ts", "START_LIMIT_S", 120],
    ["app/player/world-player.ts", "CALL_LIMIT_S", 120],
    ["engine/worker/worker-host.ts", "UP_WITHIN", 3_600],
    ["engine/worker/worker-host.ts", "ANSWER_WITHIN", 60],
  ],
};

/** Engine 7 is within 200 bytes of its size budget, which another Node's zlib can exceed, and it has no flag for that. */
const BUILD_7 = ["--eval", 'import("./.ci/build.mjs").then(({ build }) => build({ strict: false }))'];

export async function buildOldEngine({ files }: Job, engine: number) {
  const checkout = await mkdtemp(join(tmpdir(), `lockstep-v${engine}-`));
  try {
    // A separate index leaves the user's work tree alone.
    const env = { GIT_INDEX_FILE: join(checkout, ".index") };
    await mustRun("git", ["read-tree", COMMITS[engine] ?? ""], { env });
    await mustRun("git", ["checkout-index", "--all", `--prefix=${checkout.replaceAll("\\", "/")}/`], { env });
    raiseTimeouts(engine, checkout);
    installPackages(checkout);
    await mustRun(process.execPath, engine === 7 ? BUILD_7 : ["scripts/run.mjs", "build", "--any-size"], {
      cwd: checkout,
    });
    await cp(join(checkout, "dist"), files, { recursive: true });
    await findPackages(checkout);
  } finally {
    await remove(checkout);
  }
}

async function mustRun(...[program, args, options]: Parameters<typeof run>): Promise<void> {
  const { code, output } = await run(program, args, { ...options, output: "keep" });
  if (code !== 0) throw new UserError(`${program} ${args.join(" ")} failed: ${causeIn(output)}`);
}

function raiseTimeouts(engine: number, checkout: string) {
  for (const [file, constant, seconds] of TIMEOUTS[engine] ?? []) {
    const source = readText(checkout, file);
    const value = new RegExp(`(?<=const ${constant} = )\\d+`);
    if (!value.test(source)) throw new Error(`${file} of engine ${engine} has no ${constant}.`);
    write(join(checkout, file), source.replace(value, String(seconds)));
  }
}

/** The old build writes no notices, so its page and worker are bundled once more to list their packages. */
async function findPackages(root: string) {
  const input = ["app/main.tsx", "engine/worker/program-systems.ts"].map((entry) => join(root, entry));
  await build({
    configFile: false,
    root,
    logLevel: "error",
    plugins: [recordPackages()],
    build: { write: false, minify: false, rolldownOptions: { input, external: /^virtual:|\.css$/ } },
  });
}
