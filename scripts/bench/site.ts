/** Serves the built site compressed from memory, like a static host. */
import { createServer } from "node:http";
import { gzipSync } from "node:zlib";
import { contentType, filesIn } from "../../bin/server.mjs";
import { listen } from "../../e2e/conformance/loopback.ts";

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

/** The files of each site, because compressing them takes seconds. */
const sites = new Map<string, ReadonlyMap<string, File>>();

function compress(folder: string): ReadonlyMap<string, File> {
  const files = new Map<string, File>();
  for (const [path, content] of filesIn(folder))
    files.set(path, { type: contentType(path), packed: gzipSync(content, { level: 9 }) });
  return files;
}

export async function openSite(folder: string): Promise<BenchmarkSite> {
  const files = sites.get(folder) ?? compress(folder);
  sites.set(folder, files);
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
