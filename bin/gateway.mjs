/** `--gateway`: the site, and beside it a page whose cluster real programs reach. */
import { once } from "node:events";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { loadEngine } from "./engine.mjs";
import { answer, fileAt, filesIn } from "./server.mjs";

const USUAL_PORTS = "2379,22379,32379";
export const GATEWAY_HELP = `With --gateway, real etcd clients can connect to the page's cluster:

  --ports A,B,C                one for each member; 0 for a free one (default: ${USUAL_PORTS})
  --cert-file F --key-file F   those ports take TLS as well`;
const PAGE = "/gateway.html";

const say = (/** @type {string} */ line) => void process.stdout.write(`  ${line}\n`);

/**
 * Opens the members' ports.
 *
 * @param {import("../engine/cli/gateway/options.ts").PortFlags} flags
 * @param {Promise<unknown>} siteBuilt the page does not wait for it
 * @returns {Promise<typeof import("./server.mjs").serve>} what serves the site and the page, and gives the page's address
 */
export async function openGateway(flags, siteBuilt = Promise.resolve()) {
  const bridge = await (await loadEngine()).Bridge.open({ ports: USUAL_PORTS, ...flags }, say);
  const own = filesIn(fileURLToPath(new URL("../dist-gateway/page", import.meta.url)));
  return async (site, port) => {
    const others = siteBuilt.then(() => filesIn(site)).catch(() => new Map());
    const server = createServer().on("upgrade", (request, socket, head) => bridge.upgrade(request, socket, head));
    await once(server.listen(port, "127.0.0.1"), "listening");
    const host = `127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}`;
    const page = String(own.get("/index.html"))
      .replace("<html", `<html data-ports="${bridge.ports.numbers.join()}"`)
      .replace("default-src 'none'", `default-src 'none'; connect-src ws://${host}`);
    own.delete("/index.html");
    own.set(PAGE, Buffer.from(page));
    server.on("request", ({ url = "/", headers }, response) => {
      if (headers.host !== host || (headers.origin ?? `http://${host}`) !== `http://${host}`)
        response.writeHead(403).end(`Open the address that was printed: http://${host}/…\n`);
      else if (own.has(fileAt(url)))
        answer((path) => own.get(path), url, response.setHeader("x-frame-options", "DENY"));
      else void others.then((files) => answer((path) => files.get(path), url, response));
    });
    process.stdout.write(`\n  etcd: ${bridge.ports.endpoints.join()}, while this page is open:\n`);
    return `http://${host}${PAGE}#token=${bridge.token}`;
  };
}
