/** Serves a built site to this machine. Its files are listed once, so no path that is asked for reaches the disk. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, sep } from "node:path";
import { unescape } from "node:querystring";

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
  const server = createServer(({ url = "/" }, response) => answer((path) => files.get(path), url, response));
  await once(server.listen(port, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
}

/**
 * As a static host does: with a file, with the way to a folder that lacks its slash, or with the site's 404 page.
 *
 * @param {(path: string) => Buffer | string | undefined} read
 * @param {string} url
 * @param {import("node:http").ServerResponse} response
 */
export function answer(read, url, response) {
  const path = fileAt(url);
  const file = read(path);
  if (file !== undefined) {
    const etag = `"${createHash("sha1").update(file).digest("base64url")}"`;
    if (response.req.headers["if-none-match"] === etag) response.writeHead(304, { etag }).end();
    else response.writeHead(200, { "content-type": TYPES.get(extname(path)) ?? PLAIN, etag }).end(file);
  } else if (read(`${path}/index.html`) === undefined) {
    response.writeHead(404, { "content-type": TYPES.get(".html") }).end(read("/404.html") ?? "There is no such page.");
  } else {
    // Relative, so that it holds behind a proxy's prefix too.
    response.writeHead(302, { location: url.replace(/^[^?]*\/([^?]*)/, "./$1/") }).end();
  }
}

/** @param {string} url */
export function fileAt(url) {
  return unescape(url.replace(/\?.*/, "")).replace(/\/$/, "/index.html");
}

/** @param {string} folder */
export function filesIn(folder) {
  return new Map(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => statSync(join(folder, name)).isFile())
      .map((name) => [`/${name.replaceAll(sep, "/")}`, readFileSync(join(folder, name))]),
  );
}
