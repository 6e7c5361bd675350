import { guestBundles } from "../build/guest-cache.mjs";
import { bundle } from "./bundle.mjs";
import { virtualModule } from "./virtual-module.mjs";

const PREFIX = "\0virtual:guest-";

/** @type {Map<string, readonly string[]>} The modules inside each virtual module, for the licence notices. */
const bundled = new Map();

/** @param {string} id */
export const withBundledModules = (id) => [id, ...(bundled.get(id) ?? [])];

/** @param {string} id */
export const guestPartOf = (id) => (id.startsWith(PREFIX) ? `guest-${id.slice(PREFIX.length)}` : undefined);

/**
 * `virtual:guest-core` and `virtual:guest-library-NAME` hold the runtime for users' programs, as text. The page's policy
 * has no `connect-src`, so the WebAssembly file is inlined too.
 *
 * @returns {import("vite").Plugin}
 */
export function guestRuntime() {
  /** @type {ReturnType<typeof guestBundles> | undefined} */
  let loading;
  return virtualModule("guest", async (id) => {
    const bundles = await (loading ??= guestBundles());
    const library = bundles.libraries[id.slice(`${PREFIX}library-`.length)];
    if (library !== undefined) {
      bundled.set(id, library.moduleIds);
      return `export default ${JSON.stringify(library.text)};`;
    }
    const host = await bundle("engine/worker/guest-host.ts", "browser");
    const { moduleIds, ...core } = bundles.core;
    bundled.set(id, [...host.moduleIds, ...moduleIds]);
    return `export const host = ${JSON.stringify(host.code)}; export const core = ${JSON.stringify(core)};`;
  });
}
