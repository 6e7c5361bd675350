/** The pages' Content-Security-Policy. Workers are blobs and inherit it. There is no connect-src: nothing is fetched or sent. */
import { createHash } from "node:crypto";
import type { Plugin } from "vite";

const BASE = "default-src 'none'; base-uri 'none'; form-action 'none'; img-src 'self' data:; worker-src blob:";
const POLICY_TAG = /<meta http-equiv="Content-Security-Policy"[^>]*>/;

/**
 * The page can run a user's program, whose runtime is WebAssembly. No page allows `eval`.
 * The development server needs inline scripts, so only builds get the policy.
 */
export function sitePolicy(): Plugin {
  const policy = policyOf("script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; frame-src 'self'");
  return {
    name: "content-security-policy",
    apply: "build",
    transformIndexHtml: (html) => afterCharset(html, `<meta http-equiv="Content-Security-Policy" content="${policy}">`),
  };
}

/** @param directives added to those of every page */
export function policyOf(directives: string) {
  return `${BASE}; ${directives}`;
}

export function afterCharset(html: string, markup: string) {
  return insertAfter(html, /<meta charset[^>]*>/, markup);
}

export function afterPolicy(html: string, markup: string) {
  return insertAfter(html, POLICY_TAG, markup);
}

/** Adds a script before all others, and allows it in the policy. */
export function withInlineScript(html: string, script: string, attributes: string = "") {
  return afterPolicy(allowing(html, script), `<script${attributes}>${script}</script>`);
}

/** The same, for a script that stands before the first occurrence of `place`. */
export function withScriptBefore(html: string, script: string, place: string) {
  if (!html.includes(place)) throw new Error(`The page has no ${place}.`);
  return allowing(html, script).replace(place, () => `<script>${script}</script>${place}`);
}

function allowing(html: string, script: string): string {
  if (script.includes("</script")) throw new Error("An inline script cannot contain a closing script tag.");
  return insertAfter(html, /script-src /, `${sourceHash(script)} `);
}

export function sourceHash(content: string) {
  // HTML reads CR LF as LF before anything is hashed.
  return `'sha256-${createHash("sha256").update(content.replaceAll("\r\n", "\n")).digest("base64")}'`;
}

function insertAfter(html: string, place: RegExp, text: string) {
  if (!place.test(html)) throw new Error(`The page has no ${place.source}.`);
  return html.replace(place, (found) => found + text);
}
