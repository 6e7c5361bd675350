/** Shared by `lockstep` and `npm start`: opens the port, prepares the page and prints its URL. */
import { announce } from "./browser.mjs";
import { gatewayHandler } from "./gateway.mjs";
import { runFileHandler } from "./open.mjs";
import { listen, siteHandler } from "./server.mjs";

/**
 * @param {import("./artifacts.mjs").Artifacts} artifacts
 * @param {ReturnType<typeof import("./flags.mjs").readFlags>} flags
 * @param {string} [runFile] the text of a run file to open
 */
export async function serve(artifacts, { port, open, gateway, more }, runFile) {
  // A taken port is reported before anything is built. Early requests wait for the build.
  const { server, host } = await listen(port);
  const starting = gateway ? gatewayHandler(artifacts, more, server, host) : pageHandler(artifacts, runFile);
  server.on("request", (request, response) => {
    starting.then(({ handler }) => handler(request, response)).catch(() => response.destroy());
  });
  announce(`http://${host}${(await starting).path}`, open);
}

/**
 * @param {import("./artifacts.mjs").Artifacts} artifacts
 * @param {string} [runFile]
 */
async function pageHandler(artifacts, runFile) {
  const site = await artifacts.site();
  await site("/index.html");
  return runFile === undefined ? { handler: siteHandler(site), path: "/" } : runFileHandler(site, runFile);
}
