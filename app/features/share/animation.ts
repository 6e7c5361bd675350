/** A stretch of time as GIF or WebM, in the page. */
import type { Span } from "../../../engine/replay.ts";
import type { Playback } from "../../playback/playback.ts";
import { painted } from "../export/canvas.ts";
import { captureSpan } from "../export/capture.ts";
import type { Looks } from "../export/draw/pen.ts";
import { GIF_FRAMES_A_SECOND, gifOf } from "../export/gif.ts";
import { framesOf, VIDEO_FRAMES_A_SECOND } from "../export/scenery.ts";
import { MESSAGES } from "./messages.ts";

export interface Stretch extends Span {
  readonly as: "gif" | "webm";
  readonly seconds: number;
}

/** @param onPart hears how far it is, from 0 to 1, and ends it by throwing */
export async function animationOf(
  playback: Playback,
  { as, seconds, ...span }: Stretch,
  looks: Looks,
  onPart: (part: number) => void,
): Promise<Blob> {
  if (as === "webm" && !("VideoEncoder" in globalThis)) throw new Error(MESSAGES[looks.lang].noVideo);
  const [perSecond, width] = as === "gif" ? [GIF_FRAMES_A_SECOND, 800] : [VIDEO_FRAMES_A_SECOND, 1_280];
  const frames = framesOf(await captureSpan(playback, span, looks.lang, seconds), span, looks, perSecond * seconds);
  let done = 0;
  const paint = (svg: string): Promise<CanvasRenderingContext2D> => {
    done += 1;
    onPart(done / frames.length);
    return painted(svg, width);
  };
  if (as === "webm") return await (await import("../export/webm.ts")).webmOf(frames, perSecond, paint);
  const gif = await gifOf(frames, async (svg) => {
    const context = await paint(svg);
    return context.getImageData(0, 0, width, context.canvas.height);
  });
  return new Blob([gif], { type: "image/gif" });
}
