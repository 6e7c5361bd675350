/** Where an embed's files will live, and the command that writes them there. */
import { sliderStoryId } from "../../../../engine/api/replay.ts";
import { isLocal, siteUrl } from "../../../shared/url/site.ts";
import {
  type EmbedAttributes,
  parametersOf,
  type SnippetKind,
  SPHINX_FOLDER,
  URL_ONLY,
  YOUR_SITE,
} from "./snippets.ts";

const STORAGE_KEY = "lockstep.embed-folder";
/** The folder that each tool copies unchanged to the root of its site. */
export const STATIC_FOLDERS: Partial<Record<SnippetKind, string>> = {
  MkDocs: "docs/",
  Hugo: "static/",
  Sphinx: `${SPHINX_FOLDER}/`,
  "Sphinx (MyST)": `${SPHINX_FOLDER}/`,
  VitePress: "public/",
  Docusaurus: "static/",
  React: "public/",
  Slidev: "public/",
};

/** An embed that loads its files from here needs no kit. */
export const thisSite = (): string => new URL(".", siteUrl("")).href;

/** A folder next to the page works under any prefix, and from disk. A site generator moves pages, so it needs a fixed path. */
export function usualFolder(kind: SnippetKind): string {
  // A wiki cannot hold the files, so they need a public site.
  if (kind === URL_ONLY) return isLocal(thisSite()) ? `${YOUR_SITE}/lockstep/` : thisSite();
  return kind in STATIC_FOLDERS || kind === "Markdown/MDX" ? "/lockstep/" : "lockstep/";
}

/** Adds the final slash. Null unless the text is an http(s) URL or a path that is safe in a URL and in a shell. */
export function parseFolder(typed: string): string | null {
  const text = typed.trim();
  const [, origin, path = ""] = /^(https?:\/\/[^/]+)?((?!\/\/)[\p{L}\p{N}_.~@+%/-]*)$/iu.exec(text) ?? [];
  if (origin === undefined ? path === "" : !/^https?:\/\/(?:[\p{L}\p{N}.-]+|\[[\da-f:]+\])(?::\d+)?$/iu.test(origin))
    return null;
  try {
    return `${origin === undefined ? "" : new URL(origin).origin}${path.replace(/\/*$/, "/")}`;
  } catch {
    return null;
  }
}

export function rememberedFolder(): string | null {
  try {
    return parseFolder(localStorage.getItem(STORAGE_KEY) ?? "");
  } catch {
    return null;
  }
}

export function rememberFolder(folder: string): void {
  try {
    localStorage.setItem(STORAGE_KEY, folder);
  } catch {
    // Without storage, the field keeps its value until the dialog closes.
  }
}

/** Double quotes work in every shell. Only a link can contain a sign that is special inside them, and it can encode it. */
function quoted(word: string): string {
  if (/^[\w./][\w./-]*$/.test(word)) return word;
  return `"${word.replace(/^-/, "./-").replace(/[$!`]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)}"`;
}

/** Sites keep their files in folders with these names. Any other leading folder is more likely a site's prefix. */
const ASSET_FOLDER = /^(?:_?assets|_?static|public|media|files|js|scripts|lib|vendor|embeds?|images|img|lockstep)\/$/;

const pathOf = (folder: string): string => folder.replace(/^https?:\/\/[^/]+/, "");

/**
 * The paths at which the site's own root may be served, such as `/repo/` for a GitHub Pages project site. That prefix
 * is part of the files' URL, but not of their place in the project.
 */
export function siteRootsOf(folder: string): { readonly roots: readonly string[]; readonly likely: string } {
  const parents = pathOf(folder).startsWith("/") ? (pathOf(folder).match(/[^/]+\//g) ?? []).slice(0, -1) : [];
  const rootAt = (depth: number): string => `/${parents.slice(0, depth).join("")}`;
  const depth = parents.findIndex((name) => ASSET_FOLDER.test(name));
  return {
    roots: ["/", ...parents.map((_, i) => rootAt(i + 1))],
    likely: rootAt(depth < 0 ? parents.length : depth),
  };
}

/** The folder that `projectPath` is relative to. Only its author knows which folder an unnamed Markdown site copies. */
export function placeOf(kind: SnippetKind): "project" | "sphinx" | "static" {
  if (kind === "Markdown/MDX" || kind === URL_ONLY) return "static";
  return kind.startsWith("Sphinx") ? "sphinx" : "project";
}

/** Where the kit goes in the author's project. @param root one of `siteRootsOf(folder)` */
export function projectPath(kind: SnippetKind, folder: string, root: string): string {
  const path = pathOf(folder)
    .slice(root.length - 1)
    .replace(/^(?:\.{0,2}\/)+/, "");
  return `${STATIC_FOLDERS[kind] ?? ""}${path}`;
}

/** The id or URL by which `lockstep export` takes this embed. */
export function sourceOf(named: EmbedAttributes, site: string): string {
  if (named.s !== undefined) return `${site}#s=${named.s}`;
  if (named.control !== undefined) return sliderStoryId(named.control);
  if (named.challenge !== undefined) return named.challenge;
  if (named.story !== undefined && named.sandbox === undefined) return named.story;
  return `?${parametersOf(named)}`;
}

/**
 * The command works in a clone and in a project that has the package. Without `--no-install`, npx would fetch somebody
 * else's package.
 *
 * @param source an id, a URL or a file's name
 * @param root one of `siteRootsOf(folder)`
 */
export function exportCommand(
  kind: SnippetKind,
  source: string,
  folder: string,
  root = siteRootsOf(folder).likely,
): string {
  const url = root === "/" ? "" : ` --url ${quoted(folder)}`;
  return `npx --no-install lockstep export ${quoted(source)} ${quoted(projectPath(kind, folder, root) || "./")}${url}`;
}
