/**
 * Builds the contents of the npm package. `npm pack` runs this as `prepack`. For a git URL npm runs only `prepare`,
 * which it also runs after every install in a clone; there, nothing is built.
 */
import { realpathSync } from "node:fs";
import { env } from "node:process";
import { ROOT } from "./lib/files.ts";
import { prepareCheckout } from "./lib/install.ts";
import { indexLocks } from "./lib/lock-index.ts";

export async function main() {
  const inClone = realpathSync(env["npm_config_local_prefix"] ?? ROOT) === realpathSync(ROOT);
  if (inClone && env["npm_lifecycle_event"] !== "prepack") return indexLocks();
  prepareCheckout();
  const { Builder } = await import("./build/builder.ts");
  const { writeCommands, writeSite } = await import("./build/dist.ts");
  const { availableReleases } = await import("./build/released-engines.ts");
  const builder = new Builder({ releases: await availableReleases() });
  await Promise.all([writeSite(builder), writeCommands(builder)]);
}
