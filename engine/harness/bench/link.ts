import { deflateRawSync } from "node:zlib";
import { ENGINE_VERSION } from "../../scenario/version.ts";
import type { RecordedRun } from "./recordings.ts";

/** The fragment that brings a page to the moment of a recording, as `app/shared/link/link.ts` reads it. */
export function linkTo({ spec, commands, at, n, hash }: RecordedRun): string {
  const body = JSON.stringify({ v: ENGINE_VERSION, ...spec, commands, at, n, hash, view: {} });
  return `#s=1.${deflateRawSync(body, { level: 9 }).toString("base64url")}`;
}
