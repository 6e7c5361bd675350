/**
 * Packs the player's chunks into blocks, and writes `player.html` with `player/`, and the self-contained `embed.html`
 * and `talk.html`. `app/shared/player/manifest.ts` describes the format, and `app/pages/embed/unpack.ts` loads it.
 */
import { deflateRawSync } from "node:zlib";
import { deflateAsync } from "@gfx/zopfli";
import type { Plugin, Rolldown } from "vite";
import { blockPath, MANIFEST_PATH, playerFileOf } from "../../app/shared/player/files.ts";
import {
  blocksOf,
  type Chunk,
  chunksFor,
  isGuest,
  type Manifest,
  type Packed,
} from "../../app/shared/player/manifest.ts";
import { playerPage } from "../../app/shared/player/page.ts";
import { noticesByPackage } from "../build/notices.ts";
import { inlineIcon } from "../build/icon.ts";
import { digest, readText, ROOT } from "../lib/files.ts";
import { bundle } from "./bundle.ts";
import { guestPartOf, withBundledModules } from "./guest.ts";
import { afterCharset, policyOf, sourceHash } from "./policy.ts";
import { LAYER_VIEWS } from "./story-data.ts";
import { sourceId, systemOfModule, WORKER_ENTRY } from "./systems.ts";

type OutputChunk = Rolldown.OutputChunk;

/** The ids of the stories that have a poster. */
type Posters = Record<"lessons" | "cases", readonly string[]>;

export const PLAYER_OUTPUT: Rolldown.OutputOptions = {
  format: "cjs",
  dynamicImportInCjs: false,
  exports: "named",
  entryFileNames: "[name].js",
  chunkFileNames: "[name].js",
  // GitHub Pages and MkDocs drop files whose names begin with an underscore or a dot.
  sanitizeFileName: (name) => name.replace(/[^\w./-]/g, "-").replace(/^[-_.]+/, ""),
};

/** A built-in story loads these as it starts, so they are in the main block. */
const STARTUP = ["app/pages/embed/main.ts", "app/pages/embed/host.ts"].map(sourceId);

const STACK = sourceId(LAYER_VIEWS.etcd);
const TERMINALS = sourceId(LAYER_VIEWS.terminals);
const LANES = sourceId(LAYER_VIEWS.lanes);
const FIGURE = sourceId(LAYER_VIEWS.figure);
const ON_ETCD = [TERMINALS, sourceId(LAYER_VIEWS.tour), LANES];
const OTHER_PICTURES = [LAYER_VIEWS.redis, LAYER_VIEWS.zookeeper, LAYER_VIEWS.register].map(sourceId);
const OTHER_LIVE_PICTURES = [
  "app/pages/embed/live/live-stage.tsx",
  "app/pages/embed/live/picture-subject.tsx",
  "app/views/live/stack/redis/live-redis.tsx",
  "app/views/live/stack/zookeeper/live-zookeeper.tsx",
  "app/views/live/stack/register/live-register.tsx",
].map(sourceId);

/** These are loaded on demand, but show a poster or a slide without an engine. */
const WITHOUT_ENGINE = [
  "app/pages/embed/live/content.tsx",
  "app/pages/talk/start.tsx",
  LAYER_VIEWS.terminals,
  LAYER_VIEWS.tour,
  LAYER_VIEWS.members,
  LAYER_VIEWS.lanes,
  LAYER_VIEWS.figure,
  LAYER_VIEWS.drawing,
  LAYER_VIEWS.redis,
  LAYER_VIEWS.zookeeper,
  LAYER_VIEWS.register,
].map(sourceId);

/** The dynamically imported modules that begin a part. */
const PARTS: ReadonlyMap<string, Chunk["part"]> = new Map([
  [sourceId("app/pages/embed/live/content.tsx"), "live"],
  [sourceId("app/views/slider/index.ts"), "control"],
  [sourceId("app/pages/embed/challenge.tsx"), "challenge"],
  [sourceId("app/views/story/code/story-code.tsx"), "system:guest-core"],
  [sourceId("app/views/case-story.ts"), "cases"],
  [sourceId("app/playback/live/stories.ts"), "cases"],
]);

/** Every block costs `player.html` a hash, so the lazy chunks with fewer characters than this share one. */
const SMALL_BELOW = 2_000;

const DYNAMIC_IMPORT = /Promise\.resolve\(\)(\.then\(\(\)=>[\w$.(]*require\((["'`]\.\/[^"'`]+["'`])\))/g;
const RUNTIME_CALL = /lockstepRuntime\.(optional|workerProgram)\(["'`]\.\/([^"'`]+)\.js["'`][,)]/g;

export function playerPages(posters: Posters): Plugin {
  return {
    name: "player-pages",
    enforce: "post",
    generateBundle: {
      order: "post",
      async handler(_options, built) {
        const outputs = Object.values(built);
        const sheets = new Map(
          outputs.flatMap((file) => (file.type === "asset" ? [[file.fileName, String(file.source)]] : [])),
        );
        const chunks = outputs.filter((file) => file.type === "chunk");
        const { manifest, packed } = await pack(chunks, sheets);
        for (const name of Object.keys(built)) delete built[name];
        for (const [fileName, source] of await filesOf(manifest, packed, posters))
          this.emitFile({ type: "asset", fileName, source });
      },
    },
  };
}

async function filesOf(
  manifest: Manifest,
  packed: ReadonlyMap<string, Packed>,
  { lessons, cases }: Posters,
): Promise<[path: string, content: string][]> {
  const options = { chunks: chunksFor(manifest, () => true), noscript: withoutScripts([...lessons, ...cases]) };
  const builtIn = blocksOf(
    manifest,
    chunksFor(manifest, (part) => !isGuest(part)),
  );
  const inline = new Map([...packed].filter(([name]) => builtIn.includes(name)));
  const ofTalk = chunksFor(manifest, (part) => part !== "live" && part !== "challenge");
  const talkBlocks = new Map([...inline].filter(([name]) => blocksOf(manifest, ofTalk).includes(name)));
  const script = (path: string, value: unknown): [string, string] => [path, playerFileOf(path, value)];
  return [
    ["embed.html", playerPage(manifest, { ...options, inline })],
    ["talk.html", playerPage(manifest, { ...options, chunks: ofTalk, inline: talkBlocks, flag: "talk" })],
    // Every hosted embed loads this page, so it leaves out the hundreds of cases.
    ["player.html", playerPage(manifest, { ...options, noscript: withoutScripts(lessons) })],
    script(MANIFEST_PATH, manifest),
    ...[...packed].map(([name, block]) => script(blockPath(name, manifest.version), block)),
  ];
}

/** @param sheets the CSS files, by name */
async function pack(outputs: readonly OutputChunk[], sheets: ReadonlyMap<string, string>) {
  const blockOf = groupChunks(outputs);
  const first = new Set(closureOf(outputs, ...STARTUP).flatMap(sheetsOf));
  const cssOf = (names: readonly string[]) => names.map((name) => sheets.get(name)).join("");
  const style = cssOf([...first]);
  const define = (output: OutputChunk) =>
    definitionOf(output, cssOf(sheetsOf(output).filter((name) => !first.has(name))));
  const loader = await bundle("app/pages/embed/unpack.ts", "browser");
  const { notices, indexesOf } = noticesByPackage();
  const blocks = [...new Set(outputs.map(blockOf))].map((name) => {
    const members = outputs.filter((output) => blockOf(output) === name);
    const modules = [...members, ...(name === "main" ? [loader] : [])].flatMap(({ moduleIds }) => moduleIds);
    const script = `document.currentScript.chunks={${members.map(define).join()}}`;
    return { name, script, hash: sourceHash(script), packages: indexesOf(modules.flatMap(withBundledModules)) };
  });
  const manifest: Manifest = {
    version: digest(blocks.map(({ hash }) => hash).join()).slice(0, 8),
    template: pageTemplate(),
    policy: policyOf(`script-src {{scriptSources}}; style-src ${sourceHash(style)} {{styleSources}}`),
    style,
    loader: { code: loader.code, hash: sourceHash(loader.code) },
    chunks: Object.fromEntries(outputs.map((output) => [nameOf(output.fileName), chunkOf(output, blockOf(output))])),
    blocks: Object.fromEntries(blocks.map(({ name, hash, packages }) => [name, { hash, packages }])),
    notices,
  };
  return { manifest, packed: new Map(await Promise.all(blocks.map(compress))) };
}

/** Zopfli's output is 4% smaller than zlib's but takes seconds, so only the blocks of the largest embeds get it. */
async function compress({ name, script }: { name: string; script: string }): Promise<[string, Packed]> {
  const plain = Buffer.from(script);
  const isInLargest =
    /^main$|^shared-(core|etcd-kubernetes)$|stack|terminals/.test(name) || script.includes("./story-terminals.js");
  const packed = isInLargest ? await deflateAsync(plain, { numiterations: 4 }) : deflateRawSync(plain, { level: 9 });
  return [name, { bytes: plain.length, base64: Buffer.from(packed).toString("base64") }];
}

/**
 * Chunks that are always loaded together share a block, which saves requests and compresses better. The engine's chunks
 * are grouped by their users, so that no block mixes two systems, and a poster loads none of the engine. So are the
 * chunks of the picture and of the drawing, so that a page without one of them loads only what it shares with it.
 *
 * @returns the name of a chunk's block
 */
function groupChunks(outputs: readonly OutputChunk[]): (output: OutputChunk) => string {
  const closure = (...roots: readonly string[]) => new Set(closureOf(outputs, ...roots));
  const startup = closure(...STARTUP);
  const stack = closure(STACK);
  const drawing = closure(sourceId(LAYER_VIEWS.drawing));
  const terminals = closure(TERMINALS);
  const ring = closure(sourceId(LAYER_VIEWS.register));
  const lanes = closure(LANES);
  const figure = closure(FIGURE);
  const pages = closure(STACK, ...WITHOUT_ENGINE.filter((id) => id !== FIGURE));
  const worker = closure(WORKER_ENTRY);
  const otherPictures = closure(...OTHER_PICTURES, ...OTHER_LIVE_PICTURES);
  const withoutPicture = closure(
    ...[...WITHOUT_ENGINE, ...PARTS.keys()].filter((id) => !ON_ETCD.includes(id) && !OTHER_PICTURES.includes(id)),
  );
  const modules = outputs.flatMap(modulesOf);
  const beforePlaying = closure(...WITHOUT_ENGINE, ...modules.filter((id) => partOf([id]) !== undefined));
  const systems = [...new Set(modules.flatMap((id) => systemOfModule(id) ?? []))].sort();
  const closures = systems.map((system) => closure(...modules.filter((id) => systemOfModule(id) === system)));
  return (output) => {
    // The little that a drawing shares with the worker must not make it load a block of the engine.
    if (startup.has(output) || (drawing.has(output) && worker.has(output))) return "main";
    const users = systems.filter((_, i) => closures[i]?.has(output));
    if (!worker.has(output) && users.length === 0) {
      if (drawing.has(output))
        return stack.has(output) ? "drawing-stack" : terminals.has(output) ? "drawing-terminals" : "drawing";
      if (stack.has(output))
        return withoutPicture.has(output) ? "stack-parts" : otherPictures.has(output) ? "stack-shared" : "stack-etcd";
      if (terminals.has(output) && !withoutPicture.has(output) && !ring.has(output))
        return lanes.has(output) ? "stack-etcd" : "stack-terminals";
      const isSmall =
        output.code.length < SMALL_BELOW &&
        !beforePlaying.has(output) &&
        !/redis|zookeeper/.test(output.moduleIds.join());
      return isSmall ? "small" : nameOf(output.fileName);
    }
    const group = worker.has(output) ? "core" : users.join("-");
    return `${pages.has(output) ? "shared" : figure.has(output) ? "figure" : "engine"}-${group}`;
  };
}

/** The chunks with these modules, and all that they import. Each comes after its imports, as it does when they run. */
function closureOf(outputs: readonly OutputChunk[], ...roots: readonly string[]) {
  const seen = new Set();
  const visit = (output: OutputChunk): OutputChunk[] => {
    if (seen.has(output)) return [];
    seen.add(output);
    const imports = output.imports.flatMap((name) => outputs.find(({ fileName }) => fileName === name) ?? []);
    return [...imports.flatMap(visit), output];
  };
  return roots.flatMap((id) => outputs.filter((output) => modulesOf(output).includes(id))).flatMap(visit);
}

const sheetsOf = ({ viteMetadata }: OutputChunk) => [...(viteMetadata?.importedCss ?? [])];

const modulesOf = ({ facadeModuleId, moduleIds }: OutputChunk) => [facadeModuleId ?? "", ...moduleIds];

const nameOf = (fileName: string) => fileName.slice(0, -".js".length);

/**
 * The bundler turns a dynamic import into a deferred `require`, which must wait until the chunk has been loaded.
 *
 * @param css is added last, so that it follows the rules of the chunk's imports
 */
function definitionOf({ fileName, code }: OutputChunk, css: string) {
  const loading = code.replace(DYNAMIC_IMPORT, "lockstepRuntime.load($2)$1");
  const missed = /Promise\.resolve\(\)\.then\([^;]{0,40}require\(.{0,40}/.exec(loading);
  if (missed !== null) throw new Error(`${fileName} has a dynamic import of an unknown form: ${missed[0]}`);
  const styling = css === "" ? "" : `;lockstepRuntime.addStyle(${JSON.stringify(css)})`;
  return `"./${fileName}":function(require,module,exports,lockstepRuntime){"use strict";${loading}\n${styling}}`;
}

function chunkOf(output: OutputChunk, block: string): Chunk {
  const { code, imports, dynamicImports } = output;
  const named = (method: string) =>
    [...code.matchAll(RUNTIME_CALL)].flatMap(([, called, name = ""]) => (called === method ? [name] : []));
  const part = partOf(modulesOf(output));
  return {
    block,
    imports: imports.map(nameOf),
    optional: [...new Set(named("optional"))],
    lazy: [...dynamicImports.map(nameOf), ...named("workerProgram")],
    ...(part !== undefined && { part }),
  };
}

/** @param ids a chunk's modules */
function partOf(ids: readonly string[]): Chunk["part"] {
  for (const id of ids) {
    const [system, story] = [
      systemOfModule(id) ?? guestPartOf(id),
      /virtual:stories\/(?!topics$|sliders$)(.+)/.exec(id)?.[1],
    ];
    if (system !== undefined) return `system:${system}`;
    if (story !== undefined) return `story:${story}`;
    if (PARTS.has(id)) return PARTS.get(id);
  }
  return undefined;
}

function pageTemplate() {
  return afterCharset(readText(ROOT, "index.html"), "{{policy}}<style>{{style}}</style>")
    .replace(/<html[^>]*>/, "<html {{root}}>")
    .replace(/<link rel="icon"[^>]*>/, inlineIcon)
    .replaceAll(/\s*<(?:link rel="apple-touch-icon"|meta property="og:image")[^>]*>/g, "")
    .replace(/<title>.*<\/title>/, "<title>{{title}}</title>")
    .replace(/<script.*<\/script>/, "{{body}}");
}

/** `#story=ID` is also the id of that story's poster, which is fetched only when it is the target. */
function withoutScripts(ids: readonly string[]) {
  const posters = (theme: string) =>
    ids.map((id) => `[id="story=${id}"]{background-image:url(story/${id}/poster.en.${theme}.svg)}`).join("");
  const style =
    "#root,noscript [id],noscript :target~a:not([id]){display:none}" +
    "noscript :is(:target,a:not([id])){display:grid;place-content:end center;position:fixed;inset:0;padding:1em;font-size:1rem;" +
    `background-repeat:no-repeat;background-size:contain;background-position:top}${posters("light")}` +
    `@media(prefers-color-scheme:dark){${posters("dark")}}`;
  const links = ids.map((id) => `<a id="story=${id}" href="story/${id}/">Read it at Lockstep</a>`).join("");
  const any = '<a href="stories/">This plays with JavaScript. Without it, read the stories at Lockstep.</a>';
  return { hash: sourceHash(style), markup: `<noscript><style>${style}</style>${links}${any}</noscript>` };
}
