import { base64Of } from "../base64.ts";
import type { Packed } from "./manifest.ts";

/** The block that the page itself contains under this id. */
export function inlineBlock(id: string): Packed | null {
  const element = document.getElementById(id);
  return element && { bytes: Number(element.dataset["bytes"]), base64: element.textContent };
}

export async function packText(text: string): Promise<Packed> {
  const plain = new Blob([text]);
  const packed = await new Response(plain.stream().pipeThrough(new CompressionStream("deflate-raw"))).arrayBuffer();
  return { bytes: plain.size, base64: base64Of(new Uint8Array(packed)) };
}
