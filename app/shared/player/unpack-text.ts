import { inflateSync } from "fflate";
import type { Packed } from "./manifest.ts";
import { bytesOf } from "../base64.ts";

/** The player's loader contains this function, and fflate is a third of the size of pako, which links need. */
export function unpackText({ base64, bytes }: Packed): string {
  return new TextDecoder().decode(inflateSync(bytesOf(base64), { out: new Uint8Array(bytes) }));
}
