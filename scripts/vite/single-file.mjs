/** Packs a build's chunks into `embed.html` and `talk.html`. `app/pages/embed/unpack.ts` unpacks them in the browser. */
import { deflateRawSync } from "node:zlib";
import { noticesComment } from "../build/notices.mjs";
import { readText, ROOT } from "../lib/files.mjs";
import { bundleScript } from "./bundle.mjs";
import { afterPolicy, sourceHash, withPolicy } from "./policy.mjs";

/** @type {import("vite").Rolldown.OutputOptions} */
export const SINGLE_OUTPUT = {
  format: "cjs",
  dynamicImportInCjs: false,
  exports: "named",
  entryFileNames: "main.js",
  chunkFileNames: "[name].js",
};

/**
 * @param {readonly string[]} storyIds
 * @returns {import("vite").Plugin}
 */
export function singleFile(storyIds) {
  return {
    name: "single-file",
    enforce: "post",
    generateBundle: {
      order: "post",
      async handler(_options, built) {
        const files = Object.values(built);
        const style = files.map((file) => (file.type === "asset" ? String(file.source) : "")).join("");
        const chunks = files.flatMap((file) => (file.type === "chunk" ? packed(file.fileName, file.code) : []));
        const loader = await bundleScript("app/pages/embed/unpack.ts");
        const plain = withoutScripts(storyIds);
        const policy = [
          `script-src ${sourceHash(loader)} ${chunks.map(({ hash }) => hash).join(" ")}`,
          `style-src ${sourceHash(style)} ${sourceHash(plain.style)}`,
        ].join("; ");
        const body = `${plain.markup}${chunks.map(({ block }) => block).join("\n")}<script>${loader}</script>`;
        const shell = afterPolicy(withPolicy(readText(ROOT, "index.html"), policy), `<style>${style}</style>`);
        const page = shell.replace(/<script.*<\/script>/, () => body) + noticesComment();
        for (const name of Object.keys(built)) delete built[name];
        this.emitFile({ type: "asset", fileName: "embed.html", source: page });
        this.emitFile({ type: "asset", fileName: "talk.html", source: page.replace("<html", "<html data-talk") });
      },
    },
  };
}

/**
 * @param {string} name
 * @param {string} code
 */
function packed(name, code) {
  const script = `document.currentScript.run=(function(require,module,exports){"use strict";${code}\n})`;
  const letters = deflateRawSync(script, { level: 9 }).toString("base64");
  const block = `<script type="text/plain" id="./${name}" data-bytes="${Buffer.byteLength(script)}">${letters}</script>`;
  return { block, hash: sourceHash(script) };
}

/**
 * `#story=ID` is also the id of that story's poster, which is fetched only when it is the target.
 *
 * @param {readonly string[]} ids
 */
function withoutScripts(ids) {
  const posters = (/** @type {string} */ theme) =>
    ids.map((id) => `[id="story=${id}"]{background-image:url(story/${id}/poster.en.${theme}.svg)}`).join("");
  const style =
    "#root,noscript [id],noscript :target~a:not([id]){display:none}" +
    "noscript :is(:target,a:not([id])){display:grid;place-content:end center;position:fixed;inset:0;padding:1em;font-size:1rem;" +
    `background-repeat:no-repeat;background-size:contain;background-position:top}${posters("light")}` +
    `@media(prefers-color-scheme:dark){${posters("dark")}}`;
  const links = ids.map((id) => `<a id="story=${id}" href="story/${id}/">Read it at Lockstep</a>`).join("");
  const any = '<a href="stories/">This plays with JavaScript. Without it, read the stories at Lockstep.</a>';
  return { style, markup: `<noscript><style>${style}</style>${links}${any}</noscript>` };
}
