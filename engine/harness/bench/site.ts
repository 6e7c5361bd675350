/** Builds the site and serves it compressed from memory, like a static host. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { gzipSync } from "node:zlib";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const DIST = join(ROOT, "dist");
const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
};

interface File {
  readonly type: string;
  readonly packed: Buffer;
}

export interface BenchmarkSite {
  readonly address: string;
  /** The gzipped size of a path, or 0 if it is not served. */
  readonly bytesOf: (path: string) => number;
  readonly close: () => void;
}

export async function openSite(log: (line: string) => void): Promise<BenchmarkSite> {
  log("building the site …");
  // An exceeded size budget is a result of the benchmark, not a reason to stop it.
  await promisify(execFile)(process.execPath, [join(ROOT, "scripts/run.mjs"), "build", "--any-size"]);
  const files = new Map<string, File>();
  for (const name of readdirSync(DIST, { recursive: true, encoding: "utf8" })) {
    const path = join(DIST, name);
    const type = TYPES[extname(name)];
    if (type === undefined || !statSync(path).isFile()) continue;
    files.set(`/${name.replaceAll("\\", "/")}`, { type, packed: gzipSync(readFileSync(path), { level: 9 }) });
  }
  const server = createServer(({ url = "/" }, response) => {
    const { pathname } = new URL(url, "http://localhost");
    const file = files.get(pathname.replace(/\/$/, "/index.html"));
    if (file === undefined) return void response.writeHead(404).end();
    response.writeHead(200, {
      "content-type": file.type,
      "content-encoding": "gzip",
      "content-length": file.packed.length,
      "cache-control": "no-store",
    });
    response.end(file.packed);
  });
  const port = await listen(server);
  return {
    address: `http://127.0.0.1:${port}/`,
    bytesOf: (path) => files.get(path)?.packed.length ?? 0,
    close: () => server.close(),
  };
}

function listen(server: Server): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(0, "127.0.0.1", () => resolve((server.address() as AddressInfo).port));
  });
}
