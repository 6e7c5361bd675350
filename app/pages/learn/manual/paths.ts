/** Where the repository's Markdown files are on the site. */

export const INDEX_FILE = "docs/README.md";

/** The site that `npm start` serves. The docs link to it, and the manual turns those links into its own. */
export const LOCAL_SITE = "http://127.0.0.1:4173/";

const ELSEWHERE: Readonly<Record<string, string>> = {
  [INDEX_FILE]: "docs/",
  "ARCHITECTURE.md": "docs/internals/architecture/",
  "CONTRIBUTING.md": "docs/internals/contributing/",
  LICENSE: "LICENSES.txt",
  NOTICE: "LICENSES.txt",
};

/** @returns the path from the site's root, or null if the site does not have the file */
export function sitePathOf(file: string): string | null {
  return ELSEWHERE[file] ?? (file.startsWith("docs/") ? file.replace(/\.md$/, "/") : null);
}

export const rootFrom = (path: string): string => "../".repeat(path.split("/").length - 1);

/** Resolves a relative link of a Markdown file. */
export function targetOf(link: string, from: string): { readonly file: string; readonly hash: string } {
  const { pathname, hash } = new URL(link, `file:///${from}`);
  return { file: pathname.slice(1), hash };
}

/** The anchor that GitHub gives a heading, so that one link works there and on the site. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w\- ]/g, "")
    .replaceAll(" ", "-");
