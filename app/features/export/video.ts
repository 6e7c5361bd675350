/** Encodes frames with the browser's video encoder. Each has its own timestamp, so a busy machine drops none. */
import {
  BufferTarget,
  canEncodeVideo,
  Mp4OutputFormat,
  Output,
  Quality,
  VideoSample,
  VideoSampleSource,
  WebMOutputFormat,
} from "mediabunny";
import { present } from "../../../engine/index.ts";
import { fittedInto } from "./crop.ts";

export type VideoKind = "webm" | "mp4";

/** PowerPoint and Keynote play H.264, and their slides have this shape. */
const SLIDE = { width: 1_920, height: 1_080 };
const ENCODINGS = {
  webm: { codec: "vp8", quality: new Quality({ bitrate: 2_000_000 }) },
  mp4: { codec: "avc", quality: new Quality({ bitrate: 5_000_000 }) },
} as const;

export async function canEncode(kind: VideoKind): Promise<boolean> {
  const { codec, quality } = ENCODINGS[kind];
  return await canEncodeVideo(codec, { ...SLIDE, quality });
}

export async function videoOf<Frame>(
  kind: VideoKind,
  frames: readonly Frame[],
  perSecond: number,
  paint: (frame: Frame) => Promise<CanvasRenderingContext2D>,
): Promise<Blob> {
  const format = kind === "mp4" ? new Mp4OutputFormat({ fastStart: "in-memory" }) : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new VideoSampleSource(ENCODINGS[kind]);
  output.addVideoTrack(source, { frameRate: perSecond });
  const add = async (frame: Frame, i: number): Promise<void> => {
    const { canvas } = await paint(frame);
    const sample = new VideoSample(kind === "mp4" ? onSlide(canvas) : canvas, {
      timestamp: i / perSecond,
      duration: 1 / perSecond,
    });
    await source.add(sample).finally(() => sample.close());
  };
  await output.start();
  try {
    for (const [i, frame] of frames.entries()) await add(frame, i);
  } catch (error) {
    await output.cancel();
    throw error;
  }
  await output.finalize();
  return new Blob([present(output.target.buffer, "a video")], { type: `video/${kind}` });
}

/** Centres a frame on a slide that has the colour of the frame's corner. */
function onSlide(frame: HTMLCanvasElement): HTMLCanvasElement {
  const slide = Object.assign(document.createElement("canvas"), SLIDE);
  const context = present(slide.getContext("2d", { willReadFrequently: true }), "a canvas");
  const { x, y, width, height } = fittedInto(SLIDE, frame);
  context.drawImage(frame, 2, 2, 1, 1, 0, 0, SLIDE.width, SLIDE.height);
  context.drawImage(frame, x, y, width, height);
  return slide;
}
