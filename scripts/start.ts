/** `npm start`: builds and serves the production page, then builds the rest of the site in the background. */
import { announce } from "../bin/browser.mjs";
import { UserError } from "../bin/errors.mjs";
import { readFlags } from "../bin/flags.mjs";
import { GATEWAY_HELP } from "../bin/gateway.mjs";
import { serve } from "../bin/serve.mjs";
import { DEFAULT_PORT, listen } from "../bin/server.mjs";
import { onDemand } from "./build/on-demand.ts";
import { ROOT } from "./lib/files.ts";
import { restoreFlags } from "./lib/flags.ts";
import { log } from "./lib/log.ts";

const USAGE = `Usage: npm start -- [--port N] [--no-open] [--dev] [--gateway]

  --port N    port to listen on; 0 picks a free port (default: ${DEFAULT_PORT}, or a free one if that is taken)
  --no-open   only print the URL
  --dev       serve the sources, and reload as they change

${GATEWAY_HELP}`;

const NAMES = {
  switches: ["gateway", "no-open", "dev"],
  options: ["port", "ports", "cert-file", "key-file", "allow-host"],
};

export async function main(args: string[]) {
  // `npm run dev` adds its flag itself, so that flag does not show that npm has passed on the user's.
  const own = args[0] === "--dev" ? ["--dev"] : [];
  const flags = readFlags([...own, ...restoreFlags(args.slice(own.length), NAMES)], USAGE, {
    dev: { type: "boolean" },
  });
  if (flags.more["dev"] === true) return await serveSources(flags);
  const artifacts = onDemand();
  await serve(artifacts, flags);
  await artifacts.buildRest().catch(({ message }) => log(message));
}

async function serveSources({ gateway, port, open }: ReturnType<typeof readFlags>) {
  if (gateway) throw new UserError("--gateway serves a built page: leave out --dev.");
  // Vite reopens its port on each restart, so it needs a server of its own.
  const { server, host } = await listen(port);
  server.close();
  const { createServer } = await import("vite");
  const options = { host: "127.0.0.1", port: Number(host.split(":")[1]), strictPort: true };
  // A bundled configuration would depend on the sources that the build imports, and each edit would restart the server.
  await (await createServer({ root: ROOT, configLoader: "native", server: options })).listen();
  announce(`http://${host}/`, open);
}
