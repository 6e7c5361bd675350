/**
 * Updates a kit's folder without harming other files. A record in the folder lists the files that earlier exports
 * wrote, with their digests, and the stories and systems that earlier embeds still need.
 */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as v from "valibot";
import { digestOf, jsonFile, type KitFiles, type KitRecord, RECORD_PATH, ZIP_RECORD } from "../../shared/player/kit.ts";
import { writeOutput } from "./output.ts";

const RecordSchema = v.object({
  all: v.boolean(),
  parts: v.array(v.string()),
  files: v.record(v.string(), v.string()),
});
/** Apart from merged records, an export removes only the blocks of another release. */
const BLOCK = /^player\/[\w.-]+\.[\da-f]{8}\.js$/;

/** Merges the command's record with those of the zips that were unzipped in the folder since. */
export function readRecord(folder: string): KitRecord {
  const records = [join(folder, RECORD_PATH), ...zipRecordsIn(folder)].filter(existsSync).map(parseRecord);
  const digests = new Map<string, string>();
  // The order of unzipping is unknown, so the file itself decides between two records.
  for (const [name, digest] of records.flatMap(({ files }) => Object.entries(files)))
    if (!digests.has(name) || digest === digestAt(join(folder, name))) digests.set(name, digest);
  return {
    all: records.some(({ all }) => all),
    parts: records.flatMap(({ parts }) => parts),
    files: Object.fromEntries(digests),
  };
}

function zipRecordsIn(folder: string): string[] {
  const player = join(folder, "player");
  if (!existsSync(player) || !statSync(player).isDirectory()) return [];
  return readdirSync(player).flatMap((name) => (ZIP_RECORD.test(`player/${name}`) ? join(player, name) : []));
}

function parseRecord(path: string): KitRecord {
  try {
    return v.parse(RecordSchema, JSON.parse(readFileSync(path, "utf8")));
  } catch (cause) {
    throw new Error(`${path} is not the record of a kit. Remove it, or export to another folder.`, { cause });
  }
}

/** Null if the path is not a file. */
export function digestAt(path: string): string | null {
  return existsSync(path) && statSync(path).isFile() ? digestOf(readFileSync(path)) : null;
}

/** Writes nothing if any file is in the way. */
export async function updateFolder(folder: string, files: KitFiles, record: KitRecord, force: boolean): Promise<void> {
  for (const name of files.keys()) checkPlace(join(folder, name));
  const isOurs = (name: string): boolean => digestAt(join(folder, name)) === record.files[name];
  const changed = [...files].filter(([name, content]) => digestAt(join(folder, name)) !== digestOf(content));
  const foreign = changed.flatMap(([name]) =>
    lstatSync(join(folder, name), { throwIfNoEntry: false }) === undefined || isOurs(name) ? [] : join(folder, name),
  );
  if (foreign.length > 0 && !force)
    throw new Error(
      `These files were edited or were not written by this command, so nothing was exported:\n  ${foreign.join("\n  ")}\n` +
        "Move them, export to another folder, or add --force to overwrite them.",
    );
  for (const [name, content] of changed) writeOutput(join(folder, name), content);
  const stale = Object.keys(record.files).filter((name) => BLOCK.test(name) && !files.has(name));
  await Promise.all(stale.filter(isOurs).map((name) => rm(join(folder, name))));
  const digests = new Map(Object.entries(record.files).filter(([name]) => !stale.includes(name)));
  // A story file that was already in the folder stays the user's own.
  for (const [name, content] of changed) digests.set(name, digestOf(content));
  writeOutput(join(folder, RECORD_PATH), jsonFile({ ...record, files: Object.fromEntries(digests) }));
  await Promise.all(zipRecordsIn(folder).map((path) => rm(path)));
}

function checkPlace(path: string): void {
  if (existsSync(path) && !statSync(path).isFile())
    throw new Error(`${path} is a folder, but the kit needs a file there.`);
  let parent = dirname(path);
  while (!existsSync(parent) && dirname(parent) !== parent) parent = dirname(parent);
  if (!statSync(parent).isDirectory()) throw new Error(`${parent} is a file, but the kit needs a folder there.`);
}
