import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, write } from "../lib/files.mjs";
import { bundle } from "../vite/bundle.mjs";
import { recordPackage, writeNotices } from "./notices.mjs";

const FONTS = ["DejaVuSans", "DejaVuSans-Bold", "DejaVuSansMono", "DejaVuSansMono-Bold"];

/**
 * `lockstep export` is one file beside its rasterizer and fonts, so that the package has no dependencies.
 *
 * @param {import("./targets.mjs").Job} job
 */
export async function buildExporter({ files }) {
  const [resvg, fonts] = [join(ROOT, "node_modules/@resvg/resvg-wasm"), join(ROOT, "node_modules/dejavu-fonts-ttf")];
  write(join(files, "export.mjs"), (await bundle("app/cli/export/command.ts", "node")).code);
  write(join(files, "resvg.wasm"), readFileSync(join(resvg, "index_bg.wasm")));
  for (const name of FONTS) write(join(files, `fonts/${name}.ttf`), readFileSync(join(fonts, `ttf/${name}.ttf`)));
  recordPackage(fonts);
  writeNotices(files);
}
