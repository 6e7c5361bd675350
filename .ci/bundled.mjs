/** Parts of the project that the build runs. Running every story takes a while, so results are kept under the hash of their program. */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT, run } from "./programs.mjs";

const KEPT = join(ROOT, ".tmp/bundled");

/**
 * Runs a program that writes JSON to the file that it is given, unless the same program did so before.
 *
 * @param {string} entry
 * @param {readonly string[]} args words that can stand in a file's name
 */
export async function resultOf(entry, ...args) {
  const program = await nodeProgram(entry);
  const [file, unfinished] = [[program, ...args, "json"].join("."), `${program}.${process.hrtime.bigint()}`];
  if (!existsSync(file)) {
    const { code, output } = await run(process.execPath, [program, unfinished, ...args], { output: "keep" });
    if (code !== 0) throw new Error(`${entry} failed:\n${output}`);
    renameSync(unfinished, file);
  }
  return JSON.parse(readFileSync(file, "utf8"));
}

/**
 * What `make` gives, or gave last time if `inputs` are the same. One result is kept under each name.
 *
 * @template Result
 * @param {string} name
 * @param {unknown} inputs
 * @param {() => Result} make
 * @returns {Result}
 */
export function lastResult(name, inputs, make) {
  const [file, unfinished] = [join(KEPT, name), join(KEPT, `${name}.${process.hrtime.bigint()}`)];
  const key = createHash("sha256").update(JSON.stringify(inputs)).digest("hex");
  const last = existsSync(file) ? readFileSync(file, "utf8") : "";
  if (last.startsWith(key)) return JSON.parse(last.slice(key.length));
  const result = make();
  write(unfinished, key + JSON.stringify(result));
  renameSync(unfinished, file);
  return result;
}

/**
 * @param {string} entry
 * @returns {Promise<string>} a file that is named by what it holds
 */
export async function nodeProgram(entry) {
  const code = await bundle(entry, true);
  const file = join(KEPT, `${createHash("sha256").update(code).digest("hex").slice(0, 16)}.mjs`);
  if (!existsSync(file)) write(file, code);
  return file;
}

/**
 * @param {string} entry
 * @param {boolean} forNode
 * @param {import("vite").Plugin[]} plugins
 */
export async function bundle(entry, forNode, plugins = []) {
  const { build } = await import("vite");
  const built = await build({
    configFile: false,
    root: ROOT,
    logLevel: "warn",
    plugins,
    ssr: { noExternal: true, external: ["react", "react-dom"] },
    build: {
      write: false,
      ssr: forNode,
      target: "es2022",
      modulePreload: false,
      rolldownOptions: {
        input: join(ROOT, entry),
        checks: { pluginTimings: false },
        treeshake: { moduleSideEffects: false },
        output: { format: forNode ? "es" : "iife", codeSplitting: false },
      },
    },
  });
  if (!("output" in built)) throw new Error(`${entry} was not built`);
  return built.output[0].code;
}

/**
 * @param {string} file
 * @param {string} text
 */
export function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
