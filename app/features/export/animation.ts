/** Renders part of a run as a GIF, WebM or MP4 file, in the browser. */
import type { TimeSpan } from "../../../engine/api/replay.ts";
import { yieldToEventLoop } from "../../playback/engine/engine.ts";
import type { OutgoingRun } from "../../playback/outgoing.ts";
import { paintImage } from "./image.ts";
import { captureSpan } from "./capture.ts";
import { framesOf, type LazyFrame, VIDEO_FRAMES_A_SECOND } from "./clip.ts";
import type { Appearance } from "../../views/image/style.ts";
import { GIF_FRAMES_A_SECOND, gifOf } from "./gif.ts";

const WIDTHS = { gif: 800, webm: 1_280, mp4: 1_920 };

export interface AnimationRequest extends TimeSpan {
  readonly as: keyof typeof WIDTHS;
  readonly seconds: number;
}

/** @param onProgress receives the progress from 0 to 1, and cancels the export by throwing */
export async function animationOf(
  run: OutgoingRun,
  { as, seconds, ...span }: AnimationRequest,
  appearance: Appearance,
  onProgress: (part: number) => void,
): Promise<Blob> {
  const perSecond = as === "gif" ? GIF_FRAMES_A_SECOND : VIDEO_FRAMES_A_SECOND;
  const width = WIDTHS[as];
  const clip = await captureSpan(run, span, appearance.lang, seconds);
  const frames = framesOf(clip, span, appearance, { seconds, perSecond });
  let done = 0;
  const paint = async (frame: LazyFrame): Promise<CanvasRenderingContext2D> => {
    // Decoding an SVG may finish within the same task, and the page could then neither draw nor handle a click.
    await yieldToEventLoop();
    done += 1;
    onProgress(done / frames.length);
    return await paintImage(frame(), width);
  };
  if (as !== "gif") return await (await import("./video.ts")).videoOf(as, frames, perSecond, paint);
  const gif = await gifOf(frames, async (frame) => {
    const context = await paint(frame);
    return context.getImageData(0, 0, width, context.canvas.height);
  });
  return new Blob([gif], { type: "image/gif" });
}
