/** Finds the words that start this copy of Lockstep from the user's shell, for the commands that it prints. */
import { existsSync, realpathSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { type ShellLine, shellLine, shellLines } from "./shell.ts";

export interface Invocation {
  /** The path of `bin/lockstep.mjs`, or of a link to it. */
  readonly script: string;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

export function launcherOf({ script, cwd, env }: Invocation): string[] {
  const real = realPath(script) ?? script;
  const isThisCopy = (path: string): boolean => realPath(path) === real;
  const folders = foldersUpFrom(cwd);
  const project = folders.find((folder) => existsSync(join(folder, "package.json")));
  const installed = folders.map((folder) => join(folder, "node_modules/lockstep")).find(existsSync);
  // npx comes first because, like an npm script, it also puts the project's test runner on the PATH.
  if ([project, installed].some((root) => root !== undefined && isThisCopy(join(root, "bin/lockstep.mjs"))))
    return ["npx", "--no-install", "lockstep"];
  // npm adds these folders to the PATH only while it runs.
  const path = (env["PATH"] ?? "").split(delimiter).filter((folder) => !/node_modules[\\/]\.bin[\\/]?$/.test(folder));
  const find = (name: string): string | undefined => path.map((folder) => join(folder, name)).find(existsSync);
  if (isThisCopy(find("lockstep") ?? "")) return ["lockstep"];
  return [(find("node") ?? find("node.exe")) === undefined ? process.execPath : "node", real];
}

export function lockstepLines(...args: readonly string[]): readonly [ShellLine, ...ShellLine[]] {
  return shellLines([...launcher(), ...args]);
}

/** The start of an example in a help text. */
export function lockstepLine(...args: readonly string[]): string {
  return shellLine([...launcher(), ...args]);
}

function launcher(): string[] {
  return launcherOf({ script: process.argv[1] ?? "", cwd: process.cwd(), env: process.env });
}

export function foldersUpFrom(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...foldersUpFrom(dirname(folder))];
}

function realPath(path: string): string | null {
  return existsSync(path) ? realpathSync.native(path) : null;
}
