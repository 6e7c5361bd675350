/**
 * A site whose files are built on request. A browser shows nothing while it waits for a page, so a page that is not
 * ready is answered with a notice. Any other request waits for its target.
 */
import { setTimeout } from "node:timers/promises";
import { filesIn, NotReadyError, type Site } from "../../bin/server.mjs";
import type { Builder } from "./builder.ts";
import { awaitedTarget, buildingNotice } from "./building-notice.ts";

/** A cached target is found within this time, so it needs no notice. */
const NOTICE_AFTER_MS = 500;

/** The targets that may have a file, in the order in which they are tried. */
export function targetsAt({ targets }: Pick<Builder, "targets">, path: string) {
  const names = Object.keys(targets).filter((name) => targets[name]?.serves?.test(path));
  return names.length > 0 ? names : ["app"];
}

export function lazySite(builder: Pick<Builder, "targets" | "files">): Site {
  const { targets } = builder;
  /** By folder. */
  const loaded = new Map<string, Map<string, Buffer>>();
  /**
   * A notice reloads when its build ends. If the build has failed, that reload must show the error and not start the
   * build again.
   */
  const unseenErrors = new Map<string, unknown>();

  /** @returns the target's files, or null if a page should not wait for them */
  async function folderOf(name: string, isPage: boolean): Promise<string | null> {
    if (!isPage) return await builder.files(name);
    const error = unseenErrors.get(name);
    if (unseenErrors.delete(name)) throw error;
    return await Promise.race([builder.files(name), setTimeout(NOTICE_AFTER_MS, null)]);
  }

  return async (path, request) => {
    const url = request?.url ?? path;
    const awaited = awaitedTarget(url);
    if (Object.hasOwn(targets, awaited)) {
      await builder.files(awaited).catch((error) => unseenErrors.set(awaited, error));
      return new Map([[path, Buffer.alloc(0)]]);
    }
    const isPage = request?.headers.accept?.startsWith("text/html") === true;
    const needed = Object.keys(targets).filter((name) => isPage && targets[name]?.neededBy?.test(url));
    let files = new Map<string, Buffer>();
    for (const name of [...needed, ...targetsAt(builder, path), ...targetsAt(builder, "/404.html")]) {
      const folder = await folderOf(name, isPage);
      if (folder === null) throw new NotReadyError(buildingNotice(name, targets[name]?.title ?? name, url));
      files = loaded.getOrInsertComputed(folder, filesIn);
      if (files.has(path) || files.has(`${path}/index.html`)) break;
    }
    return files;
  };
}
