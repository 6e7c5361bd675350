/** The site's `examples/`. In their sources, `PASTE kind story` marks where a writer pastes the Embed dialog's snippet. */
import { basename, join } from "node:path";
import { snippetFor } from "../../app/features/share/embed/snippets.ts";
import { UserError } from "../../bin/errors.mjs";
import { readText, ROOT, write } from "../lib/files.ts";
import { recordPackage } from "./notices.ts";
import { readReplays } from "./stories.ts";
import type { Job } from "./targets.ts";

/** Snippets need an absolute URL. This placeholder is made relative in the output, so the site can be hosted anywhere. */
const SITE = "https://site.invalid/";

export async function buildExamples(job: Job) {
  const { source, save } = exampleFiles(job);
  for (const path of [
    "index.html",
    "page.css",
    "article/index.html",
    "deck/index.html",
    "sdk/index.html",
    "tutorial/index.html",
  ])
    save(path, source(path));
  const reveal = join(ROOT, "node_modules/reveal.js");
  recordPackage(reveal);
  for (const path of ["dist/reveal.js", "dist/reveal.css", "LICENSE"])
    save(`deck/reveal/${basename(path)}`, readText(reveal, path));
}

export function exampleFiles({ files, folderOf }: Job): {
  source: (path: string) => string;
  save: (path: string, text: string) => void;
} {
  const titles = new Map(readReplays(folderOf("replays")).map(({ story }) => [story.id, story.script.title[0]]));
  return {
    source: (path) =>
      readText(ROOT, "examples/embed", path).replaceAll(/PASTE (\S+) (\S+)/g, (_, kind, story) => {
        const title = titles.get(story)?.replaceAll("\n", " ");
        if (title === undefined) throw new UserError(`examples/embed/${path} names an unknown story: ${story}.`);
        return snippetFor(kind, { site: SITE, title, lang: "en", named: { story } });
      }),
    save: (path, text) => write(join(files, "examples", path), text.replaceAll(SITE, "../../")),
  };
}
