/** The examples that MDX and VitePress build. Nothing else needs those packages, so they have a lock file of their own. */
import { copyFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as runtime from "react/jsx-runtime";
import { renderToStaticMarkup } from "react-dom/server";
import { listFiles, readText, remove, ROOT, write } from "../lib/files.ts";
import { installPackages } from "../lib/install.ts";
import { exampleFiles } from "./examples.ts";
import { recordPackages, writeNotices } from "./notices.ts";
import type { Job } from "./targets.ts";

/** VitePress needs an absolute base. This placeholder is made relative in the output. */
const BASE = "/base.invalid/";

export async function installTools({ out }: Job) {
  for (const name of ["package.json", "package-lock.json"])
    copyFileSync(join(ROOT, "examples/embed", name), join(out, name));
  installPackages(out);
}

export async function buildToolExamples(job: Job) {
  const { source, save } = exampleFiles(job);
  const project = join(job.out, "project");
  write(join(project, "tools.mjs"), 'export { evaluate } from "@mdx-js/mdx"; export { build } from "vitepress";');
  symlinkSync(join(job.folderOf("example-tools"), "node_modules"), join(project, "node_modules"), "junction");
  const { evaluate, build } = await import(pathToFileURL(join(project, "tools.mjs")).href);

  const content = renderToStaticMarkup((await evaluate(source("mdx/page.mdx"), runtime)).default({}));
  save("mdx/index.html", source("mdx/index.html").replace("CONTENT", content));

  for (const path of ["index.md", ".vitepress/theme/index.js"]) write(join(project, path), source(`vitepress/${path}`));
  await build(project, { base: BASE, rollupOptions: { plugins: [recordPackages()] } });
  const built = join(project, ".vitepress/dist");
  for (const path of listFiles(built).filter((name) => /index\.html$|\.(?:js|css)$/.test(name))) {
    const base = path.endsWith(".js") ? '(new URL(".",location).pathname)' : '"./"';
    save(`vitepress/${path}`, readText(built, path).replaceAll(`"${BASE}"`, base).replaceAll(BASE, "./"));
  }
  writeNotices(join(job.files, "examples/vitepress"));
  await remove(project);
}
