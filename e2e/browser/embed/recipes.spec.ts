/** The recipes of docs/reference/embeds.md: the Embed dialog's command and snippet, in projects of the real tools. */
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, symlinkSync } from "node:fs";
import { cp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { exportCommand, siteRootsOf } from "../../../app/features/share/embed/hosting.ts";
import { setupFor, type SnippetKind, snippetFor } from "../../../app/features/share/embed/snippets.ts";
import { Builder } from "../../../scripts/build/builder.ts";
import { remove, ROOT, write } from "../../../scripts/lib/files.ts";
import { installPackages } from "../../../scripts/lib/install.ts";
import { runPackage, TOOLS } from "../../../scripts/lib/process.ts";
import { expect, type Installed, test } from "../installed.ts";
import { serveFolder } from "./host.ts";
import { runNotebook } from "./jupyter.ts";
import { serveMkDocs } from "./mkdocs.ts";
import { OUTAGE, storyFile } from "./stories.ts";
import { installCondaTool, installPythonTool, installTool, succeed } from "./tools.ts";
import { variantOf } from "../tiers.ts";

const FILE = "outage.lockstep.json";
const STORY = "crash-the-leader";
/** GitHub Pages serves a project's site below such a path. */
const BASE = "/handbook/";
const KIT = `${BASE}lockstep/`;
const TITLE = 'Our *outage* {1}_a_ "<b>" \\ & >}}';
const PAUSE = { name: "Pause", exact: true };

/**
 * Creates a project with the story file, follows the dialog's steps in it, and returns the dialog's snippets.
 *
 * @param files the contents of the files that the project had before, by their paths
 */
async function project({ program }: Installed, kind: SnippetKind, site: string, files: Record<string, string> = {}) {
  const folder = test.info().outputPath("project");
  mkdirSync(folder, { recursive: true });
  for (const [path, content] of Object.entries(files)) write(join(folder, path), content);
  write(join(folder, FILE), storyFile("e8-raft-futures", OUTAGE));
  const args = exportCommand(kind, FILE, site).replace("npx --no-install lockstep ", "").split(" ");
  await succeed(folder, process.execPath, program, ...args.toSpliced(1, 0, STORY));
  const options = { site, root: siteRootsOf(site).likely, isExported: true, lang: "en", title: TITLE } as const;
  const setup = setupFor(kind, options);
  if (setup !== null) (setup.action === "create" ? write : appendFileSync)(join(folder, setup.file), setup.content);
  return {
    folder,
    builtIn: snippetFor(kind, { ...options, named: { story: STORY } }),
    own: snippetFor(kind, { ...options, named: { src: site + FILE } }),
  };
}

async function openBuilt(page: Page, folder: string, path = ""): Promise<void> {
  write(join(folder, "site/favicon.ico"), "");
  await page.goto(new URL(BASE + path, await serveFolder(join(folder, "site"))).href);
}

/** @param kit the folder in the fallback image's URL */
async function expectBothToPlay(page: Page, kit = KIT): Promise<void> {
  const builtIn = page.locator("lockstep-story").first();
  await expect(builtIn.locator("a > img")).toHaveAttribute("src", `${kit}story/${STORY}/poster.en.light.svg`);
  await builtIn.getByRole("button").click();
  await expect(builtIn.frameLocator("iframe").getByRole("button", PAUSE)).toBeVisible();
  const own = page.locator("lockstep-story").last();
  await expect(own.locator("a")).toHaveText(TITLE);
  await own.scrollIntoViewIfNeeded();
  await expect(own.frameLocator("iframe").getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
}

function linkPackages(tools: string, folder: string): void {
  symlinkSync(join(tools, "node_modules"), join(folder, "node_modules"), "junction");
}

test("VitePress builds and plays embeds under a base path", async ({ page, installed }) => {
  test.slow();
  const { folder, builtIn, own } = await project(installed, "VitePress", KIT);
  linkPackages(await new Builder().build("example-tools"), folder);
  write(join(folder, "ops/outage.md"), `# Outage\n\n${builtIn}\n\n${own}\n`);
  const flags = ["--base", BASE, "--outDir", `site${BASE}`];
  await succeed(folder, process.execPath, "node_modules/vitepress/bin/vitepress.js", "build", ...flags);
  await openBuilt(page, folder, "ops/outage.html");
  await expectBothToPlay(page);
});

const MDX_BUILD = `import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { evaluate } from "@mdx-js/mdx";
import * as runtime from "react/jsx-runtime";
import { renderToStaticMarkup } from "react-dom/server";

cpSync("lockstep", "site${KIT}", { recursive: true });
const { default: Page } = await evaluate(readFileSync("page.mdx"), runtime);
writeFileSync("site${BASE}index.html", renderToStaticMarkup(Page({})));
`;

test(
  "MDX builds and plays embeds under a base path",
  variantOf("VitePress builds and plays embeds"),
  async ({ page, installed }) => {
    const { folder, builtIn, own } = await project(installed, "Markdown/MDX", KIT);
    linkPackages(await new Builder().build("example-tools"), folder);
    write(join(folder, "page.mdx"), `# Outage\n\n${builtIn}\n\n${own}\n`);
    write(join(folder, "build.mjs"), MDX_BUILD);
    await succeed(folder, process.execPath, "build.mjs");
    await openBuilt(page, folder);
    await expectBothToPlay(page);
  },
);

test(
  "Docusaurus builds and plays embeds under a base path",
  variantOf("VitePress builds and plays embeds"),
  async ({ page, installed }) => {
    test.slow();
    const tools = await installTool("Docusaurus", "docusaurus/package-lock.json", (copy) =>
      installPackages(join(copy, "docusaurus")),
    );
    const { folder, builtIn, own } = await project(installed, "Docusaurus", KIT);
    linkPackages(join(tools, "docusaurus"), folder);
    const config = {
      title: "Runbook",
      url: "https://a.example",
      baseUrl: BASE,
      plugins: ["content-pages"],
      themes: ["classic"],
    };
    write(join(folder, "package.json"), "{}");
    write(join(folder, "docusaurus.config.js"), `export default ${JSON.stringify(config)};`);
    write(join(folder, "src/pages/index.md"), "# Home\n");
    write(join(folder, "src/pages/outage.mdx"), `# Outage\n\n${builtIn}\n\n${own}\n`);
    const program = "node_modules/@docusaurus/core/bin/docusaurus.mjs";
    await succeed(folder, process.execPath, program, "build", "--out-dir", `site${BASE}`);
    await openBuilt(page, folder, "outage/");
    await expectBothToPlay(page);
  },
);

for (const instant of [false, true])
  test(
    `MkDocs Material ${instant ? "with" : "without"} instant navigation plays embeds on nested pages, in its palette`,
    variantOf("VitePress builds and plays embeds"),
    async ({ page, installed }) => {
      const { folder, builtIn, own } = await project(installed, "MkDocs", instant ? KIT : "/lockstep/");
      write(join(folder, "docs/index.md"), "# Home\n\n[The postmortem](ops/2026/outage.md)\n");
      write(join(folder, "docs/ops/2026/outage.md"), `# Outage\n\n${builtIn}\n\nMy own run:\n\n${own}\n`);
      const url = await serveMkDocs(folder, { instant, prefix: instant ? BASE.slice(1) : "" });
      await Promise.all([instant && page.waitForResponse(/sitemap/), page.goto(url)]);
      await page.evaluate(() => (window.name = String(performance.timeOrigin)));
      const [first, second] = [page.locator("lockstep-story").first(), page.locator("lockstep-story").last()];
      const frame = second.frameLocator("iframe");
      await page.getByRole("link", { name: "The postmortem" }).click();
      await expect(frame.getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
      expect(await page.evaluate(() => window.name === String(performance.timeOrigin))).toBe(instant);
      await expect(page.locator("article img:visible")).toHaveCount(1);
      await expect(first.locator("a > img")).toHaveCount(1);
      await expect(second.locator("a")).toHaveText(TITLE);

      await page.getByTitle("Switch to dark mode").click();
      await expect(first.locator("button img")).toHaveAttribute("src", /poster\.en\.dark\.svg$/);
      await expect(frame.locator("html")).toHaveAttribute("data-theme", "dark");
      await first.getByRole("button").click();
      await expect(first.frameLocator("iframe").getByRole("button", PAUSE)).toBeVisible();

      await page.getByRole("link", { name: "Runbook" }).first().click();
      await page.getByRole("link", { name: "The postmortem" }).click();
      await frame.getByRole("button", { name: /^Play(, \d+ s)?: / }).press("Enter");
      await expect(frame.getByRole("button", PAUSE)).toBeVisible();
    },
  );

test(
  "Hugo builds and plays embeds under a base path, with raw HTML forbidden",
  variantOf("VitePress builds and plays embeds"),
  async ({ page, installed }) => {
    const hugo = await installCondaTool("hugo");
    const { folder, builtIn, own } = await project(installed, "Hugo", KIT, {
      "hugo.toml": `baseURL = "https://a.example${BASE}"\ndisableKinds = ["home", "section", "taxonomy", "term"]`,
      "layouts/page.html": '<!doctype html><html lang="en"><meta charset="utf-8">{{ .Content }}',
    });
    const withHandler = own.replace("lockstep ", 'lockstep onclick="alert(1)" ');
    write(join(folder, "content/ops/outage.md"), `# Outage\n\n${builtIn}\n\n${withHandler}\n`);
    await succeed(folder, ...hugo, "--panicOnWarning", "--destination", `site${BASE}`);
    await openBuilt(page, folder, "ops/outage/");
    await expectBothToPlay(page);
    await expect(page.locator("[onclick]")).toHaveCount(0);
  },
);

for (const [kind, file, heading] of [
  ["Sphinx", "outage.rst", "Outage\n======"],
  ["Sphinx (MyST)", "outage.md", "# Outage"],
] as const)
  test(
    `${kind} builds and plays embeds under a base path`,
    variantOf("VitePress builds and plays embeds"),
    async ({ page, installed }) => {
      const python = await installPythonTool("Sphinx", "sphinx/requirements.txt");
      const { folder, builtIn, own } = await project(installed, kind, KIT, {
        "conf.py": 'extensions = ["myst_parser"]\nhtml_extra_path = ["robots.txt"]\n',
        "robots.txt": "",
        "index.rst": "Home\n====\n\n.. toctree::\n\n   ops/outage\n",
      });
      write(join(folder, "ops", file), `${heading}\n\n${builtIn}\n\n${own}\n`);
      await succeed(folder, python, "-m", "sphinx", "--fail-on-warning", ".", `site${BASE}`);
      expect(existsSync(join(folder, "site", BASE, "robots.txt"))).toBe(true);
      await openBuilt(page, folder, "ops/outage.html");
      await expectBothToPlay(page);
    },
  );

for (const [place, site, kit] of [
  ["at a path under a base path", KIT, "../lockstep/"],
  ["next to the page", "lockstep/", "lockstep/"],
] as const)
  test(
    `a Quarto website publishes a kit ${place}, and plays its embeds`,
    variantOf("VitePress builds and plays embeds"),
    async ({ page, installed }) => {
      test.slow();
      const quarto = await installCondaTool("quarto");
      const { folder, builtIn, own } = await project(installed, "Quarto", site, { "index.qmd": "# Home\n" });
      appendFileSync(join(folder, "_quarto.yml"), `\n  type: website\n  output-dir: site${BASE}\n`);
      write(join(folder, "ops/outage.qmd"), `# Outage\n\n${builtIn}\n\n${own}\n`);
      if (site !== KIT) renameSync(join(folder, "lockstep"), join(folder, "ops/lockstep"));
      // Quarto ignores every file below a hidden folder, such as the one with the tests' output.
      const visible = mkdtempSync(join(tmpdir(), "lockstep-quarto-"));
      try {
        await cp(folder, visible, { recursive: true });
        await succeed(visible, ...quarto, "render");
        await cp(join(visible, "site"), join(folder, "site"), { recursive: true });
      } finally {
        await remove(visible);
      }
      await openBuilt(page, folder, "ops/outage.html");
      await expectBothToPlay(page, kit);
    },
  );

// JupyterLab logs errors of its own, so its page is not watched.
test(
  "a notebook plays its embeds in JupyterLab, and as HTML",
  variantOf("VitePress builds and plays embeds"),
  async ({ page, context, installed }) => {
    test.slow();
    const { folder, builtIn, own } = await project(installed, "Jupyter", "lockstep/");
    const notebook = await runNotebook(folder, [builtIn, own]);
    write(join(folder, "favicon.ico"), "");
    await page.goto((await serveFolder(folder)) + notebook.htmlFile);
    await expectBothToPlay(page, "lockstep/");
    await notebook.inLab(async (url) => {
      const lab = await context.newPage();
      await lab.goto(url);
      const story = lab.locator("lockstep-story");
      await expect(story.first().getByRole("button")).toBeVisible();
      await story.first().getByRole("button").click();
      await expect(story.first().frameLocator("iframe").getByRole("button", PAUSE)).toBeVisible();
      await story.last().scrollIntoViewIfNeeded();
      await expect(story.last().frameLocator("iframe").getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
    });
  },
);

/** The deck is on its first slide. The story with its three scenes is on the second, and another slide follows. */
async function expectClickerToStep(page: Page, { x, width }: Record<"x" | "width", unknown>): Promise<void> {
  const frame = page.locator("iframe").first();
  const slide = frame.contentFrame().locator("main");
  const isStoryOnTop = () =>
    page.evaluate(() => document.elementFromPoint(innerWidth / 2, innerHeight / 2)?.localName === "iframe");
  const press = async (key: string, expected: { slide: number; stop: number | string }): Promise<void> => {
    await page.keyboard.press(key);
    await expect(page).toHaveURL(new RegExp(`[#/]${expected.slide}$`));
    // Slidev changes the URL while the last slide still covers the next, and the slide on top gets the next key.
    await expect.poll(isStoryOnTop).toBe(expected.slide === 2);
    await expect(slide).toHaveAttribute("data-stands", String(expected.stop));
  };
  await press("PageDown", { slide: 2, stop: "start" });
  await press("PageDown", { slide: 2, stop: 1 });
  await expect.poll(() => frame.boundingBox()).toEqual({ x, y: 0, width, height: 720 });
  await press("PageDown", { slide: 2, stop: 2 });
  await slide.getByRole("heading", { name: OUTAGE.captions[1].heading }).click();
  await expect(frame).toBeFocused();
  await press("PageDown", { slide: 2, stop: 3 });
  await slide.getByRole("heading", { level: 1 }).click();
  await press("PageDown", { slide: 2, stop: "end" });
  await press("PageDown", { slide: 3, stop: "end" });
  for (const stop of ["end", 3, 2, 1, "start"]) await press("PageUp", { slide: 2, stop });
  await press("PageUp", { slide: 1, stop: "start" });
}

// Installing Marp takes most of the time.
test(
  "a Marp slide fits its stage, and a clicker steps through its scenes, also after a click into it",
  variantOf("VitePress builds and plays embeds"),
  async ({ page, installed }) => {
    const tools = await installTool("Marp", "package-lock.json", installPackages);
    const { folder, own } = await project(installed, "Marp", "lockstep/");
    write(join(folder, "deck.md"), `# Before\n\n---\n\n${own}\n\n---\n\n# After\n`);
    const marp = join(tools, "node_modules/@marp-team/marp-cli/marp-cli.js");
    await succeed(folder, process.execPath, marp, "--no-stdin", "--no-config-file", "--html", "deck.md");
    write(join(folder, "../favicon.ico"), "");
    await page.setViewportSize({ width: 1_280, height: 720 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`${await serveFolder(join(folder, ".."))}project/deck.html`);
    await expectClickerToStep(page, { x: 0, width: 1_280 });
  },
);

/** Web fonts and the default icon are off, because the tests allow no outside requests. */
const SLIDEV_HEAD = '---\ntheme: none\nfavicon: "data:,"\nfonts: { provider: none }\nwakeLock: false\n---';

test(
  "a Slidev slide fits its stage under a base path, and shares the clicker",
  variantOf("VitePress builds and plays embeds"),
  async ({ page, installed }) => {
    test.slow();
    const tools = await installTool("Slidev", "slidev/package-lock.json", (copy) =>
      installPackages(join(copy, "slidev")),
    );
    const { folder, builtIn, own } = await project(installed, "Slidev", KIT, { "package.json": "{}" });
    linkPackages(join(tools, "slidev"), folder);
    const slides = ["# Before", own, "# After", builtIn];
    write(join(folder, "slides.md"), `${SLIDEV_HEAD}\n\n${slides.join("\n\n---\n\n")}\n`);
    const slidev = "node_modules/@slidev/cli/bin/slidev.mjs";
    await succeed(folder, process.execPath, slidev, "build", "--base", BASE, "--out", `site${BASE}`);
    await page.setViewportSize({ width: 1_280, height: 720 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openBuilt(page, folder);
    await expect(page.getByRole("heading", { name: "Before" })).toBeVisible();
    // Slidev rounds its canvas to 980 × 552, which is slightly narrower than 16:9.
    await expectClickerToStep(page, { x: expect.closeTo(0.87), width: expect.closeTo(1_278.26) });
  },
);

const REACT_APP = `import { StrictMode, useRef, useState } from "react";
import { createRoot } from "react-dom/client";
import type { StoryElement } from "lockstep/embed/element";
import { Story } from "./story.tsx";

function Controlled() {
  const story = useRef<StoryElement>(null);
  const [scene, setScene] = useState(0);
  return (
    <>
      <button onClick={() => story.current?.seek("scene:2")}>Scene 2</button>
      <output>{scene}</output>
      <lockstep-story ref={story} site="${BASE}lockstep" story="${STORY}" onlockstep-step={({ detail }) => setScene(detail.n)} />
    </>
  );
}
// @ts-expect-error The attributes are typed.
export const wrong = <lockstep-story start="soon" />;

createRoot(document.body.appendChild(document.createElement("main"))).render(<StrictMode><Controlled /><Story /></StrictMode>);
`;

test("a React app with TypeScript type-checks the element, plays it, and receives its events", async ({
  page,
  installed,
}) => {
  // The project is inside this package, so it resolves React and `lockstep/embed/react` without an install.
  const { folder, own } = await project(installed, "React", KIT);
  write(join(folder, "story.tsx"), own);
  write(join(folder, "main.tsx"), REACT_APP);
  write(
    join(folder, "index.html"),
    '<link rel="icon" href="data:,"><body><script type="module" src="./main.tsx"></script>',
  );
  const flags =
    "--ignoreConfig --noEmit --strict --jsx react-jsx --module preserve --allowImportingTsExtensions main.tsx";
  expect(await runPackage(TOOLS.tsc, flags.split(" "), { cwd: folder, output: "keep" })).toEqual({
    code: 0,
    output: "",
  });
  await succeed(
    folder,
    process.execPath,
    join(ROOT, "node_modules/vite/bin/vite.js"),
    "build",
    "--base",
    BASE,
    "--outDir",
    `site${BASE}`,
  );
  await openBuilt(page, folder);
  await page.getByRole("button", { name: "Scene 2" }).click();
  await expect(page.locator("output")).toHaveText("2");
  const frame = page.locator("lockstep-story").last().frameLocator("iframe");
  await expect(frame.getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
});
