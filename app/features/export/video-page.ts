/** The script that `npm run picture` runs in a blank Chromium page, because Node has no video encoder. */
import { saveFile } from "../../shared/ui/save-file.ts";
import { paintImage } from "./image.ts";
import { canEncode, type VideoKind, videoOf } from "./video.ts";

Object.assign(globalThis, {
  canEncode,
  saveVideo: async (kind: VideoKind, frames: readonly string[], perSecond: number, width: number) =>
    saveFile(await videoOf(kind, frames, perSecond, (svg) => paintImage(svg, width)), `run.${kind}`),
});
