import { deflateRawSync } from "node:zlib";
import type { Build } from "./build.ts";
import type { RecordedRun } from "./recordings.ts";

/** The URL fragment that opens a recorded run at its position, in the format of `app/shared/link/link.ts`. */
export async function linkTo(build: Build, { spec, commands, at, n, hash }: RecordedRun): Promise<string> {
  const { ENGINE_VERSION } = await build.import<typeof import("../../engine/run/version.ts")>("engine/run/version.ts");
  const body = JSON.stringify({ v: ENGINE_VERSION, ...spec, commands, at, n, hash, view: {} });
  return `#s=1.${deflateRawSync(body, { level: 9 }).toString("base64url")}`;
}
