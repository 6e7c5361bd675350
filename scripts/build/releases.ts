/** Publishes an older engine's pages under `v7/`, with a script that tells the reader which engine this is. */
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { readText, write } from "../lib/files.ts";
import { bundleScript } from "../vite/bundle.ts";
import { afterPolicy, withInlineScript } from "../vite/policy.ts";
import { fitForHosts, SMALLEST_GIF } from "./hosting.ts";
import { noticesComment, writeNotices } from "./notices.ts";
import type { Job } from "./targets.ts";

export async function buildReleasePages({ files, folderOf }: Job, engine: number) {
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
