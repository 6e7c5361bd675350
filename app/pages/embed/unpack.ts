/**
 * The player's module loader, and the only script that runs at once. A block is in the page or in a file of `player/`,
 * and is unpacked on demand, so ten posters in an article do not parse ten engines. The Content-Security-Policy lists
 * each block's hash.
 */
import type { Answer } from "../../sdk/protocol.ts";
import { addStyle } from "../../shared/player/added-styles.ts";
import { blockPath, loadedPlayerFile, loadPlayerFile } from "../../shared/player/files.ts";
import { type ChunkTable, MAIN, type Packed } from "../../shared/player/manifest.ts";
import { inlineBlock } from "../../shared/player/packed.ts";
import { unpackText } from "../../shared/player/unpack-text.ts";
import { blockFromHost, HANDSHAKE_MS, waitForHost } from "./host-blocks.ts";

/** `scripts/vite/player.ts` compiles chunks against this interface. */
interface Runtime {
  /** @returns null if this copy of the player omits the chunk */
  optional(path: string): object | null;
  load?(path: string): Promise<void>;
  addStyle?(css: string): void;
  unpackText?(block: Packed): string;
  workerProgram?(path: string, systems?: readonly string[]): Promise<string>;
}
type Definition = (require: (path: string) => object, module: object, exports: object, runtime: Runtime) => void;
type Definitions = Record<string, Definition>;

const { version, chunks }: ChunkTable = JSON.parse(document.getElementById("chunks")?.textContent ?? "");
const definitions: Definitions = {};
const unpacked = new Set<string>();
const requests = new Map<string, Promise<unknown>>();
const host = waitForHost();
const fromHost = new Map<string, Packed>();
/** The page has a script tag for the main block. A server that refused that would refuse the others too. */
const isRefused = blockNamed(MAIN) === undefined;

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

/** A chunk and all that it imports, directly or not. With `systems`, the optional chunks of the others are left out. */
function closureOf(path: string, systems?: readonly string[]): ChunkTable["chunks"] {
  const first = chunks.find(([name]) => pathOf(name) === path);
  if (first === undefined)
    throw new Error(`This copy of Lockstep was exported without ${path}. Export it again with this story.`);
  const found = new Set([first]);
  for (const [, , ...imports] of found)
    for (const index of imports) {
      const chunk = chunks[index] ?? first;
      const system = /^system-(\w+)-(?:servers|programs|oracles|closeups)$/.exec(chunk[0])?.[1];
      if (!system || !systems || systems.includes(system)) found.add(chunk);
    }
  return [...found];
}

async function load(path: string, systems?: readonly string[]): Promise<void> {
  const missing = [...new Set(closureOf(path, systems).map(([, block]) => block))].filter(
    (block) => !unpacked.has(block),
  );
  await Promise.all(missing.filter((block) => blockNamed(block) === undefined).map(request));
  for (const block of missing) define(block);
}

/** A failed request is forgotten, so that the next use tries again. */
function request(name: string): Promise<unknown> {
  const pending = requests.get(name) ?? download(name).finally(() => requests.delete(name));
  requests.set(name, pending);
  return pending;
}

async function download(name: string): Promise<void> {
  const path = blockPath(name, version);
  if (!isRefused && (await loadPlayerFile(path).catch(() => null)) !== null) return;
  const block = await blockFromHost(host, path);
  if (block !== null) fromHost.set(name, block);
}

function blockNamed(name: string): Packed | undefined {
  return (
    inlineBlock(`./${name}`) ?? fromHost.get(name) ?? (loadedPlayerFile(blockPath(name, version)) as Packed | undefined)
  );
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
async function workerProgram(path: string, systems?: readonly string[]): Promise<string> {
  await load(path, systems);
  const entries = closureOf(path, systems).map(([name]) => `"${pathOf(name)}":${String(definitions[pathOf(name)])}`);
  return `(${String(run)})({${entries.join()}},"${path}",{})`;
}

function addChunkStyle(css: string): void {
  const style = document.head.querySelector("style");
  if (style !== null) addStyle(style, css);
}

// The translations are in the main block, so this script has its own.
function showFailure(message: string): void {
  document.getElementById("root")?.replaceChildren(message);
}

function start(): void {
  try {
    define(MAIN);
    run(definitions, pathOf(MAIN), { load, addStyle: addChunkStyle, unpackText, workerProgram });
  } catch (error) {
    showFailure(`Lockstep could not start. Lockstep 无法启动。${String(error)}`);
    throw error;
  }
}

function whyRefused(): string {
  const path = blockPath(MAIN, version);
  return /^zh/i.test(/[#&?]lang=([^&]*)/.exec(location.href)?.[1] ?? navigator.language)
    ? `Lockstep 无法加载 ${path}。请检查该文件是否存在，以及 script-src 是否写明了它的源。沙箱化的 iframe 不会发送登录 Cookie：如果站点需要登录，请让 player/ 免登录访问，或在同源且允许 connect-src 'self' 的页面中使用 <lockstep-story>。`
    : `Lockstep could not load ${path}. Check that the file exists, and that script-src names its origin. A sandboxed frame sends no login cookie, so if the site needs a login, exempt player/ from it, or use <lockstep-story> in a page of the same origin that allows connect-src 'self'.`;
}

async function startThroughHost(): Promise<void> {
  const message = whyRefused();
  const timer = setTimeout(showFailure, HANDSHAKE_MS, message);
  const { port, blocks } = await host;
  clearTimeout(timer);
  if (blocks !== undefined) port.postMessage({ type: "loading" });
  await download(MAIN);
  if (!fromHost.has(MAIN)) {
    showFailure(message);
    return port.postMessage({
      type: "refused",
      id: null,
      rule: "failed",
      figures: { why: message },
      message,
    } satisfies Answer);
  }
  start();
  // The player was not running yet when the handshake arrived.
  port.postMessage({ type: "hello-again" });
}

if (isRefused) void startThroughHost();
else start();
