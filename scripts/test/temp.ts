import { mkdtempSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { remove, write } from "../lib/files.ts";

/**
 * A folder for one unit test, with a space and a Chinese character in its path.
 *
 * @param files objects are written as JSON
 */
export function tempFolder(files: Record<string, string | object> = {}) {
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), "lockstep 锁-")));
  onTestFinished(() => remove(folder));
  for (const [path, content] of Object.entries(files))
    write(join(folder, path), typeof content === "string" ? content : JSON.stringify(content));
  return folder;
}
