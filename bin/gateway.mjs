/** `--gateway`: serves the site plus a page whose simulated cluster accepts real etcd clients. */
import { loadEngine } from "./engine.mjs";
import { UserError } from "./errors.mjs";
import { respond, fileAt, filesIn, siteHandler } from "./server.mjs";

const DEFAULT_PORTS = "2379,22379,32379";
export const GATEWAY_HELP = `With --gateway, real etcd clients can connect to the page's cluster:

  --ports A,B,C                one port per member; 0 picks a free port (default: ${DEFAULT_PORTS})
  --cert-file F --key-file F   also accept TLS on those ports
  --allow-host NAME            also serve HTTP/1 requests for this host name; repeatable`;
const PAGE = "/gateway.html";

const log = (/** @type {string} */ line) => void process.stdout.write(`  ${line}\n`);

/**
 * Opens the members' ports, and serves the gateway's page in front of the site.
 *
 * @param {import("./artifacts.mjs").Artifacts} artifacts
 * @param {import("../engine/node/options.ts").PortFlags} flags
 * @param {import("node:http").Server} server
 * @param {string} host
 * @returns {Promise<{ handler: import("node:http").RequestListener, path: string }>}
 */
export async function gatewayHandler(artifacts, flags, server, host) {
  const { Bridge } = await loadEngine();
  const bridge = await Bridge.open({ ports: DEFAULT_PORTS, ...flags }, log).catch(({ message }) => {
    throw new UserError(message);
  });
  server.on("upgrade", (request, socket, head) => bridge.upgrade(request, socket, head));
  const own = filesIn(await artifacts.gatewayPage());
  const page = String(own.get(PAGE))
    .replace("<html", `<html data-ports="${bridge.ports.numbers.join()}"`)
    .replace("default-src 'none'", `default-src 'none'; connect-src ws://${host}`);
  own.set(PAGE, Buffer.from(page));
  const serveSite = siteHandler(await artifacts.site());
  process.stdout.write(`\n  etcd: ${bridge.ports.endpoints.join()}, while this page is open:\n`);
  return {
    path: `${PAGE}#token=${bridge.token}`,
    handler(request, response) {
      const { url = "/", headers } = request;
      if (headers.host !== host || (headers.origin ?? `http://${host}`) !== `http://${host}`)
        response.writeHead(403).end(`Open the URL that lockstep printed: http://${host}/…\n`);
      else if (own.has(fileAt(url)))
        respond((path) => own.get(path), url, response.setHeader("x-frame-options", "DENY"));
      else serveSite(request, response);
    },
  };
}
