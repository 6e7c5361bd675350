import { FILE_LIMITS } from "../../../engine/index.ts";
import { storeFile } from "../../shared/link/file-handoff.ts";
import { siteUrl } from "../../shared/url/site.ts";

/** Run files open in the sandbox. If storage is blocked, the user at least arrives on a page that accepts the file. */
export async function openInSandbox(file: Blob): Promise<void> {
  // One byte over the limit is enough for the sandbox to refuse the file.
  await storeFile(file.slice(0, FILE_LIMITS.bytes + 1)).catch(() => null);
  location.assign(siteUrl("?sandbox=raft#file"));
}
