/** Encodes frames as a GIF, in Node or a browser. Each frame has its own palette and stores only changed pixels. */
import { GIFEncoder, nearestColorIndex, quantize } from "gifenc";

export interface Bitmap {
  readonly width: number;
  readonly height: number;
  /** RGBA. */
  readonly data: Uint8Array | Uint8ClampedArray;
}

/** GIF delays are in hundredths of a second. */
export const GIF_FRAMES_A_SECOND = 10;
/** How long the last frame is shown before the animation loops. */
const LAST_FRAME_MS = 2_000;
const UNCHANGED = 0;
const KEEP_FRAME = 1;

export async function gifOf<Frame>(
  frames: readonly Frame[],
  paint: (frame: Frame) => Bitmap | Promise<Bitmap>,
): Promise<Uint8Array<ArrayBuffer>> {
  const gif = GIFEncoder();
  let before: Uint32Array = new Uint32Array();
  for (const [i, frame] of frames.entries()) {
    const { width, height, data } = await paint(frame);
    const pixels = new Uint32Array(new Uint8Array(data).buffer);
    const { indices, palette } = changesOf(pixels, before);
    const delay = i === frames.length - 1 ? LAST_FRAME_MS : 1_000 / GIF_FRAMES_A_SECOND;
    gif.writeFrame(indices, width, height, {
      palette,
      delay,
      transparent: i > 0,
      transparentIndex: UNCHANGED,
      dispose: KEEP_FRAME,
    });
    before = pixels;
  }
  gif.finish();
  return gif.bytes();
}

/** The most common colours are kept exactly, because a slightly wrong background would leave visible trails. */
const EXACT_MAX = 64;
const rgbOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

function changesOf(pixels: Uint32Array, before: Uint32Array) {
  const changed: number[] = [];
  const counts = new Map<number, number>();
  for (let i = 0; i < pixels.length; i += 1) {
    const pixel = pixels[i] ?? 0;
    if (pixel === before[i]) continue;
    changed.push(i);
    counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  }
  const colors = [...counts].toSorted((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const rare = new Uint8Array(Uint32Array.from(colors.slice(EXACT_MAX)).buffer);
  const used = [...colors.slice(0, EXACT_MAX).map(rgbOf), ...(rare.length > 0 ? quantize(rare, 255 - EXACT_MAX) : [])];
  const places = new Map(colors.map((pixel) => [pixel, 1 + nearestColorIndex(used, rgbOf(pixel))]));
  const indices = new Uint8Array(pixels.length);
  for (const i of changed) indices[i] = places.get(pixels[i] ?? 0) ?? UNCHANGED;
  return { indices, palette: [rgbOf(0), ...used] };
}
