/**
 * Finds a real etcd. Newer releases are not packaged, so they are built once from their Go modules and kept in the
 * user's cache.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { removeSync } from "../remove.ts";
import { NEWEST } from "../../../engine/systems/etcd/core/releases.ts";
import { UsageError } from "../../../engine/node/usage.ts";

/** The executables of one release. 3.4 has no `etcdutl`. */
export interface InstalledEtcd {
  readonly version: string;
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl: string;
}

/** The Go module of each executable. The server is built last, so if it exists the others do too. */
const MODULES = { etcdctl: "etcdctl", etcdutl: "etcdutl", etcd: "server" };
const EXE = process.platform === "win32" ? ".exe" : "";

/**
 * Uses the etcd that `ETCD` names or that is on the PATH, or else the newest release that Lockstep simulates. If there
 * is none, reports the reason and returns null.
 *
 * @param release requires exactly this release
 */
export function findEtcd(release?: string, report: (reason: string) => void = printSkipped): InstalledEtcd | null {
  if (release !== undefined && !/^3\.\d+\.\d+(?:-[\w.]+)?$/u.test(release))
    throw new UsageError(`--release takes a release of etcd, such as ${NEWEST}`);
  const named = process.env["ETCD"];
  const installed = installedAt(named ?? "etcd");
  if (installed === null && named !== undefined)
    throw new UsageError(`ETCD is set to ${named}, which is not an etcd executable. Correct or unset it.`);
  if (installed !== null && installed.version === (release ?? installed.version)) return installed;

  const wanted = release ?? NEWEST;
  const folder = join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "lockstep", `etcd-${wanted}`);
  const server = join(folder, `etcd${EXE}`);
  const problem = existsSync(server) ? null : build(wanted, folder);
  const kept = problem === null ? installedAt(server) : null;
  if (kept === null) report(`etcd ${wanted} is not installed, and ${problem ?? `${server} does not run`}`);
  return kept;
}

function printSkipped(reason: string): void {
  process.stdout.write(`skipped: ${reason}\n`);
}

function installedAt(etcd: string): InstalledEtcd | null {
  const { stdout } = spawnSync(etcd, ["--version"], { encoding: "utf8" });
  const version = /^etcd Version: (\S+)/u.exec(stdout ?? "")?.[1];
  const beside = (name: string): string => join(dirname(etcd), name + EXE);
  return version === undefined ? null : { version, etcd, etcdctl: beside("etcdctl"), etcdutl: beside("etcdutl") };
}

/** @returns the error, or null on success */
function build(release: string, folder: string): string | null {
  if (spawnSync("go", ["version"]).status !== 0) return "building it needs Go";
  process.stderr.write(`building etcd ${release} into ${folder}, once; this takes a few minutes\n`);
  mkdirSync(folder, { recursive: true });
  const cwd = mkdtempSync(join(folder, "module-"));
  const programs = Object.entries(MODULES).map(([name, of]) => [name + EXE, `go.etcd.io/etcd/${of}/v3`] as const);
  const steps = [
    ["mod", "init", "build"],
    ["get", ...programs.map(([, module]) => `${module}@v${release}`)],
    ...programs.map(([name, module]) => ["build", "-o", name, module]),
  ];
  try {
    for (const args of steps) {
      const { status, stderr } = spawnSync("go", args, {
        cwd,
        encoding: "utf8",
        env: { ...process.env, CGO_ENABLED: "0" },
      });
      if (status !== 0) return `Go could not build it: ${stderr.trim().split("\n").at(-1)}`;
    }
    for (const [name] of programs) renameSync(join(cwd, name), join(folder, name));
    return null;
  } finally {
    removeSync(cwd);
  }
}
