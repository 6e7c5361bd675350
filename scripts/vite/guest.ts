import type { Plugin } from "vite";
import { guestBundles } from "../build/guest-cache.ts";
import { bundle } from "./bundle.ts";
import { virtualModule } from "./virtual-module.ts";

const PREFIX = "\0virtual:guest-";

/** The modules inside each virtual module, for the licence notices. */
const bundled = new Map<string, readonly string[]>();

export const withBundledModules = (id: string) => [id, ...(bundled.get(id) ?? [])];

export const guestPartOf = (id: string) => (id.startsWith(PREFIX) ? `guest-${id.slice(PREFIX.length)}` : undefined);

/**
 * `virtual:guest-core` and `virtual:guest-library-NAME` hold the runtime for users' programs, as text. The page's
 * policy has no `connect-src`, so the WebAssembly file is inlined too.
 */
export function guestRuntime(): Plugin {
  let loading: ReturnType<typeof guestBundles> | undefined;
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
