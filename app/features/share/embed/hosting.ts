/** Where an embed's files will live, and the command that writes them there. */
import { type SnippetKind, standalonePage } from "./snippets.ts";

export const DEFAULT_FOLDER = "/lockstep/";
const STORAGE_KEY = "lockstep.embed-folder";
/** The folder that each tool copies unchanged to the root of its site. */
const STATIC_FOLDERS: Partial<Record<SnippetKind, string>> = {
  MkDocs: "docs/",
  VitePress: "public/",
  Docusaurus: "static/",
  React: "public/",
};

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

const quoted = (word: string): string => (/^[\w./][\w./-]*$/.test(word) ? word : `"${word.replace(/^-/, "./-")}"`);

/** @param source a story's id, a link, or the name of a story file */
export function exportCommand(kind: SnippetKind, source: string, folder: string): string {
  const path = folder.replace(/^https?:\/\/[^/]+/, "").replace(/^(?:\.{0,2}\/)+/, "");
  const target = `${STATIC_FOLDERS[kind] ?? ""}${path}` || "./";
  const page = kind === "iframe" && source.endsWith(".json") ? standalonePage(source) : "";
  return `lockstep export ${quoted(source)} ${quoted(target + page)}`;
}
