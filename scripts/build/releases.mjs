/** Publishes an older engine's pages under `v7/`, with a script that tells the reader which engine this is. */
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { readText, write } from "../lib/files.mjs";
import { bundleScript } from "../vite/bundle.mjs";
import { afterPolicy, withInlineScript } from "../vite/policy.mjs";
import { fitForHosts, SMALLEST_GIF } from "./hosting.mjs";
import { noticesComment, writeNotices } from "./notices.mjs";

/**
 * @param {import("./targets.mjs").Job} job
 * @param {number} engine
 */
export async function buildReleasePages({ files, folderOf }, engine) {
  const [built, folder] = [folderOf(`engine-${engine}`), join(files, `v${engine}`)];
  const script = await bundleScript("app/shared/link/release-page.ts");
  const attribute = ` data-engine="${engine}"`;
  await cp(join(built, "files"), folder, { recursive: true });
  write(join(folder, "here.gif"), SMALLEST_GIF);
  write(join(folder, "release.js"), script);
  const index = afterPolicy(readText(folder, "index.html"), `<script${attribute} src="./release.js"></script>`);
  write(join(folder, "index.html"), fitForHosts("index.html", index));
  const embed = withInlineScript(readText(folder, "embed.html"), script, attribute);
  write(join(folder, "embed.html"), embed + noticesComment([built]));
  writeNotices(folder, [built]);
}
