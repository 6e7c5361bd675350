/** Measures standalone HTML files for the size budget. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { pageAssembler } from "../../app/features/export/standalone-page.ts";
import { parsePlayerFile } from "../../app/shared/player/files.ts";
import { listFiles, readText } from "../lib/files.ts";

/**
 * An export that is too large would leave out its replay and so always fit. These sizes include the replay.
 *
 * @param site the folder of the built site
 * @returns the bytes of the file of each built-in story and slider
 */
export async function standaloneSizes(site: string): Promise<number[]> {
  const read = async (path: string): Promise<unknown> => parsePlayerFile(readText(site, path));
  const sizes: number[] = [];
  for (const name of listFiles(join(site, "replays"))) {
    const { default: unpacking } = await import(pathToFileURL(join(site, "replays", name)).href);
    const bundle = await unpacking;
    const pageWith = await pageAssembler(bundle, "en", read);
    sizes.push(Buffer.byteLength(await pageWith(bundle)));
  }
  return sizes;
}
