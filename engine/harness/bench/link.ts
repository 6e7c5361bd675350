import { deflateRawSync } from "node:zlib";
import { ENGINE_VERSION } from "../../scenario/version.ts";
import type { RecordedRun } from "./recordings.ts";

/** The URL fragment that opens a recorded run at its position, in the format of `app/shared/link/link.ts`. */
export function linkTo({ spec, commands, at, n, hash }: RecordedRun): string {
  const body = JSON.stringify({ v: ENGINE_VERSION, ...spec, commands, at, n, hash, view: {} });
  return `#s=1.${deflateRawSync(body, { level: 9 }).toString("base64url")}`;
}
