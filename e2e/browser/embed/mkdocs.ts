/** Builds and serves a site with the real MkDocs Material. */
import { join } from "node:path";
import { write } from "../../../scripts/lib/files.ts";
import { serveFolder } from "./host.ts";
import { installPythonTool, succeed } from "./tools.ts";

/** The palette toggle is Material's documented one. Web fonts are off, because the tests allow no outside requests. */
const configFor = (url: string, instant: boolean): string => `site_name: Runbook
site_url: ${url}
theme:
  name: material
  font: false
  features: [${instant ? "navigation.instant" : ""}]
  palette:
    - { scheme: default, toggle: { icon: material/brightness-7, name: Switch to dark mode } }
    - { scheme: slate, toggle: { icon: material/brightness-4, name: Switch to light mode } }
`;

/**
 * Skips the current test if MkDocs cannot be installed.
 *
 * @param project a folder that contains `docs/`. This adds `mkdocs.yml` and `site/`.
 * @param prefix the path below which the site is served, such as `repo/`
 * @param beforeBuild runs once `mkdocs.yml` exists
 * @returns the URL of the built site, with a trailing slash
 */
export async function serveMkDocs(
  project: string,
  { instant = false, prefix = "", beforeBuild = (): void => undefined } = {},
): Promise<string> {
  const python = await installPythonTool("MkDocs", "requirements.txt");
  // Instant navigation works only at the URL that the site was built for, so the server starts first.
  const url = (await serveFolder(join(project, "site"))) + prefix;
  write(join(project, "mkdocs.yml"), configFor(url, instant));
  beforeBuild();
  await succeed(project, python, "-m", "mkdocs", "build", "--strict", "--site-dir", `site/${prefix}`);
  return url;
}
