import { fileAt, siteHandler } from "../../bin/server.mjs";
import { Builder } from "../build/builder.mjs";
import { lazySite, targetsAt } from "../build/lazy-site.mjs";
import { readText, ROOT } from "../lib/files.mjs";

/**
 * Gives the development server the generated parts of the site, rebuilt on request after a change.
 *
 * @returns {import("vite").Plugin}
 */
export function devSite() {
  const routes = new Builder();
  /** @type {Promise<import("../../bin/server.mjs").Site> | undefined} */
  let site;
  return {
    name: "dev-site",
    watchChange() {
      site = undefined;
    },
    configureServer(server) {
      const open = async () =>
        lazySite(new Builder({ devIndex: await server.transformIndexHtml("/", readText(ROOT, "index.html")) }));
      const handler = siteHandler(async (path, request) => (await (site ??= open()))(path, request));
      server.middlewares.use((request, response, next) =>
        targetsAt(routes, fileAt(request.url ?? "/")).includes("app") ? next() : handler(request, response),
      );
    },
  };
}
