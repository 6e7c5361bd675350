/** The script that `npm run picture` runs in a blank Chromium page, because Node has no video encoder. */
import { saveFile } from "../../shared/ui/save-file.ts";
import { rasterize } from "./canvas.ts";
import { webmOf } from "./webm.ts";

Object.assign(globalThis, {
  saveWebm: async (frames: readonly string[], perSecond: number, width: number) =>
    saveFile(await webmOf(frames, perSecond, (svg) => rasterize(svg, width)), "run.webm"),
});
