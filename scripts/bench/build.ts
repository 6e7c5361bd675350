/** A source tree under measurement: the working tree, or a checkout of an earlier commit. Parts are built on first use. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";

export type Log = (line: string) => void;

export const WORKING_TREE = fileURLToPath(new URL("../../", import.meta.url));

/** Today's folder, and those of earlier commits. */
const BENCH_FOLDERS = ["scripts/bench", "engine/harness/bench", "engine/cli/bench"];
/** The baseline does not build the gateway's page on demand. */
const OLD_GATEWAY_BUILD = ".ci/gateway.mjs";

export class Build {
  readonly root: string;
  /** The commit's full hash, or null for the working tree. */
  readonly commit: string | null;
  readonly #log: Log;
  readonly #steps = new Map<string, Promise<void>>();

  constructor(root: string, commit: string | null, log: Log) {
    this.root = root;
    this.commit = commit;
    this.#log = log;
  }

  get label(): string {
    return this.commit?.slice(0, 7) ?? "Lockstep";
  }

  /** Null if the tree has no benchmarks. */
  get benchFolder(): string | null {
    return BENCH_FOLDERS.map((folder) => join(this.root, folder)).find((folder) => existsSync(folder)) ?? null;
  }

  /** Reads the sources, because earlier commits have no command that lists their benchmarks. */
  hasBenchmark(name: string): boolean {
    const folder = this.benchFolder;
    if (folder === null) return false;
    const sources = readdirSync(folder).filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"));
    return sources.some((file) => readFileSync(join(folder, file), "utf8").includes(`"${name}"`));
  }

  /** Imports one of the tree's own modules, by its path in the working tree. */
  async import<Module>(path: string): Promise<Module> {
    const earlierPath = path.replace("engine/run/", "engine/scenario/");
    const file = join(this.root, existsSync(join(this.root, path)) ? path : earlierPath);
    return (await import(pathToFileURL(file).href)) as Module;
  }

  /**
   * Bundles a program of the benchmark folder for production, because the development loader wraps functions and that
   * overhead would be measured.
   *
   * @returns the bundle's path
   */
  async program(name: "engine-program" | "scaling-program"): Promise<string> {
    const path = join(this.root, ".tmp/bench", `${name}.cjs`);
    await this.#once(name, async () => {
      const { build } = await import("vite");
      const input = join(this.benchFolder ?? "", `${name}.ts`);
      // The engine's program also runs in a worker, which has no `require`.
      const output = { format: name === "engine-program" ? "iife" : "cjs", codeSplitting: false } as const;
      const built = await build({
        configFile: false,
        root: this.root,
        logLevel: "warn",
        build: {
          write: false,
          target: "es2022",
          rolldownOptions: { input, output, external: /^node:/ },
          modulePreload: false,
        },
      });
      if (!("output" in built)) throw new Error(`${input} was not bundled`);
      writeFileSync(path, built.output[0].code);
    });
    return path;
  }

  /** @returns the folder of the built site */
  async site(): Promise<string> {
    // An exceeded size budget is a result of the benchmark, not a reason to stop it.
    await this.#once("site", () => this.runScript("build", "--any-size"));
    return join(this.root, "dist");
  }

  /** @returns the path of the `lockstep` command, which a checkout builds on its first use */
  async command(): Promise<string> {
    const path = join(this.root, "bin/lockstep.mjs");
    await this.#once("command", () => this.#node(path, "etcd", "--help"));
    return path;
  }

  /** @returns the path of the `lockstep` command, after building what `--gateway` serves */
  async commandWithPage(): Promise<string> {
    await this.site();
    if (existsSync(join(this.root, OLD_GATEWAY_BUILD)))
      await this.#once("gateway-page", () => this.#node(OLD_GATEWAY_BUILD));
    return await this.command();
  }

  /** Runs an npm script of the tree. Each is one or more `node` commands, joined by `&&`. */
  async runScript(name: string, ...args: readonly string[]): Promise<void> {
    const { scripts } = JSON.parse(readFileSync(join(this.root, "package.json"), "utf8")) as {
      readonly scripts: Readonly<Record<string, string>>;
    };
    for (const command of scripts[name]?.split(" && ") ?? []) await this.#node(...command.split(" ").slice(1), ...args);
  }

  async #node(...args: readonly string[]): Promise<void> {
    // The scripts would take npm's variables, which describe the working tree, for their own.
    const env = { ...process.env, npm_config_local_prefix: this.root, npm_lifecycle_event: undefined };
    await promisify(execFile)(process.execPath, args, { cwd: this.root, env, maxBuffer: 64_000_000 });
  }

  /** Runs a step once per process. A commit cannot change, so its steps are also remembered on disk. */
  #once(name: string, step: () => Promise<void>): Promise<void> {
    const folder = join(this.root, ".tmp/bench");
    const marker = join(folder, `${name}.done`);
    const run = async (): Promise<void> => {
      if (this.commit !== null && existsSync(marker)) return;
      this.#log(`  building the ${name} of ${this.label} …`);
      mkdirSync(folder, { recursive: true });
      await step();
      if (this.commit !== null) writeFileSync(marker, "");
    };
    const done = this.#steps.get(name) ?? run();
    this.#steps.set(name, done);
    return done;
  }
}
