/**
 * `npm start`: installs what is missing, builds, serves the page, prints its address and opens it.
 *
 * What is served is the built site, which is the page as everybody gets it: same policy, same workers; building takes
 * some seconds, more when the engine has changed and every story is run again.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants, setPriority } from "node:os";
import { join } from "node:path";
import { announce } from "../bin/browser.mjs";
import { readFlags, USUAL_PORT } from "../bin/flags.mjs";
import { GATEWAY_HELP, openGateway } from "../bin/gateway.mjs";
import { build } from "./build.mjs";
import { buildGateway } from "./gateway.mjs";
import { installPackages } from "./install.mjs";
import { giveUp, ROOT } from "./programs.mjs";

const HELP = `Usage: npm start -- [--port N] [--no-open] [--dev] [--gateway]

  --port N    the port, or the next free one (default: ${USUAL_PORT})
  --no-open   only print the address
  --dev       serve the sources, and reload as they change

${GATEWAY_HELP}`;

const { port = USUAL_PORT, open, gateway, more } = readFlags(HELP, { dev: { type: "boolean" } });

if (gateway && more["dev"] === true) giveUp("--gateway serves a built page: leave out --dev.");
await installPackages();
announce(await (gateway ? serveGateway() : more["dev"] === true ? serveSources() : serveBuilt()), open);

/** The site, to which links and "All stories" lead, is built while the gateway already serves. */
async function serveGateway() {
  await buildGateway();
  const building = spawn(process.execPath, [".ci/build.mjs", "--any-size"], {
    cwd: ROOT,
    stdio: ["ignore", "ignore", "inherit"],
  });
  if (building.pid !== undefined) setPriority(building.pid, constants.priority.PRIORITY_LOW);
  process.on("exit", () => building.kill());
  const serve = await openGateway(more, once(building, "exit")).catch(({ message }) => giveUp(message));
  return await serve(join(ROOT, "dist"), port).catch(() => serve(join(ROOT, "dist"), 0));
}

async function serveSources() {
  const { createServer } = await import("vite");
  const server = await createServer({ root: ROOT, server: { host: "127.0.0.1", port } });
  await server.listen();
  return addressOf(server.resolvedUrls);
}

async function serveBuilt() {
  await build({ strict: false });
  const { preview } = await import("vite");
  return addressOf((await preview({ root: ROOT, preview: { host: "127.0.0.1", port } })).resolvedUrls);
}

/** @param {{ local: string[] } | null} urls */
function addressOf(urls) {
  return urls?.local[0] ?? giveUp("the server has no address");
}
