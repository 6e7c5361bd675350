import { fileAt, siteHandler } from "../../bin/server.mjs";
import { Builder } from "../build/builder.mjs";
import { lazySite, targetAt } from "../build/on-demand.mjs";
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
      const handler = siteHandler(async (path) => (await (site ??= open()))(path));
      server.middlewares.use((request, response, next) =>
        targetAt(routes, fileAt(request.url ?? "/")) === "app" ? next() : handler(request, response),
      );
    },
  };
}
