/** Serves the site from a checkout. A request waits for the target that its URL belongs to. */
import { filesIn } from "../../bin/server.mjs";
import { log } from "../lib/log.mjs";
import { Builder } from "./builder.mjs";
import { availableReleases } from "./released-engines.mjs";

/** @returns {import("../../bin/artifacts.mjs").Artifacts & { buildRest: () => Promise<void> }} */
export function onDemand() {
  /** @type {Promise<Builder> | undefined} */
  let shared;
  const siteBuilder = () => (shared ??= availableReleases().then((releases) => new Builder({ releases })));
  return {
    site: async () => lazySite(await siteBuilder()),
    gatewayPage: async () => (await siteBuilder()).files("gateway-page"),
    // A message about the build would mix with the command's own output.
    commands: () => new Builder({}, () => undefined).files("commands"),
    async buildRest() {
      const builder = await siteBuilder();
      builder.lowPriority = true;
      // A visitor opens another story sooner than a slider.
      await builder.build("replays");
      for (const name of builder.siteTargets({ downloads: false })) await builder.build(name);
      log("The catalogue, embeds and examples are ready.");
    },
  };
}

/**
 * @param {Builder} builder
 * @param {string} path
 */
export function targetAt({ targets }, path) {
  return Object.keys(targets).find((name) => targets[name]?.serves?.test(path)) ?? "app";
}

/**
 * @param {Builder} builder
 * @returns {import("../../bin/server.mjs").Site}
 */
export function lazySite(builder) {
  /** @type {Map<string, Map<string, Buffer>>} */
  const loaded = new Map();
  const load = async (/** @type {string} */ path) => {
    const folder = await builder.files(targetAt(builder, path));
    const files = loaded.get(folder) ?? filesIn(folder);
    loaded.set(folder, files);
    return files;
  };
  return async (path) => {
    const files = await load(path);
    return files.has(path) || files.has(`${path}/index.html`) ? files : await load("/404.html");
  };
}
