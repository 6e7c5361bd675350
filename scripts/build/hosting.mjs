/** What a built site needs so that publishing is copying its folder. */
import { basename } from "node:path";
import { withInlineScript } from "../vite/policy.mjs";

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

/**
 * @param {string} path
 * @param {string} content
 */
export function fitForHosts(path, content) {
  const script = FIRST_SCRIPTS.get(basename(path));
  return script === undefined ? content : withInlineScript(content, script);
}
