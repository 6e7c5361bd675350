import { join } from "node:path";
import { folderSite, listen, siteHandler } from "../bin/server.mjs";
import { ROOT } from "../scripts/lib/files.mjs";

/** The folder of the site under test. */
export const SITE = process.env["E2E_SITE"] ?? join(ROOT, "dist");

/** Playwright's global setup: serves the site on a free port. Workers load the config afterwards, and so see the URL. */
export default async function serveSite(): Promise<() => void> {
  const { server, host } = await listen(0);
  server.on("request", siteHandler(folderSite(SITE)));
  process.env["E2E_URL"] = `http://${host}`;
  return () => server.close().closeAllConnections();
}
