/** The pages' Content-Security-Policy. Workers are blobs and inherit it. There is no connect-src: nothing is fetched or sent. */
import { createHash } from "node:crypto";

const BASE = "default-src 'none'; base-uri 'none'; form-action 'none'; img-src 'self' data:; worker-src blob:";
const POLICY_TAG = /<meta http-equiv="Content-Security-Policy"[^>]*>/;

/**
 * The page can run a user's program, whose runtime is WebAssembly. No page allows `eval`.
 * The development server needs inline scripts, so only builds get the policy.
 *
 * @returns {import("vite").Plugin}
 */
export function sitePolicy() {
  const policy = policyOf("script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; frame-src 'self'");
  return {
    name: "content-security-policy",
    apply: "build",
    transformIndexHtml: (html) => afterCharset(html, `<meta http-equiv="Content-Security-Policy" content="${policy}">`),
  };
}

/** @param {string} directives added to those of every page */
export function policyOf(directives) {
  return `${BASE}; ${directives}`;
}

/**
 * @param {string} html
 * @param {string} markup
 */
export function afterCharset(html, markup) {
  return insertAfter(html, /<meta charset[^>]*>/, markup);
}

/**
 * @param {string} html
 * @param {string} markup
 */
export function afterPolicy(html, markup) {
  return insertAfter(html, POLICY_TAG, markup);
}

/**
 * Adds a script before all others, and allows it in the policy.
 *
 * @param {string} html
 * @param {string} script
 * @param {string} attributes
 */
export function withInlineScript(html, script, attributes = "") {
  return afterPolicy(allowing(html, script), `<script${attributes}>${script}</script>`);
}

/**
 * The same, for a script that stands before the first occurrence of `place`.
 *
 * @param {string} html
 * @param {string} script
 * @param {string} place
 */
export function withScriptBefore(html, script, place) {
  if (!html.includes(place)) throw new Error(`The page has no ${place}.`);
  return allowing(html, script).replace(place, () => `<script>${script}</script>${place}`);
}

/** @type {(html: string, script: string) => string} */
function allowing(html, script) {
  if (script.includes("</script")) throw new Error("An inline script cannot contain a closing script tag.");
  return insertAfter(html, /script-src /, `${sourceHash(script)} `);
}

/** @param {string} content */
export function sourceHash(content) {
  // HTML reads CR LF as LF before anything is hashed.
  return `'sha256-${createHash("sha256").update(content.replaceAll("\r\n", "\n")).digest("base64")}'`;
}

/**
 * @param {string} html
 * @param {RegExp} place
 * @param {string} text
 */
function insertAfter(html, place, text) {
  if (!place.test(html)) throw new Error(`The page has no ${place.source}.`);
  return html.replace(place, (found) => found + text);
}
