/** System packages are installed only by a process that is already root, as in a container. */
import { causeIn, log } from "./log.mjs";
import { run, which } from "./process.mjs";

/**
 * @param {string[]} packages
 * @returns {Promise<boolean>} whether they were installed
 */
export async function aptInstall(...packages) {
  if (process.getuid?.() !== 0 || which("apt-get") === null) return false;
  log(`Installing ${packages.join(", ")} with apt …`);
  const apt = (/** @type {string[]} */ ...args) =>
    run("apt-get", args, { env: { DEBIAN_FRONTEND: "noninteractive" }, output: "keep" });
  await apt("update");
  const { code, output } = await apt("install", "-y", "--no-install-recommends", ...packages);
  if (code !== 0) log(`apt failed: ${causeIn(output)}`);
  return code === 0;
}

/**
 * Finds an optional program. Only CI installs it.
 *
 * @param {string} program
 * @param {string[]} debianPackages
 */
export async function optionalProgram(program, ...debianPackages) {
  if (which(program) === null && process.env["CI"]) await aptInstall(...debianPackages);
  return which(program);
}
