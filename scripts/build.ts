/** `npm run build`: writes the whole site to `dist/` and checks its size. */
import { UserError } from "../bin/errors.mjs";
import { measureBudgets } from "./build/budgets.ts";
import { Builder } from "./build/builder.ts";
import { DIST, writeSite } from "./build/dist.ts";
import { siteUrl } from "./build/hosting.ts";
import { availableReleases, COMMITS } from "./build/released-engines.ts";
import { parseFlags, restoreFlags } from "./lib/flags.ts";

const USAGE = `Usage: npm run build -- [--releases] [--url URL] [--any-size]

  --releases   include the older engines, which keep old links exact; needs the git history
  --url URL    the site's public URL; adds link previews
  --any-size   do not fail on an exceeded size budget`;

export async function main(given: string[]) {
  const args = restoreFlags(given, { switches: ["releases", "any-size"], options: ["url"] });
  const { values } = parseFlags(
    { args, options: { releases: { type: "boolean" }, "any-size": { type: "boolean" }, url: { type: "string" } } },
    USAGE,
  );
  const url = values.url === undefined ? undefined : siteUrl(values.url);
  if (url === null) throw new UserError(`--url ${values.url} is not a full URL such as https://example.org/lockstep/.`);
  const releases = values.releases
    ? await availableReleases({ required: true })
    : Object.keys(COMMITS)
        .map(Number)
        .filter((engine) => Builder.wasEverBuilt(`engine-${engine}`));
  await writeSite(new Builder({ releases, url }));
  console.log(`Wrote dist/. Older engines: ${releases.join(", ") || "none (--releases adds them)"}`);
  for (const { line, exceeded } of await measureBudgets(DIST)) {
    console.log(exceeded ? `${line}: over budget` : line);
    if (exceeded && !values["any-size"]) process.exitCode = 1;
  }
}
