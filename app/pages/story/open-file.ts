import { FILE_LIMITS } from "../../../engine/index.ts";
import { siteUrl } from "../../shared/url/site.ts";

/** Run files open in the sandbox. If storage is blocked, the user at least arrives on a page that accepts the file. */
export function openInSandbox(file: Blob): void {
  void import("../../shared/link/file-handoff.ts")
    // One byte over the limit is enough for the sandbox to refuse the file.
    .then(({ handOver }) => handOver(file.slice(0, FILE_LIMITS.bytes + 1)))
    .catch(() => null)
    .then(() => location.assign(siteUrl("?sandbox=raft#file")));
}
