/** Renders one frame of a source as SVG or PNG, or a time range as GIF, WebM or MP4. */
import { SECOND } from "../../../engine/index.ts";
import { HOPS_SPAN_MAX } from "../../../engine/api/replay.ts";
import { framesOf, imageAt, lacksHops, STILL_SECONDS, VIDEO_FRAMES_A_SECOND } from "../../features/export/clip.ts";
import { GIF_FRAMES_A_SECOND, gifOf } from "../../features/export/gif.ts";
import { secondsOf } from "../../features/export/pacing.ts";
import type { ImageRequest } from "./arguments.ts";
import { figureSvg } from "./figure.ts";
import { createRasterizer } from "./rasterizer.ts";
import { find } from "./image-source.ts";

export type VideoEncoder = (video: {
  kind: "webm" | "mp4";
  frames: string[];
  perSecond: number;
  width: number;
}) => Promise<Uint8Array>;

async function momentSvg(request: ImageRequest): Promise<string> {
  const { clip, span } = await find({ ...request, seconds: STILL_SECONDS });
  return imageAt(clip, span.to, request);
}

/** @param assets the folder with the rasterizer and its fonts */
export async function renderImage(
  request: ImageRequest,
  assets: string,
  encodeVideo: VideoEncoder | undefined,
): Promise<string | Uint8Array> {
  const { kind, still, width, seconds, fonts } = request;
  const video = kind === ".webm" ? "webm" : kind === ".mp4" ? "mp4" : null;
  if (video !== null && encodeVideo === undefined)
    throw new Error(
      `${request.out}: ${video === "mp4" ? "MP4" : "WebM"} needs a browser. Use the page's Share dialog, or npm run picture in a clone.`,
    );
  if (still) {
    const svg = await (request.isFigure ? figureSvg : momentSvg)(request);
    if (kind === ".png") return (await createRasterizer(assets, fonts, [svg])).png(svg, width);
    return svg.replace(/width="(\d+)" height="(\d+)"/, (_, w, h) => `width="${width}" height="${(width * h) / w}"`);
  }
  const { clip, span } = await find(request);
  if (lacksHops(clip))
    process.stderr.write(
      `The run has more than ${HOPS_SPAN_MAX / SECOND} s or too many events, so its messages are not seen to travel. Choose less with --from and --to.\n`,
    );
  const perSecond = kind === ".gif" ? GIF_FRAMES_A_SECOND : VIDEO_FRAMES_A_SECOND;
  const length = { seconds: seconds ?? secondsOf(clip, span), perSecond };
  const frames = framesOf(clip, span, request, length).map((frame) => frame());
  if (video !== null && encodeVideo !== undefined) return await encodeVideo({ kind: video, frames, perSecond, width });
  const { bitmap } = await createRasterizer(assets, fonts, frames);
  return await gifOf(frames, (svg) => bitmap(svg, width));
}
