/** Runs other programs. cross-spawn finds and quotes Windows' .cmd files; everything else starts without a shell. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { spawn } from "cross-spawn";
import { ROOT } from "./files.ts";
import { V8_FLAGS } from "./v8-flags.ts";

export interface Exit {
  /** 1 if the program could not start or was killed. */
  readonly code: number;
  /** Stdout and stderr, unless they were only shown. */
  readonly output: string;
}

interface Options {
  /** Default: the repository. */
  readonly cwd?: string;
  /** Added to this process's environment. */
  readonly env?: NodeJS.ProcessEnv;
  /** Default: show. */
  readonly output?: "show" | "keep" | "both";
}

export function start(
  program: string,
  args: readonly string[],
  { cwd = ROOT, env = {}, output = "show" }: Options = {},
) {
  const stdio = output === "show" ? "inherit" : "pipe";
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env }, stdio });
  let kept = "";
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding("utf8").on("data", (text) => {
      kept += text;
      if (output === "both") process.stdout.write(text);
    });
  const exit = new Promise<Exit>((resolve) => {
    child.on("error", (error) => resolve({ code: 1, output: `${kept}${error.message}\n` }));
    child.on("close", (code) => resolve({ code: code ?? 1, output: kept }));
  });
  return { child, exit };
}

export function run(...command: Parameters<typeof start>) {
  const { child, exit } = start(...command);
  child.stdin?.end();
  return exit;
}

/**
 * Runs a package's executable with the current Node.
 *
 * @param path below node_modules
 */
export function runPackage(path: string, args: readonly string[], options?: Options) {
  return run(process.execPath, [...V8_FLAGS, join(ROOT, "node_modules", path), ...args], options);
}

/** Runs a program of ours with the current Node. */
export function runSource(file: string, args: readonly string[], options?: Options & { v8Flags?: readonly string[] }) {
  return run(process.execPath, [...(options?.v8Flags ?? V8_FLAGS), file, ...args], options);
}

export const TOOLS = {
  biome: "@biomejs/biome/bin/biome",
  knip: "knip/bin/knip.js",
  oxlint: "oxlint/bin/oxlint",
  playwright: "@playwright/test/cli.js",
  tsc: "typescript/bin/tsc",
  vitest: "vitest/vitest.mjs",
};

/** Where a program is on the PATH. */
export function which(name: string): string | null {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  const names = process.platform === "win32" ? [`${name}.exe`, `${name}.cmd`] : [name];
  return folders.flatMap((folder) => names.map((file) => join(folder, file))).find((path) => existsSync(path)) ?? null;
}
