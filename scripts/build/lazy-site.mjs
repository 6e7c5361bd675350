/**
 * A site whose files are built on request. A browser shows nothing while it waits for a page, so a page that is not
 * ready is answered with a notice. Any other request waits for its target.
 */
import { setTimeout } from "node:timers/promises";
import { filesIn, NotReadyError } from "../../bin/server.mjs";
import { awaitedTarget, buildingNotice } from "./building-notice.mjs";

/** @typedef {Pick<import("./builder.mjs").Builder, "targets" | "files">} Builder */

/** A cached target is found within this time, so it needs no notice. */
const NOTICE_AFTER_MS = 500;

/**
 * The targets that may have a file, in the order in which they are tried.
 *
 * @param {Pick<Builder, "targets">} builder
 * @param {string} path
 */
export function targetsAt({ targets }, path) {
  const names = Object.keys(targets).filter((name) => targets[name]?.serves?.test(path));
  return names.length > 0 ? names : ["app"];
}

/**
 * @param {Builder} builder
 * @returns {import("../../bin/server.mjs").Site}
 */
export function lazySite(builder) {
  const { targets } = builder;
  /** @type {Map<string, Map<string, Buffer>>} by folder */
  const loaded = new Map();
  /**
   * A notice reloads when its build ends. If the build has failed, that reload must show the error and not start the
   * build again.
   *
   * @type {Map<string, unknown>}
   */
  const unseenErrors = new Map();

  /**
   * @param {string} name
   * @param {boolean} isPage
   * @returns {Promise<string | null>} the target's files, or null if a page should not wait for them
   */
  async function folderOf(name, isPage) {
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
    /** @type {Map<string, Buffer>} */
    let files = new Map();
    for (const name of [...needed, ...targetsAt(builder, path), ...targetsAt(builder, "/404.html")]) {
      const folder = await folderOf(name, isPage);
      if (folder === null) throw new NotReadyError(buildingNotice(name, targets[name]?.title ?? name, url));
      files = loaded.get(folder) ?? filesIn(folder);
      loaded.set(folder, files);
      if (files.has(path) || files.has(`${path}/index.html`)) break;
    }
    return files;
  };
}
