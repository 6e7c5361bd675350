/** What a built site needs so that publishing is copying its folder. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { sourceHash } from "./releases.mjs";

/**
 * The address of the site's root, with its last slash; null for what is none.
 *
 * @param {string} given
 */
export function siteUrl(given) {
  const url = /^https?:\/\/[^?#@\s]+$/i.test(given) && URL.canParse(given) ? new URL(given) : null;
  return url && url.href.replace(/(?:\/index\.html|\/*)$/, "/");
}

/** Some hosts serve a folder's page at its bare name, from where every relative path leads one level too high. */
const KEEP_SLASH = String.raw`/\/(index)?$|\.html$/.test(location.pathname)||history.replaceState(null,"",location.href.replace(/[?#]|$/,"/$&"))`;

/** The Chinese page of a story says so in its address, where every script and every way on looks for it. */
const IN_CHINESE = `/[?&]lang=/.test(location.search)||history.replaceState(null,"","?lang=zh-CN"+location.search.replace("?","&")+location.hash)`;

/** What mends a page's address, before anything else reads it. */
const FIRST_SCRIPTS = new Map([
  ["index.html", KEEP_SLASH],
  ["zh.html", IN_CHINESE],
]);

/** @param {string} site */
export function fitForHosts(site) {
  // GitHub Pages would else leave out files whose names begin with an underscore.
  writeFileSync(join(site, ".nojekyll"), "");
  for (const name of readdirSync(site, { recursive: true, encoding: "utf8" })) {
    const script = FIRST_SCRIPTS.get(basename(name));
    if (script === undefined) continue;
    const html = readFileSync(join(site, name), "utf8").replace(
      /(<meta http-equiv="Content-Security-Policy"[^>]*script-src [^;"]*)([^>]*>)/,
      (_, scripts, rest) => `${scripts} ${sourceHash(script)}${rest}<script>${script}</script>`,
    );
    writeFileSync(join(site, name), html);
  }
}
