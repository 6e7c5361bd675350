/** Builds targets with their dependencies, unless the cache has them. */
import { join } from "node:path";
import { UserError } from "../../bin/errors.mjs";
import { digest, readText, ROOT } from "../lib/files.ts";
import { log, stopwatch } from "../lib/log.ts";
import { start } from "../lib/process.ts";
import { V8_FLAGS } from "../lib/v8-flags.ts";
import { cached, hasResults } from "./cache.ts";
import { hashSources } from "./sources.ts";
import { type Options, type Target, targetsFor } from "./targets.ts";

const CACHE = join(ROOT, ".tmp/build");

export class Builder {
  /** Whether a target's build yields the processor to other programs. */
  isLowPriority: (name: string) => boolean = () => false;
  readonly targets: Readonly<Record<string, Target>>;
  readonly #results = new Map<string, Promise<string>>();
  readonly #options: Options;
  readonly #report: (line: string) => void;

  /** @param report receives the progress */
  constructor(options: Options = {}, report: (line: string) => void = log) {
    this.#options = options;
    this.#report = report;
    this.targets = targetsFor(options);
  }

  /** The targets that make up the site. A later one may replace a file of an earlier one. */
  siteTargets({ downloads }: { downloads: boolean }) {
    const served = Object.entries(this.targets).filter(
      ([, target]) => target.serves && (downloads || !target.downloads),
    );
    return ["app", ...served.map(([name]) => name)];
  }

  /** @returns the target's folder. After a failure, the next call tries again. */
  build(name: string): Promise<string> {
    const result = this.#results.get(name) ?? this.#build(name);
    this.#results.set(name, result);
    result.catch(() => this.#results.delete(name));
    return result;
  }

  async files(name: string) {
    return join(await this.build(name), "files");
  }

  static wasEverBuilt(name: string) {
    return hasResults(join(CACHE, name));
  }

  async #build(name: string) {
    const target = this.targets[name];
    if (target === undefined) throw new Error(`There is no build target ${name}.`);
    const { title, sources, settings, needs = [] } = target;
    const folders = await Promise.all(needs.map((need) => this.build(need)));
    const inputs = folders.map((folder) => readText(folder, "digest"));
    const keyOf = () => digest(JSON.stringify([hashSources(sources), settings, inputs]));
    return await cached(join(CACHE, name), keyOf, async (out) => {
      this.#report(`Building ${title} …`);
      const elapsed = stopwatch();
      const job = JSON.stringify({ name, out, folders, options: this.#options, lowPriority: this.isLowPriority(name) });
      const env = { NODE_ENV: "production" };
      const args = [...V8_FLAGS, "scripts/build/job.ts", job];
      const { code, output } = await start(process.execPath, args, { env, output: "keep" }).exit;
      if (code !== 0) throw new UserError(`Could not build ${title}.\n${output.trim()}`);
      if (output !== "") this.#report(output.trim());
      this.#report(`Built ${title} in ${elapsed()}`);
    });
  }
}
