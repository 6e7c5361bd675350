/** Exports a span of a run as GIF or WebM, in the browser. */
import type { Span } from "../../../engine/replay.ts";
import type { Playback } from "../../playback/playback.ts";
import { rasterize } from "../export/canvas.ts";
import { captureSpan } from "../export/capture.ts";
import type { Appearance } from "../export/draw/pen.ts";
import { GIF_FRAMES_A_SECOND, gifOf } from "../export/gif.ts";
import { framesOf, VIDEO_FRAMES_A_SECOND } from "../export/scenery.ts";
import { MESSAGES } from "./messages.ts";

export interface AnimationRequest extends Span {
  readonly as: "gif" | "webm";
  readonly seconds: number;
}

/** @param onProgress receives the progress from 0 to 1, and cancels the export by throwing */
export async function animationOf(
  playback: Playback,
  { as, seconds, ...span }: AnimationRequest,
  appearance: Appearance,
  onProgress: (part: number) => void,
): Promise<Blob> {
  if (as === "webm" && !("VideoEncoder" in globalThis)) throw new Error(MESSAGES[appearance.lang].noVideo);
  const [perSecond, width] = as === "gif" ? [GIF_FRAMES_A_SECOND, 800] : [VIDEO_FRAMES_A_SECOND, 1_280];
  const frames = framesOf(
    await captureSpan(playback, span, appearance.lang, seconds),
    span,
    appearance,
    perSecond * seconds,
  );
  let done = 0;
  const paint = (svg: string): Promise<CanvasRenderingContext2D> => {
    done += 1;
    onProgress(done / frames.length);
    return rasterize(svg, width);
  };
  if (as === "webm") return await (await import("../export/webm.ts")).webmOf(frames, perSecond, paint);
  const gif = await gifOf(frames, async (svg) => {
    const context = await paint(svg);
    return context.getImageData(0, 0, width, context.canvas.height);
  });
  return new Blob([gif], { type: "image/gif" });
}
