/**
 * What rots in docs, held: links and anchors lead somewhere, files, commands and stories that they name are there, and so
 * are the pages that the code names.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { ALL_STORIES } from "../../engine/story/catalog.ts";
import { ROOT } from "../lib/files.mjs";

const PAGES = ["README.md", "ARCHITECTURE.md", ...readdirSync(join(ROOT, "docs")).map((name) => `docs/${name}`)];
const TOP = /^(?:app|engine|e2e|docs|public|recordings|scripts|bin|\.ci)\//;
/** @type {{ scripts: Record<string, string> }} */
const { scripts } = JSON.parse(read("package.json"));
/** The last is the example of a story that somebody writes. */
const stories = new Set([...ALL_STORIES.map(({ id }) => id), "my-pause"]);

describe.each(PAGES)("%s", (page) => {
  const text = read(page);

  it("links to files and headings that are there", () => {
    const broken = all(text, /\]\((?!https?:)([^)\s]+)\)/g).filter((link) => {
      const [path = "", heading] = link.split("#");
      const file = path === "" ? page : join(dirname(page), path);
      return !existsSync(join(ROOT, file)) || (heading !== undefined && !anchors(read(file)).includes(heading));
    });
    expect(broken).toEqual([]);
  });

  it("names files and folders that are there", () => {
    const named = all(text, /`([\w./-]+)`/g).filter((path) => TOP.test(path));
    expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  it("names commands that npm has", () => {
    const named = [...all(text, /npm run ([\w:-]+)/g), ...all(text, /npm (start|test)\b/g)];
    expect(named.filter((name) => !Object.hasOwn(scripts, name))).toEqual([]);
  });

  it("never lets npm fetch a package called lockstep, or npx fetch any", () => {
    expect(all(text, /(npx (?!--no-install )\S+|npm (?:i|install|exec) (?:-\S+ )*lockstep(?![\w-]))/g)).toEqual([]);
  });

  it("names stories that can be told", () => {
    const named = all(text, /[?&]story=([\w.-]*\w)/g);
    expect(named.filter((id) => !stories.has(id))).toEqual([]);
  });
});

it("the code names pages that are there", () => {
  const files = ["package.json", ...["app", "engine", "scripts", "bin"].flatMap(sources)];
  const named = files.flatMap((file) => all(read(file), /\b(docs\/[\w-]+\.md)\b/g));
  expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
});

/** @param {string} path */
function read(path) {
  return readFileSync(join(ROOT, path), "utf8");
}

/**
 * @param {string} text
 * @param {RegExp} pattern with one group
 */
function all(text, pattern) {
  return [...text.matchAll(pattern)].map(([, found]) => found ?? "");
}

/**
 * As GitHub makes them of headings.
 *
 * @param {string} text
 */
function anchors(text) {
  return all(text, /^#+ (.+)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w\- ]/g, "")
      .replaceAll(" ", "-"),
  );
}

/** @param {string} folder */
function sources(folder) {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(?:tsx?|mjs)$/.test(name))
    .map((name) => `${folder}/${name}`);
}
