import { FILE_LIMITS } from "../../../engine/index.ts";
import { handOver } from "./file-handoff.ts";
import { siteUrl } from "../url/site.ts";

/** A run opens in the sandbox. Where nothing may be stored, the reader is at least where the file can be dropped. */
export async function openInSandbox(file: Blob): Promise<void> {
  // One byte too many is enough to be refused there.
  await handOver(file.slice(0, FILE_LIMITS.bytes + 1)).catch(() => null);
  location.assign(siteUrl("?sandbox=raft#file"));
}
