/** What `npm run picture` puts into an empty page of Chromium: Node has no encoder for video. */
import { saveFile } from "../../shared/ui/save-file.ts";
import { painted } from "./canvas.ts";
import { webmOf } from "./webm.ts";

Object.assign(globalThis, {
  saveWebm: async (frames: readonly string[], perSecond: number, width: number) =>
    saveFile(await webmOf(frames, perSecond, (svg) => painted(svg, width)), "run.webm"),
});
