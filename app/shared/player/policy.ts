/** The markup that gives a page of the player its Content-Security-Policy. */

/** For a page that contains all of its scripts. */
export function fixedPolicy(policy: string): string {
  return `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
}

/**
 * For a page that loads scripts from its own server. A sandboxed frame has an opaque origin, and there WebKit matches
 * no URL with `'self'`. A kit cannot know where it will be hosted, so the page's first script names that origin beside
 * each `'self'`. The policy is in force before the parser reads on.
 */
export function policyWithOrigin(policy: string): string {
  return `<script>{
const origin = /^https?:/.test(location.href) ? new URL(location.href).origin : "";
const meta = document.createElement("meta");
meta.httpEquiv = "Content-Security-Policy";
meta.content = ${JSON.stringify(policy)}.replaceAll("'self'", "'self' " + origin);
document.head.append(meta);
}</script>`;
}
