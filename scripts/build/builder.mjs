/** Builds targets with their dependencies, unless the cache has them. */
import { join } from "node:path";
import { UserError } from "../../bin/errors.mjs";
import { digest, readText, ROOT } from "../lib/files.mjs";
import { log, stopwatch } from "../lib/log.mjs";
import { start } from "../lib/process.mjs";
import { V8_FLAGS } from "../lib/v8-flags.mjs";
import { cached, hasResults } from "./cache.mjs";
import { hashSources } from "./sources.mjs";
import { targetsFor } from "./targets.mjs";

const CACHE = join(ROOT, ".tmp/build");

export class Builder {
  /** @type {(name: string) => boolean} whether a target's build yields the processor to other programs */
  isLowPriority = () => false;
  /** @type {Map<string, Promise<string>>} */
  #results = new Map();
  #options;
  #report;

  /**
   * @param {import("./targets.mjs").Options} options
   * @param {(line: string) => void} report receives the progress
   */
  constructor(options = {}, report = log) {
    this.#options = options;
    this.#report = report;
    this.targets = targetsFor(options);
  }

  /**
   * The targets that make up the site. A later one may replace a file of an earlier one.
   *
   * @param {{ downloads: boolean }} which
   */
  siteTargets({ downloads }) {
    const served = Object.entries(this.targets).filter(
      ([, target]) => target.serves && (downloads || !target.downloads),
    );
    return ["app", ...served.map(([name]) => name)];
  }

  /**
   * @param {string} name
   * @returns {Promise<string>} the target's folder. After a failure, the next call tries again.
   */
  build(name) {
    const result = this.#results.get(name) ?? this.#build(name);
    this.#results.set(name, result);
    result.catch(() => this.#results.delete(name));
    return result;
  }

  /** @param {string} name */
  async files(name) {
    return join(await this.build(name), "files");
  }

  /** @param {string} name */
  static wasEverBuilt(name) {
    return hasResults(join(CACHE, name));
  }

  /** @param {string} name */
  async #build(name) {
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
      const args = [...V8_FLAGS, "scripts/build/job.mjs", job];
      const { code, output } = await start(process.execPath, args, { env, output: "keep" }).exit;
      if (code !== 0) throw new UserError(`Could not build ${title}.\n${output.trim()}`);
      if (output !== "") this.#report(output.trim());
      this.#report(`Built ${title} in ${elapsed()}`);
    });
  }
}
