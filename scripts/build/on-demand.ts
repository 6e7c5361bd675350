/** Serves the site from a checkout, and builds its targets as they are needed. */
import type { Artifacts } from "../../bin/artifacts.mjs";
import { log } from "../lib/log.ts";
import { Builder } from "./builder.ts";
import { lazySite } from "./lazy-site.ts";
import { availableReleases } from "./released-engines.ts";

/** Learn is one click from the home page. Any other build yields the processor to these and to the user's browser. */
const URGENT = ["replays", "learn-input", "learn", "lessons"];

export function onDemand(): Artifacts & { buildRest: () => Promise<void> } {
  let shared: Promise<Builder> | undefined;
  const siteBuilder = () => (shared ??= availableReleases().then((releases) => new Builder({ releases })));
  return {
    site: async () => lazySite(await siteBuilder()),
    gatewayPage: async () => (await siteBuilder()).files("gateway-page"),
    // A message about the build would mix with the command's own output.
    commands: () => new Builder({}, () => undefined).files("commands"),
    async buildRest() {
      const builder = await siteBuilder();
      builder.isLowPriority = (name) => !URGENT.includes(name);
      for (const name of ["learn", "lessons", "manual", ...builder.siteTargets({ downloads: false })])
        await builder.build(name);
      log("The catalogue, embeds and examples are ready.");
    },
  };
}
