/** Assembles a page of the player. The build, the site's pages and `lockstep export` all use this function. */
import { escapeXml } from "../draw/svg.ts";
import { blockPath } from "./files.ts";
import { blocksOf, type ChunkTable, isGuest, MAIN, type Manifest, noticesOf, type Packed } from "./manifest.ts";
import { fixedPolicy, policyWithOrigin } from "./policy.ts";

export interface PageOptions {
  /** The chunks that the page can load. */
  readonly chunks: readonly string[];
  /** The blocks of a self-contained page, by name. Without them, the page loads its blocks from `player/`. */
  readonly inline?: ReadonlyMap<string, Packed>;
  readonly title?: string;
  readonly lang?: string;
  /** A data attribute of the root element: the page is `talk.html`, or a copy that has no site around it. */
  readonly flag?: "talk" | "copy";
  /** The content for readers without JavaScript, and the hash of the style sheet in it. */
  readonly noscript?: { readonly markup: string; readonly hash: string };
}

export const KIT_NOTICES = "player/LICENSES.txt";

const NEEDS_SCRIPTS = { markup: "<noscript>This story needs JavaScript.</noscript>", hash: "" };

export function playerPage(manifest: Manifest, options: PageOptions): string {
  const { chunks, inline, title = "Lockstep", lang = "en", flag, noscript = NEEDS_SCRIPTS } = options;
  const { loader, version } = manifest;
  const blocks = blocksOf(manifest, chunks);
  const hashes = [loader.hash, ...blocks.map((name) => manifest.blocks[name]?.hash)];
  const loadsScripts = !blocks.every((name) => inline?.has(name));
  const policy = filledIn(manifest.policy, {
    scriptSources: [
      ...(loadsScripts ? ["'self'"] : []),
      ...(chunks.some((name) => isGuest(manifest.chunks[name]?.part)) ? ["'wasm-unsafe-eval'"] : []),
      ...hashes,
    ].join(" "),
    styleSources: noscript.hash,
  });
  const page = filledIn(manifest.template, {
    root: `lang="${escapeXml(lang)}"${flag === undefined ? "" : ` data-${flag}`}`,
    title: escapeXml(title),
    policy: loadsScripts ? policyWithOrigin(policy) : fixedPolicy(policy),
    style: manifest.style,
    body: [
      noscript.markup,
      `<script type="application/json" id="chunks">${JSON.stringify(tableOf(manifest, chunks))}</script>`,
      // The main block delays the load event, at which a host page sends its handshake.
      ...(inline === undefined ? [`<script src="${blockPath(MAIN, version)}"></script>`] : [...inline].map(elementOf)),
      `<script>${loader.code}</script>`,
    ].join("\n"),
  });
  const reference = `The licences are in ${flag === "copy" ? KIT_NOTICES : "LICENSES.txt"}.\n`;
  return page + htmlComment(inline === undefined ? reference : noticesOf(manifest, [...inline.keys()]));
}

function filledIn(template: string, values: Readonly<Record<string, string>>): string {
  return template.replace(/{{(\w+)}}/g, (_, name: string) => values[name] ?? "");
}

function htmlComment(text: string): string {
  return `<!--\n${text.replaceAll(/--(?=!?>)/g, "-- ")}-->\n`;
}

function tableOf({ version, chunks }: Manifest, names: readonly string[]): ChunkTable {
  const importsOf = (name: string): number[] =>
    [...(chunks[name]?.imports ?? []), ...(chunks[name]?.optional ?? [])]
      .map((other) => names.indexOf(other))
      .filter((index) => index >= 0);
  return { version, chunks: names.map((name) => [name, chunks[name]?.block ?? name, ...importsOf(name)]) };
}

function elementOf([name, { bytes, base64 }]: readonly [string, Packed]): string {
  return `<script type="text/plain" id="./${name}" data-bytes="${bytes}">${base64}</script>`;
}
