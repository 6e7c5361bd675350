/**
 * The player's module loader, and the only script that runs at once. A block is in the page or in a file of `player/`,
 * and is unpacked on demand, so ten posters in an article do not parse ten engines. The Content-Security-Policy lists
 * each block's hash.
 */
import { blockPath, loadedPlayerFile, loadPlayerFile } from "../../shared/player/files.ts";
import { type ChunkTable, MAIN, type Packed } from "../../shared/player/manifest.ts";
import { inlineBlock, unpackText } from "../../shared/player/packed.ts";

/** `scripts/vite/player.mjs` compiles chunks against this interface. */
interface Runtime {
  /** @returns null if this copy of the player omits the chunk */
  optional(path: string): object | null;
  load?(path: string): Promise<void>;
  workerProgram?(path: string): Promise<string>;
}
type Definition = (require: (path: string) => object, module: object, exports: object, runtime: Runtime) => void;
type Definitions = Record<string, Definition>;

const { version, chunks }: ChunkTable = JSON.parse(document.getElementById("chunks")?.textContent ?? "");
const definitions: Definitions = {};
const unpacked = new Set<string>();
const requests = new Map<string, Promise<unknown>>();

/** Workers get this function as text, so it must not use anything outside itself. */
function run(defined: Definitions, entry: string, extras: Omit<Runtime, "optional">): void {
  const modules = new Map<string, { exports: object }>();
  const runtime: Runtime = { ...extras, optional: (path) => (path in defined ? require(path) : null) };
  function require(path: string): object {
    const module = modules.get(path) ?? { exports: {} };
    if (modules.has(path)) return module.exports;
    modules.set(path, module);
    (defined[path] as Definition)(require, module, module.exports, runtime);
    return module.exports;
  }
  require(entry);
}

const pathOf = (name: string): string => `./${name}.js`;

/** A chunk and all that it imports, directly or not. */
function closureOf(path: string): ChunkTable["chunks"] {
  const first = chunks.find(([name]) => pathOf(name) === path);
  if (first === undefined)
    throw new Error(`This copy of Lockstep was exported without ${path}. Export it again with this story.`);
  const found = new Set([first]);
  for (const [, , ...imports] of found) for (const index of imports) found.add(chunks[index] ?? first);
  return [...found];
}

async function load(path: string): Promise<void> {
  const missing = [...new Set(closureOf(path).map(([, block]) => block))].filter((block) => !unpacked.has(block));
  await Promise.all(missing.filter((block) => blockNamed(block) === undefined).map(request));
  for (const block of missing) define(block);
}

/** A failed request is forgotten, so that the next use tries again. */
function request(name: string): Promise<unknown> {
  const pending = requests.get(name) ?? loadPlayerFile(blockPath(name, version)).finally(() => requests.delete(name));
  requests.set(name, pending);
  return pending;
}

function blockNamed(name: string): Packed | undefined {
  return inlineBlock(`./${name}`) ?? (loadedPlayerFile(blockPath(name, version)) as Packed | undefined);
}

function define(name: string): void {
  if (unpacked.has(name)) return;
  const block = blockNamed(name);
  if (block === undefined) throw new Error(`${blockPath(name, version)} could not be loaded.`);
  const script: HTMLScriptElement & { chunks?: Definitions } = document.createElement("script");
  script.text = unpackText(block);
  document.head.append(script);
  script.remove();
  if (script.chunks === undefined) throw new Error(`The browser did not run the block ${name}.`);
  Object.assign(definitions, script.chunks);
  unpacked.add(name);
  document.getElementById(`./${name}`)?.remove();
}

/** A worker runs the same chunks as the page, so the engine is stored only once. */
async function workerProgram(path: string): Promise<string> {
  await load(path);
  const entries = closureOf(path).map(([name]) => `"${pathOf(name)}":${String(definitions[pathOf(name)])}`);
  return `(${String(run)})({${entries.join()}},"${path}",{})`;
}

try {
  define(MAIN);
  run(definitions, pathOf(MAIN), { load, workerProgram });
} catch (error) {
  // The translations are in the block that failed.
  document.getElementById("root")?.replaceChildren(`Lockstep could not start. Lockstep 无法启动。${String(error)}`);
  throw error;
}
