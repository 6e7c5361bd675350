/** `docs/` on the site, which `app/pages/learn/manual` renders from the repository's Markdown. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFiles, readText, ROOT, write } from "../lib/files.ts";
import { importSource } from "../vite/bundle.ts";
import { pageShell } from "./catalogue.ts";
import { finishPage } from "./hosting.ts";
import type { Job } from "./targets.ts";

export async function buildManual({ files }: Job) {
  const { manualOf }: typeof import("../../app/pages/learn/manual/pages.tsx") = await importSource(
    "app/pages/learn/manual/pages.tsx",
  );
  const docs = listFiles(join(ROOT, "docs")).map((name) => `docs/${name}`);
  const pages = [...docs.filter((path) => path.endsWith(".md")), "ARCHITECTURE.md", "CONTRIBUTING.md"];
  const sources = new Map(pages.map((path) => [path, readText(ROOT, path)]));
  for (const [path, text] of manualOf(sources, await pageShell(readText(ROOT, "index.html"))))
    write(join(files, path), finishPage(path, text));
  // Some images are only the README's.
  for (const image of docs.filter((path) => path.startsWith("docs/images/")))
    if ([...sources.values()].some((text) => text.includes(image.slice("docs/".length))))
      write(join(files, image), readFileSync(join(ROOT, image)));
}
