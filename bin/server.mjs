/** A static file server on loopback. Files are loaded up front, so request paths never reach the file system. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, sep } from "node:path";
import { unescape } from "node:querystring";
import { UserError } from "./errors.mjs";

const PLAIN = "text/plain; charset=utf-8";
const TYPES = new Map([
  [".html", "text/html; charset=utf-8"],
  [".js", "text/javascript; charset=utf-8"],
  [".css", "text/css; charset=utf-8"],
  [".svg", "image/svg+xml"],
  [".png", "image/png"],
  [".gif", "image/gif"],
  [".woff2", "font/woff2"],
]);

/** @param {string} path */
export const contentType = (path) => TYPES.get(extname(path)) ?? PLAIN;

/**
 * Gives the files that are needed to answer a request for a path.
 *
 * @typedef {(path: string, request?: Pick<import("node:http").IncomingMessage, "url" | "headers">) => Promise<ReadonlyMap<string, Buffer>>} Site
 */

/** A site that builds its files on request rejects with this, rather than keep a browser waiting for a page. */
export class NotReadyError extends Error {
  /** @param {string} notice the HTML to show instead */
  constructor(notice) {
    super("The page is still being built.");
    this.notice = notice;
  }
}

export const DEFAULT_PORT = 4_173;

/**
 * @param {number} [port] Default: `DEFAULT_PORT`, or a free port if that is taken
 * @returns {Promise<{ server: import("node:http").Server, host: string }>}
 */
export async function listen(port) {
  const server = createServer();
  try {
    await once(server.listen(port ?? DEFAULT_PORT, "127.0.0.1"), "listening");
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    const problem = `Port ${port ?? DEFAULT_PORT} ${code === "EADDRINUSE" ? "is in use" : `cannot be used (${message})`}`;
    if (port !== undefined)
      throw new UserError(`${problem}. Choose another with --port, or use --port 0 to pick a free one.`);
    console.error(`${problem}, so a free port is used instead. Choose one with --port.`);
    return await listen(0);
  }
  return { server, host: `127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}` };
}

/**
 * @param {string} folder
 * @returns {Site}
 */
export function folderSite(folder) {
  const files = filesIn(folder);
  return async () => files;
}

/**
 * @param {Site} site
 * @returns {import("node:http").RequestListener}
 */
export function siteHandler(site) {
  return (request, response) => {
    const { url = "/" } = request;
    site(fileAt(url), request)
      .then((files) => respond((path) => files.get(path), url, response))
      .catch((error) =>
        error instanceof NotReadyError
          ? response
              .writeHead(202, { "content-type": TYPES.get(".html"), "cache-control": "no-store" })
              .end(error.notice)
          : response.writeHead(503, { "content-type": PLAIN }).end(`${error.message}\n`),
      );
  };
}

/**
 * Responds like a static host: with the file, a redirect that adds a folder's trailing slash, or the 404 page.
 *
 * @param {(path: string) => Buffer | string | undefined} read
 * @param {string} url
 * @param {import("node:http").ServerResponse} response
 */
export function respond(read, url, response) {
  const path = fileAt(url);
  const file = read(path);
  if (file !== undefined) {
    const etag = `"${createHash("sha1").update(file).digest("base64url")}"`;
    if (response.req.headers["if-none-match"] === etag) response.writeHead(304, { etag }).end();
    else response.writeHead(200, { "content-type": contentType(path), etag }).end(file);
  } else if (read(`${path}/index.html`) === undefined) {
    response.writeHead(404, { "content-type": TYPES.get(".html") }).end(read("/404.html") ?? "There is no such page.");
  } else {
    // The redirect is relative, so that it also works behind a proxy's path prefix.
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
