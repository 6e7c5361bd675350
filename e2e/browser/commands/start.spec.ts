import { cp, mkdtemp, readdir, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listFiles, readJson, readText, remove, ROOT } from "../../../scripts/lib/files.ts";
import { run, start } from "../../../scripts/lib/process.ts";
import { leader, member, members, currentLeader } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { section } from "../header.ts";
import { printedAddress } from "../program.ts";
import { SITE } from "../site.ts";

test.slow();

/** The arguments that an npm script gives to Node. */
const argumentsOf = (script: string): string[] => [
  ...readJson(ROOT, "package.json").scripts[script].split(" ").slice(1),
  "--no-open",
];

/** @returns the server's output */
async function withServer(cwd: string, script: string, visit: (url: string) => Promise<unknown>): Promise<string> {
  const { child, exit } = start(process.execPath, [...argumentsOf(script), "--port", "0"], { cwd, output: "keep" });
  await printedAddress(child)
    .then(visit)
    .finally(() => child.kill());
  return (await exit).output;
}

test("a cold npm start without git history warns, serves the page first, and opens Learn after a notice", async ({
  page,
}) => {
  const folder = await mkdtemp(join(tmpdir(), "lockstep 锁-"));
  // A parent folder called "engine" must not make the bundler take every module for a part of the engine.
  const copy = join(folder, "engine/lockstep");
  try {
    for (const name of await readdir(ROOT))
      if (!/^(?:\.|dist|node_modules|recordings)/.test(name))
        await cp(join(ROOT, name), join(copy, name), { recursive: true });
    await symlink(join(ROOT, "node_modules"), join(copy, "node_modules"), "junction");
    const output = await withServer(copy, "start", async (url) => {
      await page.goto(url);
      await section(page, "Learn").click();
      await expect(page.getByRole("heading")).toHaveText("Building Learn…");
      await expect(page.getByRole("link", { name: /^Start the tour/ })).toBeVisible({ timeout: 120_000 });
      await page.goto(`${url}compare/#which`);
      await expect(page.getByRole("heading")).toHaveText("Building the cases and comparisons…");
      await page.getByRole("link", { name: "Go to the home page" }).click();
      const { id } = await currentLeader(page);
      await member(page, id).click();
      await expect(member(page, id)).toHaveAccessibleName(/crashed/);
      await expect(page.locator("body")).toHaveCSS("margin", "0px");
      await page.close();
    });
    expect(output).toMatch(/^Warning: Engine 7 .*\nBuilding the page …\n(?:Built the page.*)?\s+Lockstep: /);
  } finally {
    await remove(folder);
  }
});

test("npm start serves every file of the site, rebuilds nothing the second time, and explains a taken port", async () => {
  const paths = listFiles(SITE).filter((path) => !/^assets\/|\/preview\./.test(path));
  await withServer(ROOT, "start", async (url) => {
    const dead = [];
    for (const path of [...paths, "stories", "examples/mdx", "nowhere"])
      if (!(await fetch(url + path, { method: "HEAD" })).ok) dead.push(path);
    expect(dead).toEqual(["nowhere"]);
    const { port } = new URL(url);
    expect(await run(process.execPath, [...argumentsOf("start"), "--port", port], { output: "keep" })).toEqual({
      code: 1,
      output: `Port ${port} is in use. Choose another with --port, or use --port 0 to pick a free one.\n`,
    });
  });
  // The notices depend on every bundle.
  expect(await withServer(ROOT, "start", (url) => fetch(`${url}LICENSES.txt`))).not.toContain("Building");
});

test("npm run dev serves the sandbox and the stories from source", async ({ page }) => {
  await withServer(ROOT, "dev", async (url) => {
    for (const query of ["?sandbox", "?story=crash-the-leader"]) {
      await page.goto(url + query);
      await expect(members(page)).toHaveCount(5, { timeout: 90_000 });
    }
    await page.close();
  });
});

test("npm run preview serves the built site", async () => {
  await withServer(ROOT, "preview", async (url) => {
    expect(await (await fetch(`${url}stories`)).text()).toBe(readText(SITE, "stories/index.html"));
  });
});

for (const url of ["/", "/story/pause-open-write/"])
  test(`the first paint of ${url} needs only the scripts that the HTML references`, async ({ page }) => {
    const html = await (await page.request.get(url)).text();
    // Any other is never answered.
    await page.route(
      ({ pathname }) => pathname.endsWith(".js") && !html.includes(pathname),
      () => undefined,
    );
    await page.goto(url, { waitUntil: "commit" });
    await expect(leader(page)).toHaveCount(1);
  });
