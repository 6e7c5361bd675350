/** System packages are installed only by a process that is already root, as in a container. */
import { causeIn, log } from "./log.ts";
import { run, which } from "./process.ts";

/** @returns whether they were installed */
export async function aptInstall(...packages: string[]): Promise<boolean> {
  if (process.getuid?.() !== 0 || which("apt-get") === null) return false;
  log(`Installing ${packages.join(", ")} with apt …`);
  const apt = (...args: string[]) =>
    run("apt-get", args, { env: { DEBIAN_FRONTEND: "noninteractive" }, output: "keep" });
  await apt("update");
  const { code, output } = await apt("install", "-y", "--no-install-recommends", ...packages);
  if (code !== 0) log(`apt failed: ${causeIn(output)}`);
  return code === 0;
}

/** Finds an optional program. Only CI installs it. */
export async function optionalProgram(program: string, ...debianPackages: string[]) {
  if (which(program) === null && process.env["CI"]) await aptInstall(...debianPackages);
  return which(program);
}
