/** Assembles built targets into the folders that are published. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFiles, remove, ROOT, write } from "../lib/files.ts";
import type { Builder } from "./builder.ts";
import { publish } from "./cache.ts";
import { writeNotices } from "./notices.ts";

export const DIST = join(ROOT, "dist");
/** It holds every command. The name is public, because the package exports its files. */
export const COMMANDS = join(ROOT, "dist-gateway");

/** @param how Default: the whole site, in `dist/` */
export async function writeSite(
  builder: Builder,
  {
    folder = DIST,
    targets = builder.siteTargets({ downloads: true }),
  }: { folder?: string; targets?: readonly string[] } = {},
) {
  const parts = await Promise.all(targets.map((name) => builder.files(name)));
  await replace(folder, (staging) => parts.forEach((part) => copy(part, staging)));
}

/** Writes what the installed commands need besides the site. */
export async function writeCommands(builder: Builder) {
  const [host, page] = await Promise.all([builder.build("commands"), builder.build("gateway-page")]);
  await replace(COMMANDS, (staging) => {
    copy(join(host, "files"), staging);
    copy(join(page, "files"), join(staging, "page"));
    writeNotices(staging, [host, page]);
  });
}

/** Swaps the folder by renaming, so that it is either complete or absent. */
async function replace(folder: string, fill: (staging: string) => void) {
  const [staging, previous] = [`${folder}-partial`, `${folder}-previous`];
  await Promise.all([staging, previous].map(remove));
  fill(staging);
  if (existsSync(folder)) await publish(folder, previous);
  await publish(staging, folder);
  await remove(previous);
}

function copy(from: string, to: string) {
  for (const name of listFiles(from)) write(join(to, name), readFileSync(join(from, name)));
}
