/**
 * Checks that the docs' links, anchors, paths, npm scripts and story ids exist, and that the code names only existing
 * pages.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { anchorOf, targetOf } from "../../app/pages/learn/manual/paths.ts";
import { ALL_STORIES } from "../../engine/story/catalog.ts";
import { listFiles, ROOT } from "../lib/files.ts";

const DOCS = listFiles(join(ROOT, "docs"));
const PAGES = [
  "README.md",
  "ARCHITECTURE.md",
  "CONTRIBUTING.md",
  ...DOCS.filter((name) => name.endsWith(".md")).map((name) => `docs/${name}`),
];
const TOP = /^(?:app|engine|e2e|docs|public|recordings|scripts|bin|\.ci)\//;
const { scripts, files: packaged }: { scripts: Record<string, string>; files: string[] } = JSON.parse(
  read("package.json"),
);
/** `my-pause` is a tutorial's example. */
const stories = new Set([...ALL_STORIES.map(({ id }) => id), "my-pause"]);

describe.each(PAGES)("%s", (page) => {
  const text = read(page);

  it("links to existing files and headings", () => {
    const broken = all(text, /\]\((?!https?:)([^)\s]+)\)/g).filter((link) => {
      const [path = "", heading] = link.split("#");
      const file = path === "" ? page : join(dirname(page), path);
      return !existsSync(join(ROOT, file)) || (heading !== undefined && !anchors(read(file)).includes(heading));
    });
    expect(broken).toEqual([]);
  });

  it("links only to files that the package has too", () => {
    const targets = all(text, /\]\((?!https?:|#)([^)#\s]+)/g).map((link) => targetOf(link, page).file);
    const shipped = [...packaged, "README.md", "LICENSE"];
    expect(targets.filter((file) => !shipped.includes(file.split("/")[0] ?? ""))).toEqual([]);
  });

  it("names existing files and folders", () => {
    const named = all(text, /`([\w./-]+)`/g).filter((path) => TOP.test(path));
    expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  it("names existing npm scripts", () => {
    const named = [...all(text, /npm run ([\w:-]+)/g), ...all(text, /npm (start|test)\b/g)];
    expect(named.filter((name) => !Object.hasOwn(scripts, name))).toEqual([]);
  });

  it("never lets npm fetch a package called lockstep, or npx fetch any", () => {
    expect(all(text, /(npx (?!--no-install )\S+|npm (?:i|install|exec) (?:-\S+ )*lockstep(?![\w-]))/g)).toEqual([]);
  });

  it("names existing stories", () => {
    const named = all(text, /[?&]story=([\w.-]*\w)/g);
    expect(named.filter((id) => !stories.has(id))).toEqual([]);
  });
});

it("the index lists every page", () => {
  const index = read("docs/README.md");
  expect(DOCS.filter((name) => /\/.+\.md$/.test(name) && !index.includes(`](${name})`))).toEqual([]);
});

it("every image is used", () => {
  const text = PAGES.map(read).join("\n");
  expect(DOCS.filter((name) => name.startsWith("images/") && !text.includes(`${name})`))).toEqual([]);
});

it("a guide has at most 1,200 words", () => {
  const lengths = PAGES.filter((page) => page.startsWith("docs/guides/")).map((page) => ({
    page,
    words: read(page).split(/\s+/).length,
  }));
  expect(lengths.filter(({ words }) => words > 1_200)).toEqual([]);
});

it("the code names existing pages", () => {
  const files = ["app", "engine", "scripts", "bin"].flatMap(sources);
  const named = files.flatMap((file) => all(read(file), /\b(docs\/[\w/-]+\.md)\b/g));
  expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
});

function read(path: string) {
  return readFileSync(join(ROOT, path), "utf8");
}

/** @param pattern with one group */
function all(text: string, pattern: RegExp) {
  return [...text.matchAll(pattern)].map(([, found]) => found ?? "");
}

function anchors(text: string) {
  return all(text, /^#+ (.+)$/gm).map(anchorOf);
}

function sources(folder: string) {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(?:tsx?|mjs)$/.test(name))
    .map((name) => `${folder}/${name}`);
}
