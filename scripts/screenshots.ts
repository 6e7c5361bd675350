/** `npm run screenshots`: regenerates the images in docs/images, and the PNG files in public/. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { chromium, expect, type Page } from "@playwright/test";
import { UserError } from "../bin/errors.mjs";
import { folderSite, listen, siteHandler } from "../bin/server.mjs";
import { runFile, TIMES } from "./build/readme-run.ts";
import { ensureChromium } from "./lib/browsers.ts";
import { readText, ROOT, write } from "./lib/files.ts";
import { parseFlags } from "./lib/flags.ts";
import { log } from "./lib/log.ts";
import { main as picture } from "./picture.ts";

const USAGE = `Usage: npm run screenshots -- [NAME…] [--site FOLDER]

  NAME            only these images, such as "sandbox" or "leader-crash". Default: all
  --site FOLDER   the built site. Default: dist`;

const IMAGES = join(ROOT, "docs/images");
const PUBLIC = new Set(["preview", "apple-touch-icon"]);
const VIEWPORT = { width: 1_200, height: 720 };
/** Progress messages, such as "Loading…", end with an ellipsis. */
const IN_PROGRESS = /…$/;

/**
 * Each function brings the page into the state to capture. Controls are found by URL, role, key or data attribute, so
 * that rewording a label does not break them.
 */
const SCREENSHOTS: Record<string, (page: Page) => Promise<void>> = {
  async preview(page) {
    await page.setViewportSize({ width: 1_200, height: 630 });
    await page.goto("/?story=pause-open-write&scene=3&autoplay=0");
    await page.getByText("Scene 3 of").waitFor();
  },
  async "apple-touch-icon"(page) {
    await page.setViewportSize({ width: 180, height: 180 });
    // iOS paints a transparent background black, and rounds the corners itself.
    await page.setContent(`<body style="margin:0;padding:22px;background:white">${readText(ROOT, "public/icon.svg")}`);
  },
  async sandbox(page) {
    await openSandbox(page, "raft");
    await page.keyboard.press("l");
    await page.locator("[data-look=down]").first().waitFor();
    await page.locator("[data-member][data-look=leader]").waitFor();
    await page.keyboard.press("Space");
  },
  async console(page) {
    await openSandbox(page, "etcd");
    await page.locator("[data-state=unrenewed]").waitFor();
    for (const [line, output] of [
      ["put /config/log-level debug", /OK/],
      ["get /services/ --prefix", /10\.0\.0\.13/],
    ] as const) {
      await page.locator("#console-line").fill(line);
      await page.keyboard.press("Enter");
      await page.getByRole("log").filter({ hasText: output }).waitFor();
    }
  },
  async terminals(page) {
    await page.setViewportSize({ width: 1_280, height: 760 });
    await page.goto("/?sandbox=etcd&stack");
    await page.getByText("watch greeting").click();
    await page.getByRole("button", { name: "Run", exact: true }).first().click();
    await page.getByRole("log").filter({ hasText: /PUT/ }).waitFor();
    await page.getByRole("button", { name: "Pause", exact: true }).click();
  },
  async locks(page) {
    await page.goto("/?sandbox&story=fair-lock&speed=1");
    await page.locator("[data-belief=true]").first().waitFor();
    await page.locator("[data-arrow]").first().waitFor();
    await page.keyboard.press("Space");
  },
  async "space-time"(page) {
    await page.goto("/?story=pause-open-write&autoplay=0");
    await page.getByRole("slider").press("End");
    await page.getByRole("button", { name: /\?$/ }).and(page.locator("[aria-haspopup=dialog]")).first().click();
    await page.getByRole("dialog").getByRole("listitem").first().waitFor();
  },
  async branches(page) {
    await page.goto("/?story=figure-8&autoplay=0");
    await page.getByRole("slider").press("End");
    await page.locator("[role=group] > button:has(> svg)").first().click();
    await page.locator("section[tabindex]").getByRole("slider").waitFor();
  },
  async annotate(page) {
    await page.goto("/?story=pause-open-write&autoplay=0");
    await page.getByRole("button", { name: "Annotate", includeHidden: true }).dispatchEvent("click");
    await page.locator("[role=slider]").nth(2).click();
    await page.getByRole("combobox", { name: "Highlight" }).selectOption("A");
    await expect(page.locator("input[readonly]")).toHaveValue(/#s=/);
  },
  async "report-card"(page) {
    await page.goto("/?sandbox=locks&find=writes");
    await page.getByText(/not a proof/).waitFor({ timeout: 120_000 });
    await expect(page.getByRole("progressbar")).toHaveCount(0, { timeout: 120_000 });
  },
  async editor(page) {
    await page.goto("/?sandbox=locks&edit=redis-buggy");
    await page.locator(".cm-editor button").first().waitFor({ timeout: 120_000 });
    await expect(page.getByRole("progressbar")).toHaveCount(0, { timeout: 120_000 });
  },
  async folded(page) {
    await page.goto("/story/fair-lock/?scene=5&autoplay=0");
    await page.getByText(/Scene 5 of/).waitFor();
    await page.locator("[data-folded]").waitFor();
  },
  async talk(page) {
    await page.goto("/?present&story=pause-open-write");
    await page.getByRole("heading").first().waitFor();
  },
};

const ANIMATIONS: Record<string, (path: string) => Promise<void>> = {
  "leader-crash": (path) => picture(["crash-the-leader", path, "--from=scene:1", "--to=scene:5", "--seconds=12"]),
  async "whole-stack"(path) {
    const source = join(ROOT, ".tmp/whole-stack.lockstep.json");
    write(source, await runFile());
    await picture([source, path, `--from=${TIMES.from}`, `--to=${TIMES.to}`, "--seconds=18", "--width=1040"]);
  },
};

export async function main(args: string[]) {
  const { values, positionals } = parseFlags(
    { args, allowPositionals: true, options: { site: { type: "string" } } },
    USAGE,
  );
  const all = [...Object.keys(SCREENSHOTS), ...Object.keys(ANIMATIONS)];
  const unknown = positionals.find((name) => !all.includes(name));
  if (unknown !== undefined) throw new UserError(`There is no image "${unknown}". Choose from: ${all.join(", ")}.`);
  const names = positionals.length === 0 ? all : positionals;
  const screenshots = Object.entries(SCREENSHOTS).filter(([name]) => names.includes(name));
  if (screenshots.length > 0) await capture(resolve(ROOT, values.site ?? "dist"), screenshots);
  for (const [name, draw] of Object.entries(ANIMATIONS))
    if (names.includes(name)) await draw(join(IMAGES, `${name}.gif`));
}

async function capture(site: string, screenshots: [name: string, prepare: (page: Page) => Promise<void>][]) {
  if (!existsSync(join(site, "index.html"))) throw new UserError(`${site} has no site. Run "npm run build" first.`);
  const browser = await chromium.launch({ executablePath: await ensureChromium(), args: ["--disable-gpu"] });
  const { server, host } = await listen(0);
  server.on("request", siteHandler(folderSite(site)));
  try {
    for (const [name, prepare] of screenshots) {
      const page = await browser.newPage({
        baseURL: `http://${host}`,
        viewport: VIEWPORT,
        locale: "en-US",
        colorScheme: "light",
      });
      // A busy machine would count as a slow network, and get the system's font.
      await page.addInitScript('try { localStorage.setItem("lockstep.font", "cached") } catch {}');
      await prepare(page);
      await expect(page.locator("p, [role=status]").filter({ hasText: IN_PROGRESS })).toHaveCount(0, {
        timeout: 60_000,
      });
      await page.mouse.move(0, 0);
      // That move shows a talk's controls for a moment.
      await expect(page.locator("nav[data-shown]")).toHaveCount(0);
      const path = `${PUBLIC.has(name) ? "public" : "docs/images"}/${name}.png`;
      await page.screenshot({ path: join(ROOT, path), animations: "disabled" });
      await page.close();
      log(path);
    }
  } finally {
    await browser.close();
    server.close().closeAllConnections();
  }
}

/** Opens a sandbox, and waits for its first leader. */
async function openSandbox(page: Page, subject: string) {
  await page.goto(`/?sandbox=${subject}&seed=7&speed=1`);
  await page.locator("[data-member][data-look=leader]").first().waitFor();
}
