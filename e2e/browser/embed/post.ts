import { cp } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { write } from "../../../scripts/lib/files.ts";
import { SITE } from "../site.ts";

/** Writes `post.html` around pasted code: a reveal.js deck for a slide, and otherwise an article. Returns its file URL. */
export async function writePage(blog: string, code: string): Promise<string> {
  const reveal = `<link rel="stylesheet" href="reveal/reveal.css"><div class="reveal"><div class="slides">${code}</div></div>
    <script src="reveal/reveal.js"></script><script>Reveal.initialize()</script>`;
  const isDeck = code.startsWith("<section");
  if (isDeck) await cp(join(SITE, "examples/deck/reveal"), join(blog, "reveal"), { recursive: true });
  const head = '<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">';
  write(join(blog, "post.html"), head + (isDeck ? reveal : `<main style="width:720px">${code}</main>`));
  return pathToFileURL(join(blog, "post.html")).href;
}
