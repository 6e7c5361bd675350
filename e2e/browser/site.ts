import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { folderSite, listen, siteHandler } from "../../bin/server.mjs";
import { remove, ROOT } from "../../scripts/lib/files.ts";

/** The folder of the site under test. */
export const SITE = process.env["E2E_SITE"] ?? join(ROOT, "dist");

/**
 * Playwright's global setup: serves the site on a free port, and makes a temporary folder outside the repository for
 * all workers. Workers load the config afterwards, and so see both.
 */
export default async function serveSite(): Promise<() => Promise<void>> {
  const { server, host } = await listen(0);
  server.on("request", siteHandler(folderSite(SITE)));
  process.env["E2E_URL"] = `http://${host}`;
  const temporary = (process.env["E2E_TEMP"] = mkdtempSync(join(tmpdir(), "lockstep-user-")));
  return async () => {
    server.close().closeAllConnections();
    await remove(temporary);
  };
}
