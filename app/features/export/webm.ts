/** Encodes frames as WebM with the browser's encoder. Each has its own timestamp, so a busy machine drops none. */
import { BufferTarget, Output, VideoSample, VideoSampleSource, WebMOutputFormat } from "mediabunny";
import { present } from "../../../engine/index.ts";

export async function webmOf(
  frames: readonly string[],
  perSecond: number,
  paint: (svg: string) => Promise<CanvasRenderingContext2D>,
): Promise<Blob> {
  const output = new Output({ format: new WebMOutputFormat(), target: new BufferTarget() });
  const source = new VideoSampleSource({ codec: "vp8", bitrate: 2_000_000 });
  output.addVideoTrack(source, { frameRate: perSecond });
  const add = async (svg: string, i: number): Promise<void> => {
    const sample = new VideoSample((await paint(svg)).canvas, { timestamp: i / perSecond, duration: 1 / perSecond });
    await source.add(sample).finally(() => sample.close());
  };
  await output.start();
  try {
    // oxlint-disable-next-line no-await-in-loop
    for (const [i, svg] of frames.entries()) await add(svg, i);
  } catch (error) {
    await output.cancel();
    throw error;
  }
  await output.finalize();
  return new Blob([present(output.target.buffer, "a video")], { type: "video/webm" });
}
