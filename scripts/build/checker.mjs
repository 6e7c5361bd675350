import { join } from "node:path";
import { write } from "../lib/files.mjs";
import { bundle } from "../vite/bundle.mjs";
import { guestAssets } from "./guest.mjs";
import { writeNotices } from "./notices.mjs";

/**
 * `lockstep check` is two files, the command and its worker, beside the runtime for programs.
 *
 * @param {import("./targets.mjs").Job} job
 */
export async function buildChecker({ files }) {
  const { wasm, ...rest } = await guestAssets();
  write(join(files, "check.mjs"), (await bundle("app/cli/check/command.ts", "node")).code);
  write(join(files, "worker.mjs"), (await bundle("app/cli/check/worker.ts", "node")).code);
  write(join(files, "guest.wasm"), Buffer.from(wasm));
  write(join(files, "guest.json"), JSON.stringify(rest));
  writeNotices(files);
}
