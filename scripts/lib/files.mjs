import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** @param {string[]} path segments */
export function readText(...path) {
  return readFileSync(join(...path), "utf8");
}

/** @param {string[]} path segments */
export function readJson(...path) {
  return JSON.parse(readText(...path));
}

/**
 * @param {string} file its folder is created if necessary
 * @param {string | Uint8Array} content
 */
export function write(file, content) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

/** @param {string} path */
export function remove(path) {
  return rm(path, { recursive: true, force: true, maxRetries: 3 });
}

/**
 * @param {string} folder
 * @returns {string[]} sorted relative paths with forward slashes
 */
export function listFiles(folder) {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => name.replaceAll("\\", "/"))
    .sort();
}

/** @param {string | Buffer} content */
export function digest(content) {
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}
