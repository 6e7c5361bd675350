/** etcdctl refuses to run if it has both `--endpoints` and `ETCDCTL_ENDPOINTS`. The flag wins here. */
import { accessSync, constants, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";

export interface CommandEnv {
  readonly env: NodeJS.ProcessEnv;
  remove(): Promise<void> | void;
}

/** Covers calls that the command line shows. For scripts, it puts a wrapper in front of etcdctl on the PATH. */
export function withoutEndpointConflict(command: readonly string[], env: NodeJS.ProcessEnv): CommandEnv {
  if (alwaysPassesEndpoints(command)) {
    const { ETCDCTL_ENDPOINTS: _conflicting, ...others } = env;
    return { env: others, remove: () => undefined };
  }
  const { PATH = "" } = env;
  const real = PATH.split(delimiter)
    .map((folder) => resolve(folder, "etcdctl"))
    .find(isExecutable);
  if (real === undefined || process.platform === "win32") return { env, remove: () => undefined };
  const folder = mkdtempSync(join(tmpdir(), "lockstep-path-"));
  const script = `#!/bin/sh
for arg; do case $arg in --endpoints | --endpoints=*) unset ETCDCTL_ENDPOINTS ;; --) break ;; esac; done
exec '${real.replaceAll("'", String.raw`'\''`)}' "$@"
`;
  writeFileSync(join(folder, "etcdctl"), script, { mode: 0o700 });
  return {
    env: { ...env, PATH: folder + delimiter + PATH },
    remove: () => rm(folder, { recursive: true, force: true }),
  };
}

/** A call without the flag would fall back to port 2379, where a real etcd may listen, so every call must have it. */
export function alwaysPassesEndpoints(command: readonly string[]): boolean {
  const text = command.join(" ");
  const calls = text.match(/\betcdctl(?:\.exe)?["'}]*(?=\s|$)/gi)?.length ?? 0;
  const flags = text.match(/\s--endpoints[=\s]/g)?.length ?? 0;
  return calls > 0 && flags >= calls && !text.includes("ETCDCTL_ENDPOINTS");
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
