/** The page, the player, the commands and the tests all need the runtime of users' programs, so it is bundled once. */
import { join } from "node:path";
import type { GuestAssets } from "../../engine/guest/guest.ts";
import { readJson, ROOT, write } from "../lib/files.ts";
import { cached } from "./cache.ts";
import { recordModules } from "./notices.ts";
import { hashSources } from "./sources.ts";

/** The import layers let nothing else into the guest. */
const SOURCES = [
  "engine/guest/inside",
  "engine/guest/protocol.ts",
  "scripts/build/guest.ts",
  "tsconfig.base.json",
  "package-lock.json",
];

export async function guestBundles(): ReturnType<typeof import("./guest.ts").bundleGuest> {
  const folder = await cached(
    join(ROOT, ".tmp/build/guest"),
    () => hashSources(SOURCES),
    async (out) => {
      const { bundleGuest } = await import("./guest.ts");
      write(join(out, "guest.json"), JSON.stringify(await bundleGuest()));
    },
  );
  const bundles: Awaited<ReturnType<typeof guestBundles>> = readJson(folder, "guest.json");
  for (const bundle of [bundles.core, ...Object.values(bundles.libraries)]) {
    bundle.moduleIds = bundle.moduleIds.map((path) => join(ROOT, path));
    recordModules(bundle.moduleIds);
  }
  return bundles;
}

export async function guestAssets(): Promise<GuestAssets> {
  const { core, libraries } = await guestBundles();
  const { main, extras, versions } = core;
  const texts = Object.fromEntries(Object.entries(libraries).map(([name, { text }]) => [name, text]));
  return { wasm: Uint8Array.fromBase64(core.wasm), main, extras, versions, libraries: texts };
}
