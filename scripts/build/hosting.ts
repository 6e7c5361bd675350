/** Adapts the built site to static hosts, so that publishing only requires copying its folder. */
import { basename } from "node:path";
import { withInlineScript } from "../vite/policy.ts";
import { withFont } from "./font.ts";

/** A page probes for a folder with an image, which needs neither `connect-src` nor CORS headers. */
export const SMALLEST_GIF = Buffer.from("R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==", "base64");

/** Normalises the site's root URL to end with a slash. Null if the URL is invalid. */
export function siteUrl(given: string) {
  const url = /^https?:\/\/[^?#@\s]+$/i.test(given) && URL.canParse(given) ? new URL(given) : null;
  return url && url.href.replace(/(?:\/index\.html|\/*)$/, "/");
}

/** Some hosts serve a folder's page at its bare name, from where every relative path leads one level too high. */
const KEEP_SLASH = String.raw`/\/(index)?$|\.html$/.test(location.pathname)||history.replaceState(null,"",location.href.replace(/[?#]|$/,"/$&"))`;

/** A story's Chinese page adds `lang` to its URL, because scripts and links read the language from there. */
const IN_CHINESE = `/[?&]lang=/.test(location.search)||history.replaceState(null,"","?lang=zh-CN"+location.search.replace("?","&")+location.hash)`;

/** Scripts that correct a page's URL before anything else reads it. */
const FIRST_SCRIPTS = new Map([
  ["index.html", KEEP_SLASH],
  ["zh.html", IN_CHINESE],
]);

/**
 * Adds the scripts that every page of today's site begins with. The 404 page is served at any depth, so it has no font.
 */
export function finishPage(path: string, content: string) {
  return fitForHosts(path, path.endsWith(".html") && basename(path) !== "404.html" ? withFont(path, content) : content);
}

export function fitForHosts(path: string, content: string) {
  const script = FIRST_SCRIPTS.get(basename(path));
  return script === undefined ? content : withInlineScript(content, script);
}
