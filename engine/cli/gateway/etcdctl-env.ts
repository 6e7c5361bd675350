/** etcdctl refuses to run if it has both `--endpoints` and `ETCDCTL_ENDPOINTS`. The flag wins here. */
import { accessSync, constants, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join, resolve } from "node:path";

export interface CommandEnv {
  readonly env: NodeJS.ProcessEnv;
  remove(): void;
}

/** Covers etcdctl as the command, and scripts that find it on the PATH, by putting a wrapper in front of it there. */
export function withoutEndpointConflict(command: readonly string[], env: NodeJS.ProcessEnv): CommandEnv {
  const at = command.findIndex((arg) => /^etcdctl(?:\.exe)?$/i.test(basename(arg)));
  if (at >= 0 && command.slice(at).some((arg) => /^--endpoints(?:=|$)/.test(arg))) {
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
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
