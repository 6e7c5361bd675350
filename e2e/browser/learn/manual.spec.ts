/** The manual on the site, and the commands that its guides print. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AxeBuilder } from "@axe-core/playwright";
import { listFiles, readText, ROOT } from "../../../scripts/lib/files.ts";
import { section } from "../header.ts";
import { expect, type Installed, test } from "../installed.ts";
import { variantOf } from "../tiers.ts";

const SITE = join(ROOT, "dist");
const builtPages = (): string[] =>
  listFiles(join(SITE, "docs")).flatMap((name) => (name.endsWith("index.html") ? `/docs/${name.slice(0, -10)}` : []));

test("a reader goes from the header to a guide, plays its embed, and searches the docs", async ({ page, prefixed }) => {
  await page.goto(`${prefixed}?theme=dark`);
  await section(page, "Docs").click();
  await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Crash a leader" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await page.locator("lockstep-story").getByRole("button").click();
  await expect(
    page.frameLocator("lockstep-story iframe").getByRole("button", { name: "Pause", exact: true }),
  ).toBeVisible();
  await page.getByRole("searchbox").fill("junit shard");
  await page.keyboard.press("Enter");
  await page.locator(".rows a").first().click();
  await expect(page).toHaveURL(/\/a\/b\/docs\/reference\/explore\/\?theme=dark#(in-ci|flags)$/);
});

test("every link and image of the manual leads somewhere", () => {
  const broken = builtPages().flatMap((path) =>
    Array.from(readText(SITE, path, "index.html").matchAll(/ (?:href|src)="([^"]+)"/g), ([, link]) => link!)
      .map((link) => new URL(link.replaceAll("&#38;", "&"), `http://site${path}`))
      .filter(({ host, pathname, hash }) => {
        const file = join(SITE, pathname, pathname.endsWith("/") ? "index.html" : "");
        if (host !== "site" || hash === "#top") return false;
        return !existsSync(file) || (hash !== "" && !readFileSync(file, "utf8").includes(`id="${hash.slice(1)}"`));
      })
      .map((url) => `${path}: ${url.href}`),
  );
  expect(builtPages().length).toBeGreaterThan(40);
  expect(broken).toEqual([]);
});

for (const [tag, pages] of [
  [[], () => ["/docs/reference/explore/"]],
  [["@long"], builtPages],
] as const)
  test(`the manual fits and axe finds no violations${tag.length > 0 ? ", on every page" : ""}`, {
    tag: [...tag],
  }, async ({ page }) => {
    test.setTimeout(60_000 + pages().length * 15_000);
    for (const path of pages())
      for (const [width, theme] of [
        [360, "dark"],
        [1_280, "light"],
      ] as const) {
        await page.setViewportSize({ width, height: 800 });
        await page.goto(`${path}?theme=${theme}`);
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect
          .soft(
            violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`),
            `${path} ${width}`,
          )
          .toEqual([]);
        expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), path).toBeLessThanOrEqual(width);
      }
  });

const blocksOf = (file: string, language: string): string[] =>
  Array.from(readText(ROOT, file).matchAll(new RegExp(`\`\`\`${language}\n(.*?)\n\`\`\``, "gs")), ([, text]) => text!);

/** These show a bug, and so exit with 1. */
const FAILING = /lockstep check (?!.*--print-driver)| buggy$|isolate the holder/;
/** These serve until they are stopped. `gateway/page.spec.ts` and `package.spec.ts` start them. */
const SERVERS = /lockstep( --gateway)?( +#.*)?$/;

/** These neither search nor render an animation, and need no other toolchain. */
const SHORT = /lockstep export \S+\.json |--list-faults/;

function guideCommands(): string[] {
  const commands = ["README.md", ...listFiles(join(ROOT, "docs/guides")).map((name) => `docs/guides/${name}`)]
    .flatMap((file) => blocksOf(file, "sh").flatMap((block) => block.split("\n")))
    .filter((line) => /^(npx |node examples\/)/.test(line) && !SERVERS.test(line));
  expect(commands.length).toBeGreaterThan(10);
  return [...new Set(commands)];
}

/** Runs the commands in a project that has the files which the guides ask the reader to save. */
function expectToRun(commands: readonly string[], { folder, project }: Installed): void {
  symlinkSync(join(project, "node_modules"), join(folder, "node_modules"), "junction");
  symlinkSync(join(ROOT, "examples"), join(folder, "examples"), "junction");
  writeFileSync(join(folder, "lock.js"), blocksOf("docs/guides/check-your-lock.md", "js")[0]!);
  writeFileSync(join(folder, "my-lock.ts"), blocksOf("docs/guides/check-your-lock.md", "ts")[0]!);
  writeFileSync(join(folder, "outage.lockstep.json"), blocksOf("docs/reference/story-files.md", "json")[0]!);
  writeFileSync(join(folder, "quorum.challenge.json"), blocksOf("docs/guides/challenges.md", "json")[0]!);
  expect(commands.length).toBeGreaterThan(3);
  for (const command of commands) {
    const tool = / -- (go|mvn) /.exec(command)?.[1];
    if (tool !== undefined && spawnSync(tool, ["help"]).error !== undefined) continue;
    const cwd = command.startsWith("node examples/") ? ROOT : folder;
    const { status, stdout, stderr } = spawnSync(command, { cwd, shell: true, encoding: "utf8" });
    expect.soft(status, `${command}\n${stdout}${stderr}`).toBe(FAILING.test(command) ? 1 : 0);
  }
}

test("the guides' short commands run as printed", ({ installed }) => {
  const commands = guideCommands().filter((command) => SHORT.test(command));
  expectToRun(commands, installed);
});

test("the guides' other commands run as printed", variantOf("the guides' short commands"), ({ installed }) => {
  test.setTimeout(900_000);
  const commands = guideCommands().filter((command) => !SHORT.test(command));
  expectToRun(commands, installed);
});

test("the etcd guide's console commands run as printed", async ({ page }) => {
  await page.goto("/?sandbox=etcd&speed=1");
  await expect(page.locator("[data-member][data-look=leader]")).toBeVisible();
  const answers = [/granted with TTL\(10s\)/, /OK/, /OK[^]*OK/, /"mod_revision":\d+/];
  for (const [i, line] of blocksOf("docs/guides/etcd-sandbox.md", "sh").join("\n").split("\n").entries()) {
    await page.locator("#console-line").fill(line);
    await page.keyboard.press("Enter");
    await expect(page.getByRole("log")).toContainText(answers[i]!);
  }
});
