/** Shared by `lockstep` and `npm start`: opens the port, prepares the page and prints its URL. */
import { announce } from "./browser.mjs";
import { gatewayHandler } from "./gateway.mjs";
import { listen, siteHandler } from "./server.mjs";

/**
 * @param {import("./artifacts.mjs").Artifacts} artifacts
 * @param {ReturnType<typeof import("./flags.mjs").readFlags>} flags
 */
export async function serve(artifacts, { port, open, gateway, more }) {
  // A taken port is reported before anything is built. Early requests wait for the build.
  const { server, host } = await listen(port);
  const starting = gateway ? gatewayHandler(artifacts, more, server, host) : pageHandler(artifacts);
  server.on("request", (request, response) => {
    starting.then(({ handler }) => handler(request, response)).catch(() => response.destroy());
  });
  announce(`http://${host}${(await starting).path}`, open);
}

/** @param {import("./artifacts.mjs").Artifacts} artifacts */
async function pageHandler(artifacts) {
  const site = await artifacts.site();
  await site("/index.html");
  return { handler: siteHandler(site), path: "/" };
}
