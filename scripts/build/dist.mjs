/** Assembles built targets into the folders that are published. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFiles, remove, ROOT, write } from "../lib/files.mjs";
import { publish } from "./cache.mjs";
import { writeNotices } from "./notices.mjs";

export const DIST = join(ROOT, "dist");
/** It holds every command. The name is public, because the package exports its files. */
export const COMMANDS = join(ROOT, "dist-gateway");

/**
 * @param {import("./builder.mjs").Builder} builder
 * @param {{ folder?: string, targets?: readonly string[] }} [how] Default: the whole site, in `dist/`
 */
export async function writeSite(builder, { folder = DIST, targets = builder.siteTargets({ downloads: true }) } = {}) {
  const parts = await Promise.all(targets.map((name) => builder.files(name)));
  await replace(folder, (staging) => parts.forEach((part) => copy(part, staging)));
}

/**
 * Writes what the installed commands need besides the site.
 *
 * @param {import("./builder.mjs").Builder} builder
 */
export async function writeCommands(builder) {
  const [host, page] = await Promise.all([builder.build("commands"), builder.build("gateway-page")]);
  await replace(COMMANDS, (staging) => {
    copy(join(host, "files"), staging);
    copy(join(page, "files"), join(staging, "page"));
    writeNotices(staging, [host, page]);
  });
}

/**
 * Swaps the folder by renaming, so that it is either complete or absent.
 *
 * @param {string} folder
 * @param {(staging: string) => void} fill
 */
async function replace(folder, fill) {
  const [staging, previous] = [`${folder}-partial`, `${folder}-previous`];
  await Promise.all([staging, previous].map(remove));
  fill(staging);
  if (existsSync(folder)) await publish(folder, previous);
  await publish(staging, folder);
  await remove(previous);
}

/**
 * @param {string} from
 * @param {string} to
 */
function copy(from, to) {
  for (const name of listFiles(from)) write(join(to, name), readFileSync(join(from, name)));
}
