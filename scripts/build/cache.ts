/**
 * A store of immutable build results, one folder per name and key. A result is written under a temporary name and renamed
 * when complete, so an interrupted or concurrent build never exposes a partial result.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, utimesSync } from "node:fs";
import { rename } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { digest, listFiles, remove, write } from "../lib/files.ts";

const RESULTS_KEPT = 4;
const ABANDONED_AFTER_MS = 3_600_000;

/**
 * @param store the folder for all results of one name
 * @param keyOf hashes the inputs as they are now
 * @returns the result's folder; its file `digest` identifies the content
 */
export async function cached(
  store: string,
  keyOf: () => string,
  make: (folder: string) => Promise<void>,
): Promise<string> {
  const key = keyOf();
  const result = join(store, key);
  if (existsSync(result)) {
    utimesSync(result, new Date(), new Date());
    return result;
  }
  mkdirSync(store, { recursive: true });
  await prune(store);
  const partial = mkdtempSync(join(store, "partial-"));
  try {
    await make(partial);
    // An input that was edited meanwhile would be stored under the wrong key.
    if (keyOf() !== key) return await cached(store, keyOf, make);
    const contents = listFiles(partial).map((name) => `${name} ${digest(readFileSync(join(partial, name)))}`);
    write(join(partial, "digest"), digest(contents.join()));
    await publish(partial, result);
    return result;
  } finally {
    await remove(partial);
  }
}

/** Renames a finished folder into place, unless another process was first. */
export async function publish(from: string, to: string) {
  for (let attempt = 1; !existsSync(to); attempt += 1)
    await rename(from, to).catch(async (error) => {
      // On Windows a virus scanner can hold new files open for a moment.
      if (attempt === 10) throw error;
      await setTimeout(100 * attempt);
    });
}

async function prune(store: string) {
  const entries = readdirSync(store)
    .map((name) => ({ name, usedMs: statSync(join(store, name), { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.usedMs - a.usedMs);
  let results = 0;
  for (const { name, usedMs } of entries) {
    if (name.startsWith("partial-")) {
      if (Date.now() - usedMs > ABANDONED_AFTER_MS) await remove(join(store, name));
    } else if ((results += 1) >= RESULTS_KEPT) {
      // Deleting is not atomic either. If the rename fails, the result is in use or already gone.
      const doomed = join(store, `partial-${name}`);
      await rename(join(store, name), doomed).then(
        () => remove(doomed),
        () => undefined,
      );
    }
  }
}

export function hasResults(store: string) {
  return existsSync(store) && readdirSync(store).some((name) => !name.startsWith("partial-"));
}
