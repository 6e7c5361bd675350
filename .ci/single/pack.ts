/** From the chunks of `--mode single` to `embed.html` and `talk.html`. `app/embed/unpack.ts` is the other half. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Plugin } from "vite";
import { bundle } from "../bundled.mjs";
import { ROOT } from "../programs.mjs";
import { sourceHash } from "../releases.mjs";
import { outcomes } from "./cases.ts";

export const SINGLE_OUTPUT = {
  format: "cjs",
  dynamicImportInCjs: false,
  exports: "named",
  entryFileNames: "main.js",
  chunkFileNames: "[name].js",
} as const;

/** @param always what every page's policy says */
export function pack(always: readonly string[]): Plugin {
  return {
    name: "single-file",
    enforce: "post",
    generateBundle: {
      order: "post",
      async handler(_options, built) {
        const files = Object.values(built);
        const style = files.map((file) => (file.type === "asset" ? String(file.source) : "")).join("");
        const chunks = files.flatMap((file) => (file.type === "chunk" ? packed(file.fileName, file.code) : []));
        const loader = await bundle("app/embed/unpack.ts", false);
        const plain = withoutScripts((await outcomes()).map(({ id }) => id));
        const policy = [
          ...always,
          `script-src ${sourceHash(loader)} ${chunks.map(({ hash }) => hash).join(" ")}`,
          `style-src ${sourceHash(style)} ${sourceHash(plain.style)}`,
        ].join("; ");
        const head = `<meta http-equiv="Content-Security-Policy" content="${policy}"><style>${style}</style>`;
        const body = `${plain.markup}${chunks.map(({ block }) => block).join("\n")}<script>${loader}</script>`;
        const page = readFileSync(join(ROOT, "index.html"), "utf8")
          .replace(/<meta charset[^>]*>/, (charset) => charset + head)
          .replace(/<script.*<\/script>/, () => body);
        for (const name of Object.keys(built)) delete built[name];
        this.emitFile({ type: "asset", fileName: "embed.html", source: page });
        this.emitFile({ type: "asset", fileName: "talk.html", source: page.replace("<html", "<html data-talk") });
      },
    },
  };
}

function packed(name: string, code: string) {
  const script = `document.currentScript.run=(function(require,module,exports){"use strict";${code}\n})`;
  const letters = deflateRawSync(script, { level: 9 }).toString("base64");
  const block = `<script type="text/plain" id="./${name}" data-bytes="${Buffer.byteLength(script)}">${letters}</script>`;
  return { block, hash: sourceHash(script) };
}

/** `#story=ID` is also the id of that story's poster, which is fetched only when it is the target. */
function withoutScripts(ids: readonly string[]) {
  const posters = (theme: string): string =>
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
