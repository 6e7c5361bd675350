/** A stretch of time as GIF or WebM, in the page. */
import type { Span } from "../../../engine/replay.ts";
import { painted } from "../export/canvas.ts";
import type { Looks } from "../export/draw/pen.ts";
import { GIF_FRAMES_A_SECOND, gifOf } from "../export/gif.ts";
import { framesOf, VIDEO_FRAMES_A_SECOND } from "../export/scenery.ts";
import type { Source } from "./source.ts";
import { WORDS } from "./messages.ts";

export interface Stretch extends Span {
  readonly as: "gif" | "webm";
  readonly seconds: number;
}

/** @param onPart hears how far it is, from 0 to 1, and ends it by throwing */
export async function movingOf(
  source: Source,
  { as, seconds, ...span }: Stretch,
  looks: Looks,
  onPart: (part: number) => void,
): Promise<Blob> {
  if (as === "webm" && !("VideoEncoder" in globalThis)) throw new Error(WORDS[looks.lang].noVideo);
  const [perSecond, width] = as === "gif" ? [GIF_FRAMES_A_SECOND, 800] : [VIDEO_FRAMES_A_SECOND, 1_280];
  const frames = framesOf(await source.scenery(span, looks, seconds), span, looks, perSecond * seconds);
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
