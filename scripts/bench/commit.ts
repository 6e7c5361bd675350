/** Checks out an earlier commit into the user's cache, with its own packages. The repository is only read. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { UsageError } from "../../engine/node/usage.ts";
import { removeSync } from "../../e2e/conformance/remove.ts";
import { Build, type Log } from "./build.ts";

/** The explicit flags override NODE_ENV=production and the settings of the npm that started the benchmark. */
const NPM_CI = "npm ci --include=dev --include=optional --ignore-scripts --no-audit --no-fund --loglevel=error";

/** @returns the full hash */
export function resolveCommit(name: string, repository: string): string {
  const args = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${name}^{commit}`];
  const { status, stdout, error } = spawnSync("git", args, { cwd: repository, encoding: "utf8" });
  if (error !== undefined) throw new UsageError("--against needs git, which is not installed.");
  if (status === 0) return stdout.trim();
  throw new UsageError(
    `--against ${name}: git finds no such commit here. Check the name; in a shallow clone, run git fetch --unshallow.`,
  );
}

export async function checkOut(name: string, repository: string, log: Log): Promise<Build> {
  const commit = resolveCommit(name, repository);
  const root = join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "lockstep", `commit-${commit}`);
  const build = new Build(root, commit, log);
  const marker = join(root, ".installed");
  if (existsSync(marker)) return build;

  log(`checking out ${build.label} into ${root}, once …`);
  removeSync(root);
  try {
    mkdirSync(root, { recursive: true });
    // A separate index leaves the user's work tree alone.
    const git = {
      cwd: repository,
      env: { ...process.env, GIT_INDEX_FILE: join(root, ".index") },
      encoding: "utf8",
    } as const;
    check(spawnSync("git", ["read-tree", commit], git));
    check(spawnSync("git", ["checkout-index", "--all", `--prefix=${root.replaceAll("\\", "/")}/`], git));
    if (build.benchFolder === null) throw new Error("it has no benchmarks. Choose a later commit.");
    // npm rejects allow-scripts in the environment, and Windows needs a shell for npm.cmd.
    const env = { ...process.env, npm_config_allow_scripts: undefined };
    check(spawnSync(NPM_CI, { cwd: root, env, shell: true, encoding: "utf8" }));
    await build.runScript("prepare");
  } catch (error) {
    removeSync(root);
    throw new UsageError(`--against ${name} cannot be used: ${error instanceof Error ? error.message : String(error)}`);
  }
  writeFileSync(marker, "");
  return build;
}

function check({ status, stderr }: { readonly status: number | null; readonly stderr: string }): void {
  if (status !== 0) throw new Error(stderr.trim());
}
