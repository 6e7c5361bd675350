import type { Packed } from "./manifest.ts";

/** The block that the page itself contains under this id. */
export function inlineBlock(id: string): Packed | null {
  const element = document.getElementById(id);
  return element && { bytes: Number(element.dataset["bytes"]), base64: element.textContent };
}

export function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const { fromBase64 } = Uint8Array as { fromBase64?: (text: string) => Uint8Array<ArrayBuffer> };
  if (fromBase64 !== undefined) return fromBase64(base64);
  const letters = atob(base64);
  return new Uint8Array(letters.length).map((_, i) => letters.charCodeAt(i));
}

export async function packText(text: string): Promise<Packed> {
  const plain = new Blob([text]);
  const packed = await new Response(plain.stream().pipeThrough(new CompressionStream("deflate-raw"))).arrayBuffer();
  return { bytes: plain.size, base64: base64Of(new Uint8Array(packed)) };
}

export function base64Of(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}
