import type { Plugin } from "vite";
import { fileAt, type Site, siteHandler } from "../../bin/server.mjs";
import { Builder } from "../build/builder.ts";
import { lazySite, targetsAt } from "../build/lazy-site.ts";
import { readText, ROOT } from "../lib/files.ts";

/** Gives the development server the generated parts of the site, rebuilt on request after a change. */
export function devSite(): Plugin {
  const routes = new Builder();
  let site: Promise<Site> | undefined;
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
