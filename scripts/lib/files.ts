import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** @param path segments */
export function readText(...path: string[]) {
  return readFileSync(join(...path), "utf8");
}

/** @param path segments */
export function readJson(...path: string[]) {
  return JSON.parse(readText(...path));
}

/** @param file its folder is created if necessary */
export function write(file: string, content: string | Uint8Array) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

export function remove(path: string) {
  return rm(path, { recursive: true, force: true, maxRetries: 3 });
}

/** @returns sorted relative paths with forward slashes */
export function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => name.replaceAll("\\", "/"))
    .sort();
}

export function digest(content: string | Buffer) {
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}
