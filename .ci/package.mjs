/**
 * Builds what the npm package holds: today's page, those of older engines, and the gateway.
 *
 * `npm pack` runs it as `prepack`. For a git URL npm runs only `prepare`, and that it also runs after every `npm ci` in a
 * clone: there, where this folder is npm's own project, nothing is built.
 */
import { spawnSync } from "node:child_process";
import { realpathSync } from "node:fs";
import { env, execPath, stderr } from "node:process";
import { ROOT } from "./programs.mjs";

const inClone = realpathSync(env["npm_config_local_prefix"] ?? ROOT) === realpathSync(ROOT);

if (env["npm_lifecycle_event"] === "prepack" || !inClone)
  process.exitCode = run(".ci/build.mjs", "--releases", "--any-size") || run(".ci/gateway.mjs");

/** @param {string[]} args */
function run(...args) {
  const { status } = spawnSync(execPath, args, {
    cwd: ROOT,
    // What the user asked of their npm is not meant for the one that installs our tools.
    env: { ...env, npm_config_global: "false", npm_config_dry_run: "false" },
    stdio: ["ignore", stderr, stderr], // scripts read the tarball's name from what `npm pack` prints
  });
  return status ?? 1;
}
