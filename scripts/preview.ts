/** `npm run preview`: serves `dist/` as a static host would, and builds nothing. */
import { existsSync } from "node:fs";
import { UserError } from "../bin/errors.mjs";
import { readFlags } from "../bin/flags.mjs";
import { serve } from "../bin/serve.mjs";
import { folderSite } from "../bin/server.mjs";
import { DIST } from "./build/dist.ts";
import { onDemand } from "./build/on-demand.ts";
import { restoreFlags } from "./lib/flags.ts";

const USAGE = "Usage: npm run preview -- [--port N] [--no-open]";

export async function main(args: string[]) {
  const flags = readFlags(restoreFlags(args, { switches: ["no-open"], options: ["port"] }), USAGE, {});
  if (flags.gateway) throw new UserError("The built site has no gateway. Run npm start -- --gateway.");
  if (!existsSync(DIST)) throw new UserError("There is no dist/ to preview. Run npm run build first.");
  await serve({ ...onDemand(), site: async () => folderSite(DIST) }, flags);
}
