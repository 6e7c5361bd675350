/** Serves a built site to this machine. Its files are listed once, so no path that is asked for reaches the disk. */
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, sep } from "node:path";

const PLAIN = "text/plain; charset=utf-8";
const TYPES = new Map([
  [".html", "text/html; charset=utf-8"],
  [".js", "text/javascript; charset=utf-8"],
  [".css", "text/css; charset=utf-8"],
  [".svg", "image/svg+xml"],
  [".png", "image/png"],
  [".gif", "image/gif"],
]);

/**
 * @param {string} folder
 * @param {number} port 0 for any free one
 * @returns {Promise<string>} its address
 */
export async function serve(folder, port) {
  const files = filesIn(folder);
  const server = createServer(({ url = "/" }, response) => {
    const path = url.replace(/\?.*/, "").replace(/\/$/, "/index.html");
    const file = files.get(path);
    if (file === undefined) response.writeHead(404, { "content-type": PLAIN }).end("There is no such page.\n");
    else response.writeHead(200, { "content-type": TYPES.get(extname(path)) ?? PLAIN }).end(file);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
}

/** @param {string} folder */
function filesIn(folder) {
  return new Map(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => statSync(join(folder, name)).isFile())
      .map((name) => [`/${name.replaceAll(sep, "/")}`, readFileSync(join(folder, name))]),
  );
}
