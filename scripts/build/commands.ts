/** The Node side of every command. It is bundled beside the files that it reads, so that the package has no dependencies. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, write } from "../lib/files.ts";
import { bundleChunks } from "../vite/bundle.ts";
import { writeStaticFonts } from "./font.ts";
import { guestAssets } from "./guest-cache.ts";
import { recordPackage } from "./notices.ts";
import type { Job } from "./targets.ts";

const ENTRIES = {
  node: "engine/node/index.ts",
  check: "app/cli/check/command.ts",
  worker: "app/cli/check/worker.ts",
  export: "app/cli/export/command.ts",
};
const FONTS = ["DejaVuSans", "DejaVuSans-Bold", "DejaVuSansMono", "DejaVuSansMono-Bold"];

export async function buildCommands({ files }: Job) {
  for (const output of await bundleChunks(ENTRIES, "node"))
    if (output.type === "chunk") write(join(files, output.fileName), output.code);

  const { wasm, ...scripts } = await guestAssets();
  write(join(files, "guest.wasm"), Buffer.from(wasm));
  write(join(files, "guest.json"), JSON.stringify(scripts));

  const fonts = join(ROOT, "node_modules/dejavu-fonts-ttf");
  write(join(files, "resvg.wasm"), readFileSync(join(ROOT, "node_modules/@resvg/resvg-wasm/index_bg.wasm")));
  for (const name of FONTS) write(join(files, `fonts/${name}.ttf`), readFileSync(join(fonts, `ttf/${name}.ttf`)));
  recordPackage(fonts);
  await writeStaticFonts(join(files, "fonts"));
}
