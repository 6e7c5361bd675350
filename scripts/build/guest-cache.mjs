/** The page, the player, the commands and the tests all need the runtime of users' programs, so it is bundled once. */
import { join } from "node:path";
import { readJson, ROOT, write } from "../lib/files.mjs";
import { cached } from "./cache.mjs";
import { recordModules } from "./notices.mjs";
import { hashSources } from "./sources.mjs";

/** The import layers let nothing else into the guest. */
const SOURCES = [
  "engine/guest/inside",
  "engine/guest/protocol.ts",
  "scripts/build/guest.mjs",
  "tsconfig.base.json",
  "package-lock.json",
];

/** @returns {ReturnType<typeof import("./guest.mjs").bundleGuest>} */
export async function guestBundles() {
  const folder = await cached(
    join(ROOT, ".tmp/build/guest"),
    () => hashSources(SOURCES),
    async (out) => {
      const { bundleGuest } = await import("./guest.mjs");
      write(join(out, "guest.json"), JSON.stringify(await bundleGuest()));
    },
  );
  /** @type {Awaited<ReturnType<typeof guestBundles>>} */
  const bundles = readJson(folder, "guest.json");
  for (const bundle of [bundles.core, ...Object.values(bundles.libraries)]) {
    bundle.moduleIds = bundle.moduleIds.map((path) => join(ROOT, path));
    recordModules(bundle.moduleIds);
  }
  return bundles;
}

/** @returns {Promise<import("../../engine/guest/guest.ts").GuestAssets>} */
export async function guestAssets() {
  const { core, libraries } = await guestBundles();
  const { main, extras, versions } = core;
  const texts = Object.fromEntries(Object.entries(libraries).map(([name, { text }]) => [name, text]));
  return { wasm: new Uint8Array(Buffer.from(core.wasm, "base64")), main, extras, versions, libraries: texts };
}
