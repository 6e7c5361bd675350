/** `lockstep open FILE`: serves the site, and the run file at a URL that only the opened page knows. */
import { randomBytes } from "node:crypto";
import { createReadStream } from "node:fs";
import { loadEngine } from "./engine.mjs";
import { UserError } from "./errors.mjs";
import { fileAt, respond, siteHandler } from "./server.mjs";

export const OPEN_HELP = `Usage: lockstep open FILE [--port N] [--no-open]

Serves Lockstep's page on 127.0.0.1, and plays a run file there from just before its first fault.
FILE comes from lockstep explore, lockstep etcd or the page's Share dialog.

  -p, --port N    port to listen on; 0 picks a free port
      --no-open   print the URL without opening a browser
  -h, --help      print this help`;

/** The page's limit for a run file. */
const BYTES_MAX = 256 * 2 ** 20;

/** @type {Readonly<Record<string, string>>} */
const REASONS = { ENOENT: "does not exist", EISDIR: "is a folder", EACCES: "is not readable" };

/**
 * Reads the file as text, and checks its syntax. The page validates the run, and names any field that is wrong.
 *
 * @param {string} path
 */
export async function readRunFile(path) {
  let bytes;
  try {
    // A pipe or a device has no size to check first, and may never end.
    bytes = Buffer.concat(await createReadStream(path, { end: BYTES_MAX, highWaterMark: 2 ** 20 }).toArray());
    if (bytes.length > BYTES_MAX) throw new Error("it is larger than 256 MiB");
  } catch (error) {
    const { code = "", message } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new UserError(`${path} ${REASONS[code] ?? `cannot be read (${message})`}. Give the path of a run file.`);
  }
  const { decodeText, JSON_MISTAKES, jsonErrorIn, NOT_UNICODE } = await loadEngine();
  const { text, isValid } = decodeText(bytes);
  const error = jsonErrorIn(text);
  // A file that ends inside a character is truncated, and not in another encoding.
  if (!isValid && !error?.isCut)
    throw new UserError(`${path} ${NOT_UNICODE}. If it is a run file, save the file as UTF-8.`);
  if (!/"lockstep"\s*:\s*"?\d/.test(text))
    throw new UserError(
      `${path} is not a Lockstep run file. lockstep explore and lockstep etcd print the path of theirs.`,
    );
  if (error === null) return text;
  const remedy = error.mistake === undefined ? "" : ` ${JSON_MISTAKES[error.mistake][0]}`;
  throw new UserError(
    error.isCut
      ? `${path} is truncated: it ends in line ${error.line}. Copy or save it again.`
      : `${path} is not valid JSON: see line ${error.line}, column ${error.column}.${remedy}`,
  );
}

/**
 * @param {import("./server.mjs").Site} site
 * @param {string} text the run file, which may contain passwords
 * @returns {{ handler: import("node:http").RequestListener, path: string }}
 */
export function runFileHandler(site, text) {
  const token = randomBytes(16).toString("hex");
  const module = Buffer.from(`export default ${JSON.stringify(text)};`);
  const serveSite = siteHandler(site);
  return {
    path: `/?play#story-file=${token}`,
    handler(request, response) {
      const { url = "/" } = request;
      if (fileAt(url) === `/run-${token}.js`)
        respond(() => module, url, response.setHeader("cache-control", "no-store"));
      else serveSite(request, response);
    },
  };
}
