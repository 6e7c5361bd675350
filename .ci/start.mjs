/**
 * `npm start`: installs what is missing, builds, serves the page, prints its address and opens it.
 *
 * What is served is the built site, which is the page as everybody gets it: same policy, same workers; building takes
 * some seconds, more when the engine has changed and every story is run again.
 */
import { announce } from "../bin/browser.mjs";
import { readFlags, USUAL_PORT } from "../bin/flags.mjs";
import { USUAL_PORTS } from "../bin/gateway.mjs";
import { build } from "./build.mjs";
import { installPackages } from "./install.mjs";
import { giveUp, ROOT } from "./programs.mjs";

const HELP = `Usage: npm start -- [--port N] [--no-open] [--dev] [--gateway [--ports A,B,C]]

  --port N    the port, or the next free one (default: ${USUAL_PORT})
  --no-open   only print the address
  --dev       serve the sources, and reload as they change
  --gateway   let real etcd clients connect to the page's cluster
  --ports …   of its members; 0 for a free one (default: ${USUAL_PORTS})`;

const { port = USUAL_PORT, open, gateway, more } = readFlags(HELP, { dev: { type: "boolean" } });

if (gateway && more["dev"] === true) giveUp("--gateway serves a built page: leave out --dev.");
await installPackages();
if (gateway) {
  await build({ strict: false });
  await import("../bin/lockstep.mjs"); // it reads the same flags
} else announce(more["dev"] === true ? await serveSources() : await serveBuilt(), open);

async function serveSources() {
  const { createServer } = await import("vite");
  const server = await createServer({ root: ROOT, server: { host: "127.0.0.1", port } });
  await server.listen();
  return addressOf(server.resolvedUrls);
}

async function serveBuilt() {
  await build({ strict: false, gateway: false });
  const { preview } = await import("vite");
  return addressOf((await preview({ root: ROOT, preview: { host: "127.0.0.1", port } })).resolvedUrls);
}

/** @param {{ local: string[] } | null} urls */
function addressOf(urls) {
  return urls?.local[0] ?? giveUp("the server has no address");
}
