/** Guesses the path at which a site serves a kit's folder, for the snippet that the export prints. */
import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative, resolve, sep } from "node:path";
import { foldersUpFrom } from "../../../engine/node/launcher.ts";
import { STATIC_FOLDERS } from "../../features/share/embed/hosting.ts";

export function likelyUrl(folder: string): string {
  const configOf = (root: string) => ["mkdocs.yml", "mkdocs.yaml"].map((name) => join(root, name)).find(existsSync);
  const project = foldersUpFrom(resolve(folder)).find(configOf) ?? ".";
  const [top = "", ...rest] = relative(project, folder).split(sep);
  const path = Object.values(STATIC_FOLDERS).includes(`${top}/`) || top === "" ? rest : [basename(resolve(folder))];
  const config = configOf(project);
  return `${config === undefined ? "" : prefixIn(config)}/${path.map(encodeURIComponent).join("/")}`;
}

/** MkDocs does not rewrite absolute paths, so they need the path of `site_url`, as on a GitHub Pages project site. */
function prefixIn(config: string): string {
  const [, path = ""] =
    /^\uFEFF?site_url:[ \t]*["']?https?:\/\/[^/\s"']+([^\s"']*)/m.exec(readFileSync(config, "utf8")) ?? [];
  return path.replace(/\/$/, "");
}
